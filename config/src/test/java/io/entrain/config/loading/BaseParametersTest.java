package io.entrain.config.loading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.config.DataDirectory;
import io.entrain.config.ExperimentConfig;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BaseParametersTest {
  @TempDir
  Path path;
  private DataDirectory directory;

  @BeforeEach
  void open() {
    directory = new DataDirectory(path);
  }

  private static GivenSettings given(String... lines) {
    return new GivenSettings("--set", List.of(lines));
  }

  @Test
  void shouldTakeWhatIsOpenFromTheInitialisation() {
    directory.write(ConfigLoader.FILE_NAME, "seed = 1, Ncells = 1000");
    directory.write(
        ParameterSnapshot.FILE_NAME,
        ParameterSnapshot.of(ConfigLoader.parse("seed = 1, Ncells = 1000, wid = 40 ms", path).parameters()).json());
    ExperimentConfig other = BaseParameters.of(path).with(given("seed = 2", "Ncells = 500")).experiment();
    assertThat(other.time().widMs()).isEqualTo(40);
    assertThat(other.population().neurons()).isEqualTo(500);
  }

  @Test
  void shouldWriteAllSettingsAsOneFile() {
    directory.write(ConfigLoader.FILE_NAME, "include \"more.conf\"\nK = \"0.1*Ne\"  # expression\nstimulus { args { mu = 0.1 } }");
    directory.write("more.conf", "tau_plas = { excitatory = 90 ms, inhibitory = 50 ms }");
    directory.write(GivenSettings.FILE_NAME, "Ncells = 1000");
    BaseParameters base = BaseParameters.of(path);
    base.copyTo(path.resolve("copy"), given("seed = 2"), "# A copy.\n", "neurons.csv");
    ExperimentConfig written = ConfigLoader.inspect(path.resolve("copy"), given("seed = 2")).experiment();
    assertThat(written).isEqualTo(base.with(given("seed = 2")).experiment());
    assertThat(written.population().neurons()).isEqualTo(1000);
  }

  @Test
  void shouldNameTheOptionIfASettingIsInvalid() {
    directory.write(ConfigLoader.FILE_NAME, "");
    BaseParameters base = BaseParameters.of(path);
    assertThatThrownBy(() -> base.with(given("seed = 2", "wid = 5 Hz"))).isInstanceOf(ConfigException.class)
        .hasMessageStartingWith("wid = 5 Hz: ").hasMessageEndingWith("(--set)");
  }

  @Test
  void shouldFindTheFilesThatParametersName() {
    directory.write("data/neurons.h5", "not read here");
    String same = "../%s/data/neurons.h5:/sig".formatted(path.getFileName());
    directory.write(ConfigLoader.FILE_NAME, "tau_plas = \"data/neurons.h5:/tau\"\nsig = \"" + same + "\"");
    List<NamedFile> files = NamedFile.in(BaseParameters.of(path).with(given("seed = 2")).parameters());
    assertThat(files).extracting(NamedFile::path).containsOnly(Path.of("data/neurons.h5"));
    assertThat(files).extracting(file -> file.parameter().key()).containsExactlyInAnyOrder("tau_plas", "sig");
  }
}
