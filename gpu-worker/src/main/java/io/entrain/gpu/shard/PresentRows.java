package io.entrain.gpu.shard;

import io.entrain.engine.linalg.RealArray;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.kernel.Device;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Rows of a table that are on a device, with a number for each neuron of a range. */
final class PresentRows {
  /** A whole table stays on the device if this many of them would fit into the free memory. */
  private static final int SHARE = 4;

  /** Successive rows are copied together, up to this many numbers. */
  private static final int MAX_STAGED = 1 << 20;

  private final Device device;
  private final int neurons;
  private final DeviceBuffer rows;

  /** The row at each place; null: one that may have changed since. */
  private final @Nullable RealArray[] present;

  /** The places that have been written. The others have zeros, so a row of zeros need not be copied there. */
  private final BitSet written = new BitSet();

  /** The rows that wait for {@link #flush}, the place of the first one, and their number. */
  private final RealArray staged;

  private int firstStaged;
  private int stagedRows;

  /**
   * Allocates room for a table, or for some of its rows if memory is short.
   *
   * @param least number of rows for which there must be room
   */
  PresentRows(Device device, int neurons, int rowsOfTable, int least) {
    this.device = device;
    this.neurons = neurons;
    boolean all = device.hasRoomFor(SHARE * (long) rowsOfTable * neurons * device.realBytes());
    present = new RealArray[all ? rowsOfTable : Math.min(least, rowsOfTable)];
    rows = device.zeros((long) present.length * neurons);
    staged = RealArray.allocate(device.precision(), Math.min(present.length, Math.ceilDiv(MAX_STAGED, neurons)) * neurons);
  }

  /** Number of rows for which there is room. */
  int places() {
    return present.length;
  }

  /**
   * Copies a row to a place, unless it is there. The device has it after {@link #flush}.
   *
   * @param column index of the first neuron in the row
   * @param lasting whether the row always has the same values
   */
  void put(int place, RealArray row, int column, boolean lasting) {
    if (lasting && present[place] == row) {
      return;
    }
    present[place] = lasting ? row : null;
    boolean follows = stagedRows > 0 && place == firstStaged + stagedRows && stagedRows * neurons < staged.length();
    if (!follows) {
      flush();
      firstStaged = place;
    }
    if (follows || written.get(place) || !isZero(row, column)) {
      System.arraycopy(row.array(), column, staged.array(), stagedRows++ * neurons, neurons);
      written.set(place);
    }
  }

  private boolean isZero(RealArray row, int column) {
    for (int i = column; i < column + neurons; i++) {
      if (Double.doubleToRawLongBits(row.get(i)) != 0) {
        return false;
      }
    }
    return true;
  }

  /** Copies the rows that are not yet on the device. */
  void flush() {
    device.write(rows, (long) firstStaged * neurons, staged, 0, stagedRows * neurons);
    stagedRows = 0;
  }

  /** The address of the row at a place; the next row follows it. */
  long address(int place) {
    return rows.address() + (long) place * neurons * device.realBytes();
  }
}
