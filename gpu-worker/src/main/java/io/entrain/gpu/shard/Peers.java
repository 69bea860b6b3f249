package io.entrain.gpu.shard;

import io.entrain.engine.simulation.NetworkPartLostException;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.MappedBuffer;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.kernel.SharedDevice;
import io.entrain.gpu.layout.Blocks;
import io.entrain.network.NeuronRange;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The devices that simulate a network together. Each writes its spikes to memory of the host, then the number of the last step; the others
 * wait for this number. There is room for two synaptic delays: a device that is ahead cannot overwrite what another one has yet to read.
 */
final class Peers {
  /** Distance between the numbers of two devices, so that they are in different cache lines. */
  private static final int LINE_BYTES = 128;

  /** 64-bit words of the structure {@code Peer}. */
  private static final int PEER_WORDS = 4;

  private static final VarHandle INT = ValueLayout.JAVA_INT.varHandle();

  /** Held by the network whose kernels are being launched. If two networks mixed theirs, kernels could wait for others behind them. */
  private static final Object TURN = new Object();

  private static @Nullable Peers launching;

  private final List<SharedDevice> devices;
  private final MappedBuffer memory;

  /** The structures {@code Peer}, on each device. */
  private final List<DeviceBuffer> tables = new ArrayList<>();

  /** Devices whose kernels of the present steps are launched. */
  private int launched;

  private boolean aborted;

  /**
   * Connects devices.
   *
   * @param ranges neurons of each device, ascending
   * @param delay synaptic delay in steps
   */
  Peers(List<Device> devices, List<NeuronRange> ranges, int delay) {
    this.devices = devices.stream().map(Device::shared).toList();
    int steps = 2 * delay;
    long[] offsets = new long[devices.size() + 1];
    offsets[0] = (long) LINE_BYTES * devices.size();
    for (int i = 0; i < ranges.size(); i++) {
      long bytes = (long) words(ranges.get(i)) * steps * Integer.BYTES;
      offsets[i + 1] = offsets[i] + Math.ceilDiv(bytes, LINE_BYTES) * LINE_BYTES;
    }
    Device first = devices.getFirst();
    memory = first.call(() -> first.mapped(offsets[devices.size()], this.devices));
    for (Device device : devices) {
      tables.add(device.call(() -> device.copyOf(table(device.address(memory), offsets, ranges, steps))));
    }
  }

  private static long[] table(long address, long[] offsets, List<NeuronRange> ranges, int steps) {
    long[] table = new long[PEER_WORDS * ranges.size()];
    for (int i = 0; i < ranges.size(); i++) {
      table[PEER_WORDS * i] = address + offsets[i];
      table[PEER_WORDS * i + 1] = words(ranges.get(i)) | (long) steps << Integer.SIZE;
      table[PEER_WORDS * i + 2] = address + (long) LINE_BYTES * i;
      table[PEER_WORDS * i + 3] = ranges.get(i).from();
    }
    return table;
  }

  private static int words(NeuronRange range) {
    return Math.ceilDiv(range.size(), Blocks.WARP);
  }

  SharedDevice device(int index) {
    return devices.get(index);
  }

  /** Prepares a trial for one device. */
  void begin(int index) {
    INT.setVolatile(memory.memory(), (long) LINE_BYTES * index, 0);
  }

  /** Adds the end of the structure {@code Exchange}. */
  void addTo(KernelArguments arguments, int own) {
    arguments.pointer(tables.get(own)).int32(devices.size()).int32(own);
  }

  /** Runs the launches of one device. The turn of this network ends when all of its devices have called this. */
  void inTurn(Runnable launches) {
    synchronized (TURN) {
      while (launching != null && launching != this && !aborted) {
        try {
          TURN.wait();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new NetworkPartLostException("interrupted", e);
        }
      }
      if (aborted) {
        throw new NetworkPartLostException("the trial was aborted");
      }
      launching = this;
    }
    launches.run();
    synchronized (TURN) {
      if (++launched == devices.size()) {
        launched = 0;
        endTurn();
      }
    }
  }

  void abort() {
    synchronized (TURN) {
      aborted = true;
      endTurn();
    }
  }

  private void endTurn() {
    if (launching == this) {
      launching = null;
    }
    TURN.notifyAll();
  }
}
