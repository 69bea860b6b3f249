package io.entrain.gpu;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.Backend;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.kernel.SharedDevice;
import io.entrain.gpu.ptx.PtxDriver;
import io.entrain.training.BackendSpeed;
import io.entrain.training.experiment.Experiment;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackendSpeedTest {
  private static final String PARAMETERS =
      "seed = 1, Ncells = 64, K = 8, L = 4, dt = 1 ms, refrac = 1 ms, stim_on = 5 ms, stim_off = 10 ms, "
          + "train_duration = 20 ms, u0_skip_time = 0";

  @Test
  void shouldMeasureDevicesAndProcessorsWithTheSameResults() {
    Experiment experiment =
        BackendSpeed.generate(ConfigLoader.parse(PARAMETERS, Path.of("")).experiment(), PluginLoader.ofAnySource(), 1);
    PtxDriver driver = new PtxDriver(1, 1 << 26);
    Backend gpu = new GpuBackend(
        List.of(new SharedDevice("GPU 0", () -> driver, Device.ptx(), Duration.ofMinutes(1))), List.of(driver.facts()),
        Optional.empty());
    BackendSpeed onDevice = BackendSpeed.measure(gpu, experiment, 1, Duration.ZERO);
    BackendSpeed onProcessors = BackendSpeed.measure(Backend.named(Backend.CPU).orElseThrow(), experiment, 1, Duration.ZERO);
    assertThat(List.of(onDevice, onProcessors)).allSatisfy(speed -> {
      assertThat(speed.copyRate()).isPositive();
      assertThat(speed.stepSeconds()).isPositive();
      assertThat(speed.loopSeconds()).isPositive();
    });
    assertThat(onDevice.digest()).isEqualTo(onProcessors.digest()).isNotZero();
  }
}
