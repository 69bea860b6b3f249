package io.entrain.gpu.shard;

import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.PartitionFactory;
import io.entrain.gpu.driver.GpuException;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.kernel.SharedDevice;
import io.entrain.gpu.ptx.PtxDriver;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** The interpreter as a device that fails when a test wants it. */
public final class FragileBackend implements Backend {
  static final String NAME = "fragile";

  /** The device of this process. Each test has its own. */
  private static SharedDevice device = broken("steps", Integer.MAX_VALUE);

  /** Replaces the device by one that fails after this number of launches of the kernel that simulates steps. */
  static void failAfter(int launches) {
    failAfter("steps", launches);
  }

  /** As the other method, for the kernels whose names begin with {@code name}. */
  static void failAfter(String name, int launches) {
    device = broken(name, launches);
  }

  private static SharedDevice broken(String name, int launches) {
    AtomicInteger left = new AtomicInteger(launches);
    return TestBackend.device(0, LaunchHook.on(new PtxDriver(1), kernel -> {
      if (kernel.startsWith(name) && left.getAndDecrement() <= 0) {
        throw new GpuException("a kernel failed: CUDA_ERROR_ILLEGAL_ADDRESS");
      }
      return true;
    }), Device.ptx());
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return NAME;
  }

  @Override
  public Optional<String> unavailable() {
    return device.failure();
  }

  @Override
  public int partitions(int threads) {
    return 1;
  }

  @Override
  public PartitionFactory partitions(NetworkModel model) {
    return new TestBackend(32, device).partitions(model);
  }
}
