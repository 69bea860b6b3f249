package io.entrain.gpu;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.simulation.Backend;
import io.entrain.gpu.driver.GpuException;
import io.entrain.gpu.kernel.SharedDevice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Chooses among three devices. */
class GpuBackendTest {
  private final List<SharedDevice> devices =
      IntStream.range(0, 3).mapToObj(number -> new SharedDevice("GPU " + number, () -> {
        throw new IllegalStateException("nobody needs to open it");
      }, "", Duration.ZERO)).toList();

  private final Backend backend = new GpuBackend(devices, List.of(), Optional.empty()).using(2);

  @Test
  void shouldHaveOnePartitionForEachDevice() {
    assertThat(backend.partitions(16)).isEqualTo(2);
    assertThat(backend.using(1).partitions(16)).isEqualTo(1);
  }

  @Test
  void shouldSayThatThereAreTooFewDevices() {
    assertThat(backend.using(4).unavailable()).hasValue("4 GPUs are to be used, but this machine has 3.");
  }

  @Test
  void shouldUseTheDevicesThatAreLeft() {
    devices.get(0).failed(new GpuException("it is broken"));
    assertThat(backend.partitions(16)).isEqualTo(2);
    devices.get(1).failed(new GpuException("it is hot"));
    assertThat(backend.partitions(16)).isEqualTo(1);
    assertThat(backend.unavailable()).isEmpty();
    devices.get(2).failed(new GpuException("it is gone"));
    assertThat(backend.unavailable())
        .hasValue("GPU 0 has failed: it is broken. GPU 1 has failed: it is hot. GPU 2 has failed: it is gone.");
  }

  @Test
  void shouldUseNoOtherDeviceAfterAnErrorThatEndsCudaForTheProcess() {
    devices.get(0).failed(new GpuException("a kernel failed: CUDA_ERROR_ILLEGAL_ADDRESS", true));
    assertThat(backend.unavailable()).hasValue("GPU 0 has failed: a kernel failed: CUDA_ERROR_ILLEGAL_ADDRESS.");
  }
}
