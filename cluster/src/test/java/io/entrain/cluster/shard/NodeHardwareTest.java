package io.entrain.cluster.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.cluster.protocol.Capacity;
import io.entrain.cluster.protocol.Failure;
import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.engine.simulation.NetworkPartLostException;
import io.entrain.engine.simulation.NetworkSize;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class NodeHardwareTest {
  private static final ExperimentConfig CONFIG = ConfigLoader.parse("seed = 1", Path.of("")).experiment();
  private static final NetworkSize NETWORK = new NetworkSize(CONFIG, 0, 0, true);
  private static final NodeHardware.Part PART = new NodeHardware.Part("run", 64);
  private static final Failure SHORTAGE = Failure.of(DeviceFailedException.outOfMemory("GPU 0", "it is full", new IllegalStateException()));

  private final ListedDevices devices = new ListedDevices(2);

  private NodeHardware hardware(boolean required) {
    return NodeHardware.gpus(devices, required, 8, 50);
  }

  @Test
  void shouldOfferTheGpusThatWork() {
    NodeHardware hardware = hardware(false);
    assertThat(hardware.capacity()).isEqualTo(new Capacity(8, 2, 50, 0, false));
    devices.working = 1;
    assertThat(hardware.capacity()).isEqualTo(new Capacity(8, 1, 50, 0, false));
    assertThat(hardware.backend(PART, () -> NETWORK)).isSameAs(devices);
  }

  @Test
  void shouldOfferProcessorsIfNoGpuWorksAnyMore() {
    NodeHardware hardware = hardware(false);
    devices.working = 0;
    assertThat(hardware.capacity()).isEqualTo(new Capacity(8, 0, 50, 0, false));
    assertThat(hardware.capacity().speed(true)).isEqualTo(8);
    assertThat(hardware.backend(PART, () -> NETWORK).name()).isEqualTo(Backend.processors().name());
    assertThat(hardware.failure()).isEmpty();
  }

  @Test
  void shouldUseProcessorsForNetworksThatGpusCannotSimulate() {
    devices.universal = false;
    assertThat(hardware(false).backend(PART, () -> NETWORK).name()).isEqualTo(Backend.processors().name());
    assertThatThrownBy(() -> hardware(true).backend(PART, () -> NETWORK)).isInstanceOf(ConfigException.class)
        .hasMessage("this node may simulate with GPUs only: these cells are too strange");
  }

  @Test
  void shouldUseProcessorsOnlyForThePartForWhichMemoryRanOut() {
    NodeHardware hardware = hardware(false);
    hardware.failed(PART, SHORTAGE);
    assertThat(hardware.backend(PART, () -> NETWORK).name()).isEqualTo(Backend.CPU);
    assertThat(hardware.backend(new NodeHardware.Part("run", 32), () -> NETWORK)).isSameAs(devices);
    assertThat(hardware.backend(new NodeHardware.Part("other", 64), () -> NETWORK)).isSameAs(devices);
  }

  @Test
  void shouldRefuseARunOnceIfRequiredGpusRanOutOfMemory() {
    NodeHardware hardware = hardware(true);
    hardware.failed(PART, SHORTAGE);
    assertThatThrownBy(() -> hardware.backend(PART, () -> NETWORK))
        .hasMessage("this node may simulate with GPUs only: GPU 0 has too little memory: it is full.");
    assertThat(hardware.failure()).isEmpty();
    assertThat(hardware.backend(PART, () -> NETWORK)).isSameAs(devices);
  }

  @Test
  void shouldFailWithoutTheGpusThatAreRequired() {
    NodeHardware hardware = hardware(true);
    assertThat(hardware.failure()).isEmpty();
    devices.working = 0;
    assertThat(hardware.failure()).hasValue("GPU 0 has failed: it is broken.");
    assertThatThrownBy(() -> hardware.backend(PART, () -> NETWORK)).isInstanceOf(NetworkPartLostException.class)
        .hasMessage("GPU 0 has failed: it is broken.");
  }
}
