package io.entrain.config.loading;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.DataDirectory;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CovarianceDefaultTest {
  @TempDir
  Path path;

  private LoadedConfig parse(String settings) {
    return ConfigLoader.parse("seed = 1, " + settings, path);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "L = 32", "Ncells = 16000", "L = 30, LX = 20", "L = 64, FloatPrecision = float64, PPrecision = float64", "L = 2, PCompute = rows"
      })
  void shouldChooseRowsForManyInputs(String settings) {
    assertThat(parse(settings).experiment().numerics().byRows()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "L = 31", "L = 64, PCompute = fast", "L = 64, PPrecision = float16", "L = 64, FloatPrecision = float64",
        "L = 64, Ncells = 66002, K = 0", "L = 64, learn_every = 50 ms", "L = 64, weight_bound = 1 ms", "L = 64, plastic_wiring.sign = dale",
        "L = 64, tau_plas = { excitatory = 100 ms, inhibitory = 150 ms }", "L = 64, LX = 5, feedforward_traces = expected"
      })
  void shouldKeepWholeProductsElsewhere(String settings) {
    assertThat(parse(settings).experiment().numerics().byRows()).isFalse();
  }

  @Test
  void shouldKeepWhatADirectoryWasInitialisedWith() {
    LoadedConfig then = parse("L = 64, PCompute = fast");
    DataDirectory directory = new DataDirectory(path);
    directory.write("param.json", ParameterSnapshot.of(then.parameters()).json());
    directory.write("entrain.conf", "seed = 1, L = 64");
    assertThat(ConfigLoader.load(path).experiment()).isEqualTo(then.experiment());
  }
}
