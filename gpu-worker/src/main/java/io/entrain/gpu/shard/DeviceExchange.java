package io.entrain.gpu.shard;

import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.engine.simulation.NetworkPartLostException;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.GpuException;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.MappedBuffer;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.layout.Blocks;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets the blocks of a partition wait for each other and for the other devices of the network, while a kernel runs. No wait is endless: it
 * ends when it has taken too long, or when the host aborts the trial. The kernel then ends too, and so do all later ones of this partition.
 */
final class DeviceExchange {
  /** Reasons for which kernels end; the others are in grid.cuh. */
  private static final int NONE = 0;

  private static final int ABORTED = 1;
  private static final int MISSING_BLOCKS = 2;
  private static final int SILENT_DEVICE = 3;

  private static final VarHandle INT = ValueLayout.JAVA_INT.varHandle();

  private final Device device;
  private final DeviceBuffer arrivedBlocks;

  /** Why kernels must end: one integer. */
  private final MappedBuffer reason;

  private @Nullable Peers peers;
  private int own;

  DeviceExchange(Device device) {
    this.device = device;
    arrivedBlocks = device.integers(1);
    reason = device.mapped(Integer.BYTES, List.of(device.shared()));
  }

  /** Adds other devices. This one has the index {@code index} among them. */
  void connect(Peers all, int index) {
    peers = all;
    own = index;
  }

  /** Whether there are other devices. */
  boolean hasPeers() {
    return peers != null;
  }

  /** Prepares a trial. No device may simulate it yet. */
  void begin() {
    if (peers != null) {
      peers.begin(own);
    }
  }

  /** Launches all kernels of some steps. Several networks on the same devices do so in turn. */
  void inTurn(Runnable launches) {
    if (peers == null) {
      launches.run();
    } else {
      peers.inTurn(launches);
    }
  }

  /** Adds the structure {@code Exchange} for a launch. */
  void addTo(KernelArguments arguments, Blocks blocks) {
    if (peers != null || blocks.count() > 1) {
      arrivedBlocks.fill(0);
    }
    arguments.pointer(arrivedBlocks).pointer(reason).int64(device.shared().waitLimit().toNanos());
    if (peers == null) {
      arguments.nullPointer().int32(0).int32(0);
    } else {
      peers.addTo(arguments, own);
    }
  }

  /** Ends kernels that wait now or later. May be called from any thread. */
  void abort() {
    INT.compareAndSet(reason.memory(), 0L, NONE, ABORTED);
    if (peers != null) {
      peers.abort();
    }
  }

  /**
   * Checks whether a kernel had to end.
   *
   * @throws DeviceFailedException if it has waited for too long
   * @throws NetworkPartLostException if the trial was aborted
   */
  void requireComplete() {
    int why = (int) INT.getVolatile(reason.memory(), 0L);
    if (why == ABORTED) {
      throw new NetworkPartLostException("the trial was aborted");
    } else if (why == MISSING_BLOCKS) {
      throw device.shared().failed(new GpuException("some threads of a kernel did not answer for " + seconds()));
    } else if (why != NONE && peers != null) {
      throw peers.device(why - SILENT_DEVICE).failed(new GpuException("it sent no spikes for " + seconds()));
    }
  }

  private String seconds() {
    Duration limit = device.shared().waitLimit();
    return limit.toMillis() / 1000.0 + " s";
  }
}
