package io.entrain.gpu.shard;

import io.entrain.gpu.kernel.Device;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import org.jspecify.annotations.Nullable;

/**
 * The targets of a range of neurons. They stay on the device from trial to trial if there is enough memory, so that kernels need not wait
 * for the host between updates of the weights.
 */
final class DeviceTargets {
  /** Learning, guidance and the correlation use rows that are closer to each other than this. */
  private static final int LEAST_ROWS = 4;

  private final Device device;
  private final NeuronRange range;
  private final int count;

  /** Null until a trial needs targets. */
  private @Nullable PresentRows rows;

  /** @param count number of rows of every table of targets */
  DeviceTargets(Device device, NeuronRange range, int count) {
    this.device = device;
    this.range = range;
    this.count = count;
  }

  /** Copies the targets of a trial to the device, if there is room for all of them. */
  void begin(NeuronTable targets) {
    if (rows().places() == count) {
      for (int row = 0; row < count; row++) {
        rows().put(row, targets.rows()[row], targets.column(range.from()), true);
      }
      rows().flush();
    }
  }

  /** The address of a row for the next launch. Copies it to the device, unless it is there. */
  long address(NeuronTable targets, int row) {
    int place = row % rows().places();
    rows().put(place, targets.rows()[row], targets.column(range.from()), true);
    rows().flush();
    return rows().address(place);
  }

  private PresentRows rows() {
    PresentRows present = rows;
    if (present == null) {
      present = new PresentRows(device, range.size(), count, LEAST_ROWS);
      rows = present;
    }
    return present;
  }
}
