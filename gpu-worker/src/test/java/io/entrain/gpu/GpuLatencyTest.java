package io.entrain.gpu;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.simulation.NetworkSize;
import io.entrain.training.SpeedEstimate;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which networks are estimated to be faster on a GPU. */
class GpuLatencyTest {
  private static final String FIT = "K = 0, sig = 0.65, dt = 0.5 ms, refrac = 0.5 ms, PCompute = fast, ";

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "Ncells = 4096; 58; 4096; false; true",
        "Ncells = 4096; 58; 4096; true; false",
        "Ncells = 66002, K = 0, L = 64; 128; 66002; true; true",
        FIT + "Ncells = 100; 150; 1; false; false",
        FIT + "Ncells = 12000; 500; 750; false; true",
        FIT + "Ncells = 970; 1034; 1; false; true",
        FIT + "Ncells = 970, PPrecision = float16; 1034; 1; false; false"
      })
  void shouldBeFasterThanTwoThreadsOnlyWithEnoughParallelWork(String parameters, int inputs, int lists, boolean nodes, boolean faster) {
    NetworkSize network = new NetworkSize(ConfigLoader.parse("seed = 1, " + parameters, Path.of("")).experiment(), inputs, lists, true);
    SpeedEstimate speed = SpeedEstimate.of(network, new GpuBackend());
    assertThat(speed.onGpus(SpeedEstimate.THREADS_PER_GPU, nodes) < speed.onProcessors(2)).as("%s", speed).isEqualTo(faster);
  }
}
