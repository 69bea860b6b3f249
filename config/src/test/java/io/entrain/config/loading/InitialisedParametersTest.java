package io.entrain.config.loading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.entrain.config.ConfigException;
import io.entrain.config.DataDirectory;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.Parameter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitialisedParametersTest {
  private static final String SETTINGS = "seed = 1, Ncells = 1000";

  /** The same settings, with another default of wid than today's 50 ms. */
  private static final String OTHER_DEFAULT = SETTINGS + ", wid = 40 ms";

  @TempDir
  Path path;
  private DataDirectory directory;

  @BeforeEach
  void open() {
    directory = new DataDirectory(path);
  }

  /** Writes a directory with the settings {@code now}, which was initialised with the values that {@code then} gives. */
  private void initialise(String then, String now) {
    directory.write("param.json", ParameterSnapshot.of(parameters(then)).json());
    directory.write("entrain.conf", now);
  }

  private List<Parameter> parameters(String text) {
    return ConfigLoader.parse(text, path).parameters();
  }

  private static Parameter parameter(LoadedConfig loaded, String key) {
    return loaded.parameters().stream().filter(parameter -> parameter.key().equals(key)).findFirst().orElseThrow();
  }

  @Test
  void shouldKeepWhatTheSettingsLeaveOpen() {
    initialise(OTHER_DEFAULT, SETTINGS);
    ExperimentConfig expected = ConfigLoader.parse(OTHER_DEFAULT, path).experiment();
    assertThat(ConfigLoader.load(path).experiment()).isEqualTo(expected);
    assertThat(ConfigLoader.loadOrDrawSeed(path).experiment()).isEqualTo(expected);
    assertThat(ConfigLoader.inspect(path).experiment()).isEqualTo(expected);
    assertThat(ConfigLoader.resized(path, GivenSettings.NONE, 500, _ -> new double[0]).experiment().time().widMs()).isEqualTo(40);
  }

  /** What is too large depends on penalties, whose defaults have changed. */
  @Test
  void shouldKeepAScaleThatTheInitialisationHasReduced() {
    String tooLarge = SETTINGS + ", PPrecision = int16, PScale = 16384";
    assertThat(ConfigLoader.parse(tooLarge, path).notes())
        .containsExactly("PScale = 1638 is used in place of 16384, so that P does not exceed int16");
    initialise(tooLarge, tooLarge);
    assertThat(parameter(ConfigLoader.load(path), "PScale").value()).isEqualTo("1638");
    initialise(SETTINGS + ", PPrecision = int16, PScale = 64", tooLarge);
    LoadedConfig changed = ConfigLoader.load(path);
    assertThat(parameter(changed, "PScale").value()).isEqualTo("1638");
    assertThat(changed.notes()).singleElement().asString().startsWith("PScale = 1638 is used in place of 16384");
  }

  @Test
  void shouldSayWhereAKeptValueComesFrom() {
    initialise(OTHER_DEFAULT, SETTINGS);
    LoadedConfig loaded = ConfigLoader.load(path);
    assertThat(parameter(loaded, "wid")).isEqualTo(new Parameter("wid", "40", "ms", "param.json"));
    assertThat(parameter(loaded, "dt").origin()).isEqualTo("default");
    assertThat(loaded.notes())
        .containsExactly(
            "wid = 40 ms, as when the network was initialised, because entrain.conf does not set it; a new initialisation would use 50 ms");
  }

  @Test
  void shouldNotNoteWhatIsComputedFromAKeptValue() {
    initialise("seed = 1, g = 2", "seed = 1");
    LoadedConfig loaded = ConfigLoader.load(path);
    assertThat(parameter(loaded, "je").value()).isEqualTo(
        parameters("seed = 1, g = 2").stream()
            .filter(parameter -> parameter.key().equals("je")).findFirst().orElseThrow().value());
    assertThat(loaded.notes()).singleElement().asString().startsWith("g = 2, ");
  }

  @Test
  void shouldUseTodaysDefaultsForANewInitialisation() {
    initialise(OTHER_DEFAULT, SETTINGS);
    assertThat(ConfigLoader.loadForInitialisation(path, GivenSettings.NONE).experiment())
        .isEqualTo(ConfigLoader.parse(SETTINGS, path).experiment());
  }

  @Test
  void shouldShowTheParametersOfTheNextInitialisationIfASettingHasChanged() {
    initialise(OTHER_DEFAULT, "seed = 1, Ncells = 2000");
    assertThat(ConfigLoader.load(path).experiment()).isEqualTo(ConfigLoader.parse("seed = 1, Ncells = 2000", path).experiment());
  }

  @Test
  void shouldAcceptWhatANewInitialisationRefuses() {
    String narrow = SETTINGS + ", wid = 1 ms";
    assertThatThrownBy(() -> ConfigLoader.parse(narrow, path)).isInstanceOf(ConfigException.class);
    Map<String, String> recorded = new TreeMap<>(ParameterSnapshot.of(parameters(SETTINGS)).values());
    recorded.put("wid", "1 ms");
    recorded.put("steps.wid", "10");
    directory.write("param.json", new ParameterSnapshot(recorded).json());
    directory.write("entrain.conf", narrow);
    LoadedConfig loaded = ConfigLoader.load(path);
    assertThat(new ParameterSnapshot(recorded).differences(loaded.parameters())).isEmpty();
    assertThat(loaded.notes())
        .singleElement()
        .asString()
        .startsWith("wid = 1 ms: must be at least ")
        .endsWith("(entrain.conf:1); used nevertheless, because the network was initialised with it");
    assertThatThrownBy(() -> ConfigLoader.loadForInitialisation(path, GivenSettings.NONE))
        .hasMessageStartingWith("wid = 1 ms: must be at least ");
  }

  @Test
  void shouldStillRefuseMistakes() {
    initialise("seed = 1", "seed = 1, widd = 3 ms");
    assertThatThrownBy(() -> ConfigLoader.load(path)).hasMessageStartingWith("widd: unknown parameter");
    initialise("seed = 1", "seed = 1, example_neurons = -1");
    assertThatThrownBy(() -> ConfigLoader.load(path)).hasMessageStartingWith("example_neurons = -1: must be at least 1");
  }

  @Test
  void shouldKeepTheSeed() {
    initialise("seed = 5", "");
    assertThat(parameter(ConfigLoader.loadOrDrawSeed(path), "seed")).isEqualTo(new Parameter("seed", "5", "", "param.json"));
    assertThat(path.resolve("seed.conf")).doesNotExist();
  }

  @Test
  void shouldReadTheSettingsOfADirectoryWhoseRecordIsDamaged() {
    directory.write("param.json", "{");
    directory.write("entrain.conf", "seed = 1");
    assertThat(ConfigLoader.load(path).experiment()).isEqualTo(ConfigLoader.parse("seed = 1", path).experiment());
  }

  @Test
  void shouldGiveAddedParametersTheValueOfDirectoriesThatLackThem() {
    AddedParameters added = new AddedParameters(Map.of("correlation_var", "uplastic"));
    Map<String, String> recorded = new TreeMap<>(ParameterSnapshot.of(parameters("seed = 1")).values());
    recorded.remove("correlation_var");
    ParameterReading reading =
        new InitialisedParameters(new ParameterSnapshot(recorded), added, () -> Seed.drawn(OptionalLong.of(1)))
            .read(ConfigFactory.empty(), path);
    assertThat(reading.parameters()).contains(new Parameter("correlation_var", "uplastic", "", "param.json"));
  }

  @Test
  void shouldLeaveAddedParametersOutOfTheDigestIfResultsAreAsBefore() {
    AddedParameters added = new AddedParameters(Map.of("correlation_var", "uplastic"));
    List<Parameter> without = parameters("seed = 1").stream().filter(parameter -> !parameter.key().equals("correlation_var")).toList();
    assertThat(ParameterDigest.of(parameters("seed = 1, correlation_var = uplastic"), added)).isEqualTo(ParameterDigest.of(without, added));
    assertThat(ParameterDigest.of(parameters("seed = 1"), added)).isNotEqualTo(ParameterDigest.of(without, added));
  }
}
