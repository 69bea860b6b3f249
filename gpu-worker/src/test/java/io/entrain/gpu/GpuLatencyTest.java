package io.entrain.gpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.NetworkSize;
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

  /** A trial of a fitted network with 970 neurons and 1600 steps was measured to take 1.8 ms on one thread. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "Ncells = 970; 1.9; false",
        "Ncells = 4000; 7.7; false",
        "Ncells = 10000; 19.2; true",
        "Ncells = 4000, K = 100; 25.6; true",
        "Ncells = 4000, noise_generator = computed; 25.6; true",
        "Ncells = 4000, cell_model = glif5; 25.6; true"
      })
  void shouldBeFasterInTheTrialsOfAFittedNetworkOnlyIfItIsLarge(String parameters, double oneThreadMs, boolean faster) {
    String fitted =
        FIT + "seed = 1, noise_generator = table, stim_on = 0 ms, stim_off = 200 ms, train_duration = 600 ms, u0_skip_time = 0\n";
    NetworkSize network = new NetworkSize(ConfigLoader.parse(fitted + parameters, Path.of("")).experiment(), 1034, 1, false);
    SpeedEstimate speed = SpeedEstimate.of(network, new GpuBackend());
    assertThat(1000 * speed.oneThread()).isCloseTo(oneThreadMs, within(0.05));
    assertThat(speed.onGpus(SpeedEstimate.THREADS_PER_GPU, false) < speed.oneThread() / 2).as("%s", speed).isEqualTo(faster);
  }

  /** A trial has 20 000 steps of 4 microseconds, and each of 132 multiprocessors takes two of 970 neurons, or one of 4096. */
  @ParameterizedTest
  @CsvSource({"970, 264, 1.08", "970, 265, 1.16", "4096, 264, 1.16", "4097, 264, NaN"})
  void shouldLetTheTrialsOfASmallNetworkWaitTogether(int neurons, int trials, double seconds) {
    NetworkSize network = new NetworkSize(ConfigLoader.parse("seed = 1, Ncells = " + neurons, Path.of("")).experiment(), 58, 1, false);
    assertThat(GpuLatency.ESTIMATED.batchSeconds(network, trials, 132).orElse(Double.NaN)).isCloseTo(seconds, within(1e-9));
  }
}
