package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.Precision;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.gpu.InterpretedGpus;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.ptx.PtxDriver;
import io.entrain.training.LocalExperiment;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainingListener;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Networks that are too large for a GPU. */
class OutOfMemoryIT {
  /** Room for the network of 64 neurons, but not for that of 512. */
  private static final long MEMORY = 256 << 10;
  private static final TrainOptions ONE_LOOP = new TrainOptions(1, 1, false, null, Duration.ofMinutes(5), 0);

  @TempDir
  Path folder;

  private static long train(Path directory, Backend backend) {
    return LocalExperiment.open(directory, backend).train(ONE_LOOP, 1, new TrainingListener() {}).getLast().digest();
  }

  @Test
  void shouldReleaseTheArraysOfALargeNetworkAndTrainTheNextOne() throws IOException {
    InterpretedGpus gpus = new InterpretedGpus(MEMORY);
    Path large = SmallTraining.init(folder.resolve("large"), 512);
    assertThatThrownBy(() -> train(large, gpus.backend())).isInstanceOf(DeviceFailedException.class)
        .hasMessageStartingWith("GPU 0 has too little memory: ");
    assertThat(gpus.backend().unavailable()).isEmpty();
    assertThat(gpus.driver(0).freeBytes()).isEqualTo(MEMORY);
    assertThat(train(SmallTraining.init(folder.resolve("small")), gpus.backend()))
        .isEqualTo(train(SmallTraining.init(folder.resolve("processors")), Backend.processors()));
  }

  @Test
  void shouldReleaseThePartOnAnotherGpu() throws IOException {
    InterpretedGpus gpus = new InterpretedGpus(64 * MEMORY, MEMORY / 2);
    Path large = SmallTraining.init(folder.resolve("large"), 512);
    assertThatThrownBy(() -> train(large, gpus.backend().using(2))).hasMessageStartingWith("GPU 1 has too little memory: ");
    assertThat(gpus.driver(0).freeBytes()).isEqualTo(64 * MEMORY);
  }

  @Test
  void shouldRefuseWorkWithArraysThatWereReleased() {
    Device device = new Device(TestBackend.device(0, new PtxDriver(1, MEMORY), Device.ptx()), Precision.FLOAT32);
    DeviceBuffer array = device.call(() -> device.zeros(1));
    assertThatThrownBy(() -> device.call(() -> device.zeros(MEMORY))).isInstanceOf(DeviceFailedException.class);
    assertThatThrownBy(() -> device.in(Precision.FLOAT64).run(() -> array.fill(0))).hasMessageContaining("too little memory");
  }
}
