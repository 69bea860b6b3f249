package io.entrain.config.loading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.CellConfig;
import io.entrain.config.DataDirectory;
import io.entrain.config.GlifConfig;
import io.entrain.config.GlifConfig.AfterSpikeCurrent;
import io.entrain.config.NeuronValues;
import io.entrain.config.NeuronValues.ByPopulation;
import io.entrain.config.NeuronValues.Uniform;
import io.entrain.config.Parameter;
import io.entrain.config.PluginCellConfig;
import io.entrain.config.PluginConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CellReaderTest {
  @TempDir
  Path path;
  private DataDirectory directory;

  @BeforeEach
  void open() {
    directory = new DataDirectory(path);
  }

  private GlifConfig glif(String text) {
    CellConfig cell = directory.parse("Ncells = 4, K = 0, L = 1, " + text).dynamics().cell();
    return (GlifConfig) cell;
  }

  @Test
  void shouldReadEveryParameter() {
    GlifConfig cell =
        glif(
            """
            cell_model = glif5, thresh = [1, 1.1, 1.2, 1.3], C_mem = 12 ms, E_l = -0.1, b_s = 50 Hz, delta_thresh_s = 0.3, f_v = 0.2
            R_mem { distribution = uniform, min = 0.9, max = 1.1 }, delta_v = 0.1, a_v = 0.01, b_v = "1/(20 ms)"
            tau_Ij = [5 ms, 0.1 s], f_j = [0.5, 1], delta_Ij = -0.2
            """);
    assertThat(cell.threshold()).isEqualTo(new NeuronValues.Listed(List.of(1.0, 1.1, 1.2, 1.3)));
    assertThat(cell.membrane())
        .isEqualTo(new GlifConfig.Membrane(new Uniform(12), new NeuronValues.UniformRange(0.9, 1.1), new Uniform(-0.1)));
    assertThat(cell.resetRules())
        .contains(new GlifConfig.ResetRules(new Uniform(0.05), new Uniform(0.3), new Uniform(0.2), new Uniform(0.1)));
    assertThat(cell.voltageAdaptation()).contains(new GlifConfig.VoltageAdaptation(new Uniform(0.01), new Uniform(0.05)));
    assertThat(cell.afterSpikeCurrents()).containsExactly(new AfterSpikeCurrent(5, 0.5, -0.2), new AfterSpikeCurrent(100, 1, -0.2));
  }

  @ParameterizedTest
  @CsvSource({"glif1, false, false, 0", "glif2, true, false, 0", "glif3, false, false, 2", "glif4, true, false, 2", "glif5, true, true, 2"})
  void shouldHaveTheFeaturesOfTheModel(String model, boolean resetRules, boolean voltageAdaptation, int currents) {
    GlifConfig cell = glif("cell_model = " + model);
    assertThat(cell.resetRules().isPresent()).isEqualTo(resetRules);
    assertThat(cell.voltageAdaptation().isPresent()).isEqualTo(voltageAdaptation);
    assertThat(cell.afterSpikeCurrents()).hasSize(currents);
  }

  @Test
  void shouldTakeThresholdsAndTimeConstantsOfThePopulationsByDefault() {
    GlifConfig cell = glif("cell_model = glif1, threshi = 0.8, tau_meme = 20 ms");
    assertThat(cell.threshold()).isEqualTo(new ByPopulation(1, 0.8, 2));
    assertThat(cell.membrane().capacitance()).isEqualTo(new ByPopulation(20, 10, 2));
  }

  @Test
  void shouldShowOnlyParametersThatTheModelUses() {
    assertThat(directory.load("").parameters()).extracting("key").doesNotContain("thresh", "b_s", "tau_Ij");
    assertThat(directory.load("cell_model = glif3").parameters()).extracting("key").contains("thresh", "tau_Ij").doesNotContain("b_s");
  }

  @Test
  void shouldReadACellModelOfTheUserWithItsArguments() {
    String text = "cell_model = my.Cell, tau_meme = 20 ms, cell_args { tau = \"2*tau_meme\", jumps = [0.1, 0.2] }";
    PluginCellConfig cell = (PluginCellConfig) directory.parse(text).dynamics().cell();
    assertThat(cell.plugin()).isEqualTo(new PluginConfig("cell_model", "my.Cell", Map.of("tau", 40.0, "jumps", List.of(0.1, 0.2))));
    assertThat(cell.lif().tauMemeMs()).isEqualTo(20);
    assertThat(directory.load(text).parameters())
        .contains(
            new Parameter("cell_model", "my.Cell", "", "entrain.conf:1"), new Parameter("cell_args.tau", "40", "ms", "entrain.conf:1"));
  }

  @Test
  void shouldIncludeSourceAndArgumentsOfACellModelInTheDigest() {
    directory.write("My.java", "class My {}");
    String digest = directory.digest("cell_model = My.java");
    assertThat(directory.digest("cell_model = My.java, cell_args { a = 1 }")).isNotEqualTo(digest);
    directory.write("My.java", "class My { }");
    assertThat(directory.digest("cell_model = My.java")).isNotEqualTo(digest);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "cell_model = glif1, C_mem = 0 ms | C_mem = 0 ms: all values must be positive",
        "cell_model = glif1, C_mem = 1 ms, R_mem = 0.01 | C_mem = 1 ms: times R_mem must be at least dt = 0.1 ms",
        "cell_model = glif1, thresh = -1 | thresh = -1: all values must be above vre = 0",
        "cell_model = glif2, b_s = 20 kHz | b_s = 20 kHz: must be at most 1/dt = 10 1/ms",
        "cell_model = glif3, tau_Ij = [10 ms, 0] | all values must be at least dt = 0.1 ms",
        "cell_model = glif3, f_j = [1, 1, 1] | must be one number, or one for each of the 2 currents of tau_Ij",
        "cell_model = glif3, f_j = [1, x] | 'x' is neither a parameter nor a unit",
        "thresh = 1.2 | thresh = 1.2: applies only to cell_model = glif1, glif2, glif3, glif4, glif5",
        "cell_model = glif3, a_v = 1 | a_v = 1: applies only to cell_model = glif5",
        "cell_model = my.Cell, a_v = 1 | a_v = 1: applies only to cell_model = glif5",
        "cell_model = izhikevich | must be one of lif, glif1, glif2, glif3, glif4, glif5, or a class name with its package, or the path",
        "cell_model = My.java | cell_model = My.java: there is no file",
        "cell_args { a = 1 } | cell_args = { ... }: applies only if cell_model is a class or a .java file",
        "cell_args = 1 | cell_args = 1: must be a block { name = value ... }",
        "sig { excitatory = 1 } | inhibitory is missing",
      })
  void shouldSayWhatIsWrong(String text, String message) {
    assertThatThrownBy(() -> directory.parse(text)).hasMessageContaining(message).hasMessageEndingWith("(text:2)");
  }
}
