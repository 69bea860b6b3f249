package io.entrain.config.loading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.config.DataDirectory;
import io.entrain.config.Parameter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GivenSettingsTest {
  @TempDir
  Path path;
  private DataDirectory directory;

  @BeforeEach
  void open() {
    directory = new DataDirectory(path);
    directory.write(ConfigLoader.FILE_NAME, "seed = 1, Ncells = 1000, K = 50\nstimulus { args { mu = 0.1 } }");
  }

  private static GivenSettings given(String... lines) {
    return new GivenSettings("--set", List.of(lines));
  }

  private List<Parameter> inspected(String... lines) {
    return ConfigLoader.inspect(path, given(lines)).parameters();
  }

  @Test
  void shouldTakeThePlaceOfTheFile() {
    assertThat(inspected("K = 80", "stimulus.args.b = 0.1/ms"))
        .contains(
            new Parameter("K", "80", "", "--set"), new Parameter("stimulus.args.b", "0.1", "1/ms", "--set"),
            new Parameter("stimulus.args.mu", "0.1", "", "entrain.conf:2"), new Parameter("Ncells", "1000", "", "entrain.conf:1"));
  }

  @Test
  void shouldUseTheLastOfSeveralValues() {
    assertThat(inspected("K = 80", "K = 90")).contains(new Parameter("K", "90", "", "--set"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\0',
      value = {
        "penlambda = -1 | penlambda = -1: must be positive (--set)",
        "penlamda = 1 | penlamda: unknown parameter, did you mean penlambda? (--set)",
        "dt = 0.1 Hz | dt = 0.1 Hz: must be a time (such as 1 ms), not a rate (such as 1/ms or 1 Hz) (--set)",
        "K = 0.1*Ne | K = 0.1*Ne: an expression needs quotes; write K = \"0.1*Ne\" (--set)",
        "K | K: has no value; add one, or remove the line to use the default (--set)",
        "# K | --set '# K': must be KEY = VALUE, such as 'K = 100'",
      })
  void shouldNameKeyValueRuleAndOption(String line, String message) {
    assertThatThrownBy(() -> inspected(line)).isInstanceOf(ConfigException.class).hasMessage(message);
  }

  @Test
  void shouldReadWhatItHasKept() {
    LoadedConfig loaded =
        ConfigLoader.loadForInitialisation(
            path, given("tau_plas = { excitatory = 100 ms, inhibitory = 50 ms }", "K = \"0.1*Ne\"", "seed = 7"));
    directory.write(GivenSettings.FILE_NAME, loaded.given());
    LoadedConfig again = ConfigLoader.load(path);
    assertThat(again.experiment()).isEqualTo(loaded.experiment());
    assertThat(again.parameters()).contains(new Parameter("seed", "7", "", "init-set.conf:3"));
    assertThat(again.given()).isEqualTo(loaded.given());
  }

  @Test
  void shouldInitialiseWithoutWhatWasKept() {
    directory.write(GivenSettings.FILE_NAME, "K = 60\nL = 5\n");
    assertThat(ConfigLoader.loadForInitialisation(path, given("K = 70")).given()).endsWith(".\nK = 70\n");
  }

  @Test
  void shouldNotDrawASeedIfOneIsGiven() {
    directory.write(ConfigLoader.FILE_NAME, "");
    assertThat(ConfigLoader.loadForInitialisation(path, given("seed = 5")).experiment().seed()).isEqualTo(5);
    assertThat(path.resolve(SeedFile.NAME)).doesNotExist();
  }

  @Test
  void shouldKeepTheRulesOfAnInitialisedDirectory() throws Exception {
    List<Parameter> then = ConfigLoader.parse("seed = 1, Ncells = 1000, K = 50, stimulus.args.mu = 0.1, wid = 40 ms", path).parameters();
    Files.writeString(path.resolve(ParameterSnapshot.FILE_NAME), ParameterSnapshot.of(then).json());
    assertThat(inspected("K = 50")).contains(new Parameter("wid", "40", "ms", "param.json"));
  }
}
