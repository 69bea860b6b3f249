package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.NetworkSize;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class DataSizesTest {
  private static long stateBytes(String cell) {
    ExperimentConfig config = ConfigLoader.parse("seed = 1, Ncells = 1000\n" + cell, Path.of("")).experiment();
    return DataSizes.of(new NetworkSize(config, 10, 1000, true), 1).memory().state();
  }

  @Test
  void shouldCountTheStateAndTheVaryingParametersOfEquations() {
    String cell = """
        cell_model {
          parameters { tau = 10 ms, b { excitatory = 0.1, inhibitory = 0 } }
          state { v = 0, fast = 0, slow = 0 }
          step = "dv/dt = (I - v - fast - slow)/tau; dfast/dt = -fast/tau; dslow/dt = -slow/(10*tau)"
          threshold = "v > 1"
          reset = "v = 0; fast += b; slow += b"
        }
        """;
    assertThat(stateBytes(cell) - stateBytes("")).isEqualTo(1000 * (6 * Float.BYTES + Double.BYTES));
  }
}
