package io.entrain.gpu;

import io.entrain.engine.simulation.Backend;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.kernel.SharedDevice;
import io.entrain.gpu.ptx.PtxDriver;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The GPUs of a machine, for which the interpreter of PTX stands in. */
public final class InterpretedGpus {
  private final List<PtxDriver> drivers;
  private final List<SharedDevice> devices;

  /** {@code bytes}: the memory of each GPU. */
  public InterpretedGpus(long... bytes) {
    drivers = Arrays.stream(bytes).mapToObj(memory -> new PtxDriver(1, memory)).toList();
    devices = IntStream.range(0, bytes.length)
        .mapToObj(number -> new SharedDevice("GPU " + number, () -> drivers.get(number), Device.ptx(), Duration.ofMinutes(1))).toList();
  }

  public Backend backend() {
    return new GpuBackend(devices, drivers.stream().map(PtxDriver::facts).toList(), Optional.empty());
  }

  public PtxDriver driver(int number) {
    return drivers.get(number);
  }

  /** Numbers of the GPUs that have run a kernel. */
  public List<Integer> used() {
    return IntStream.range(0, drivers.size()).filter(number -> !drivers.get(number).work().isEmpty()).boxed().toList();
  }
}
