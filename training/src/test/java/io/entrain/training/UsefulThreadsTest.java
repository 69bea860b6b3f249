package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsefulThreadsTest {
  @ParameterizedTest
  @CsvSource({"1500, 0, 1", "2000, 0, 2", "700, 0.5, 1", "1500, 0.5, 3"})
  void shouldGiveNeuronsWithNoiseMoreThreads(int neurons, double sig, int threads) {
    ExperimentConfig config = ConfigLoader.parse("seed = 1, Ncells = " + neurons + ", sig = " + sig, Path.of("")).experiment();
    assertThat(NetworkTrainer.usefulThreads(config)).isEqualTo(Math.min(threads, Runtime.getRuntime().availableProcessors()));
  }
}
