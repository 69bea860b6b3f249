package io.entrain.gpu.shard;

import io.entrain.config.Precision;
import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.linalg.RealArray;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.Kernel;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import io.entrain.gpu.kernel.Device;
import java.lang.foreign.MemorySegment;

/**
 * What neurons have learned, on a device. Rows are copied between host and device in blocks of successive neurons, so that it takes little
 * time to read or to replace all of them in ascending order.
 */
final class DeviceRows implements LearnedRows {
  /** Numbers of a block, unless a single neuron has more. */
  private static final int BLOCK = 1 << 22;

  /** Size of the structure {@code Row} of the kernels, in integers of 64 bits. */
  private static final int ROW_LONGS = 3;

  /** Threads that copy a neuron. */
  private static final int THREADS = 64;

  private final Device device;
  private final int neurons;
  private final DeviceBuffer stored;
  private final String kernelName;
  private final Kernel kernel;
  private final KernelArguments arguments = new KernelArguments();
  private RowPlaces places;

  /** Rows of the neurons {@code first .. end-1}, and the number of numbers in them. */
  private RealArray block;

  private int first;
  private int end;
  private int length;

  /** The block on the device, and a table of its pieces. */
  private DeviceBuffer numbers;

  private DeviceBuffer pieces;

  /** Index in the block at which the row of neuron {@code first + i} begins. */
  private final int[] begin;

  private Listener listener = (_, _, _) -> {};

  /** Is told which rows the host replaces. */
  interface Listener {
    /** Called with the neuron and its new row, {@code row[at ..]}. */
    void replaced(int local, RealArray row, int at);
  }

  /** Whether the rows of the block have still to be copied to the device. */
  private boolean replaced;

  /**
   * @param device in the precision of the rows
   * @param neurons number of neurons of the range
   * @param stored what is copied
   * @param kernelName kernel that copies between rows and the format of {@code stored}
   */
  DeviceRows(Device device, int neurons, RowPlaces places, DeviceBuffer stored, String kernelName) {
    this.device = device;
    this.neurons = neurons;
    this.places = places;
    this.stored = stored;
    this.kernelName = kernelName;
    block = RealArray.allocate(device.precision(), 0);
    numbers = device.zeros(0);
    pieces = device.zeros(0);
    begin = new int[neurons];
    kernel = device.kernel(kernelName);
  }

  @Override
  public DeviceRows allocateCopy() {
    return device.call(() -> new DeviceRows(device, neurons, places, device.integers(stored.bytes() / Integer.BYTES), kernelName));
  }

  @Override
  public void copyTo(LearnedRows blank) {
    DeviceRows copy = (DeviceRows) blank;
    device.run(() -> {
      synchronise();
      stored.copyTo(copy.stored);
      copy.move(places);
    });
  }

  void whenReplaced(Listener newListener) {
    listener = newListener;
  }

  /** Continues with other places of the rows. */
  void move(RowPlaces newPlaces) {
    synchronise();
    places = newPlaces;
  }

  @Override
  public long bytes() {
    return stored.bytes();
  }

  @Override
  public Precision precision() {
    return device.precision();
  }

  @Override
  public int length(int local) {
    return Math.multiplyExact(places.pieces(), places.length(local));
  }

  @Override
  public int firstEqual(int local) {
    return places.firstEqual(local);
  }

  @Override
  public void copy(int local, RealArray target, int at) {
    device.run(() -> {
      if (replaced || local < first || local >= end) {
        synchronise();
        first = local;
        end = local;
        while (end < neurons && hasRoom(end)) {
          append(end);
        }
        transfer(false);
      }
      copy(block, begin[local - first], target, at, length(local));
    });
  }

  /** The device has the new row after {@link #synchronise}. */
  @Override
  public void set(int local, RealArray source, int at, int rowLength) {
    device.run(() -> {
      RowPlaces next = places.forRow(local, rowLength);
      if (next != places) {
        move(next);
      }
      if (!replaced || local != end || !hasRoom(local)) {
        synchronise();
        first = local;
        end = local;
        replaced = true;
      }
      append(local);
      copy(source, at, block, begin[local - first], rowLength);
      listener.replaced(local, source, at);
    });
  }

  /** Copies replaced rows to the device, and forgets all rows. Must be called before kernels use or change what is stored. */
  void synchronise() {
    if (replaced) {
      transfer(true);
    }
    replaced = false;
    first = 0;
    end = 0;
    length = 0;
  }

  private boolean hasRoom(int local) {
    return length == 0 || length + length(local) <= BLOCK;
  }

  private void append(int local) {
    begin[local - first] = length;
    length += length(local);
    end = local + 1;
    if (block.length() < length) {
      RealArray longer = RealArray.allocate(device.precision(), Math.max(length, Math.min(BLOCK, 2 * length)));
      copy(block, 0, longer, 0, begin[local - first]);
      block = longer;
    }
  }

  private static void copy(RealArray source, int from, RealArray target, int to, int count) {
    switch (source) {
      case RealArray.Float32(float[] values) -> System.arraycopy(values, from, ((RealArray.Float32) target).values(), to, count);
      case RealArray.Float64(double[] values) -> System.arraycopy(values, from, ((RealArray.Float64) target).values(), to, count);
    }
  }

  /** Copies the block to the device, or from it. */
  private void transfer(boolean toDevice) {
    if (length == 0) {
      return;
    }
    long[] table = table();
    if (pieces.bytes() < (long) table.length * Long.BYTES) {
      pieces = device.copyOf(table);
    } else {
      pieces.write(0, MemorySegment.ofArray(table));
    }
    if (numbers.bytes() < (long) length * device.realBytes()) {
      numbers = device.zeros(length);
    }
    if (toDevice) {
      device.write(numbers, 0, block, 0, length);
    }
    arguments.clear().pointer(pieces).pointer(numbers).pointer(stored).int32(toDevice ? 1 : 0);
    kernel.launch(Launch.of(table.length / ROW_LONGS, THREADS, 0), arguments);
    if (!toDevice) {
      device.read(numbers, 0, block, 0, length);
    }
  }

  /** The structures {@code Row} of all pieces of the block. */
  private long[] table() {
    long[] table = new long[ROW_LONGS * (end - first) * places.pieces()];
    int entry = 0;
    for (int local = first; local < end; local++) {
      for (int piece = 0; piece < places.pieces(); piece++) {
        int count = places.length(local);
        if (count > 0) {
          table[entry] = begin[local - first] + (long) piece * count;
          table[entry + 1] = places.begin(local, piece);
          table[entry + 2] = places.sizes(local);
        }
        entry += ROW_LONGS;
      }
    }
    return table;
  }
}
