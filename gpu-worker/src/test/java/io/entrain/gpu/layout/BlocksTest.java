package io.entrain.gpu.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.gpu.driver.DeviceFacts;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlocksTest {
  private static final String EQUATIONS = "cell_model { state.v = 0, step = \"v += I\", threshold = \"v > 1\", reset = \"v = 0\" }";

  /** A part of a network, equations, and a state that is too large for the shared memory are divided. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"Ncells = 4096 | 4096 | 227 | 1", "Ncells = 4097 | 4097 | 227 | 33", "Ncells = 4096 | 2048 | 227 | 16",
        "Ncells = 4096 | 4096 | 96 | 32", "Ncells = 4096, FloatPrecision = float64 | 4096 | 227 | 32",
        "Ncells = 972, FloatPrecision = float64 | 972 | 96 | 1", "Ncells = 972, synaptic_delay = 2 ms | 972 | 227 | 8",
        "Ncells = 972, " + EQUATIONS + " | 972 | 227 | 8"})
  void shouldKeepOnlyASmallNetworkInOneBlock(String parameters, int neurons, int sharedKibibytes, int blocks) {
    ExperimentConfig config = ConfigLoader.parse("seed = 1, " + parameters, Path.of("")).experiment();
    assertThat(Blocks.of(neurons, config, new DeviceFacts("GPU", 1L << 36, 132, sharedKibibytes << 10, 90, false)).count())
        .isEqualTo(blocks);
  }
}
