package io.entrain.hdf5;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;

/** The bytes of the consecutive arrays of a dataset that is being written, in native byte order. It asks for each array once. */
final class BlockBytes {
  private final String dataset;
  private final long size;
  private final int count;
  private final IntFunction<Object> block;
  private int nextBlock;
  private long received;
  /** What has not been copied of the last array. */
  private MemorySegment rest = MemorySegment.NULL;

  /** {@code size}: the number of bytes that all arrays must have together. */
  BlockBytes(String dataset, long size, int count, IntFunction<Object> block) {
    this.dataset = dataset;
    this.size = size;
    this.count = count;
    this.block = block;
  }

  /** The memory of a {@code float[]}, {@code double[]}, {@code int[]}, {@code long[]} or {@code byte[]}. */
  private static MemorySegment of(Object array) {
    return switch (array) {
      case float[] values -> MemorySegment.ofArray(values);
      case double[] values -> MemorySegment.ofArray(values);
      case int[] values -> MemorySegment.ofArray(values);
      case long[] values -> MemorySegment.ofArray(values);
      case byte[] values -> MemorySegment.ofArray(values);
      default -> throw new IllegalArgumentException("arrays of " + array.getClass().getSimpleName() + " cannot be written");
    };
  }

  /** Copies the next bytes to a buffer, from its position to its limit. The position does not change. */
  void copyTo(ByteBuffer buffer) {
    MemorySegment target = MemorySegment.ofBuffer(buffer);
    for (long done = 0; done < target.byteSize();) {
      if (rest.byteSize() == 0) {
        takeBlock();
      }
      long length = Math.min(rest.byteSize(), target.byteSize() - done);
      MemorySegment.copy(rest, 0, target, done, length);
      rest = rest.asSlice(length);
      done += length;
    }
  }

  /** Checks that no bytes are left. */
  void requireEnd() {
    while (nextBlock < count) {
      takeBlock();
    }
    if (received != size) {
      throw wrongSize();
    }
  }

  private void takeBlock() {
    if (nextBlock == count) {
      throw wrongSize();
    }
    rest = of(block.apply(nextBlock++));
    received += rest.byteSize();
  }

  private IllegalStateException wrongSize() {
    return new IllegalStateException("dataset " + dataset + " should have " + size + " bytes, but its arrays have " + received);
  }
}
