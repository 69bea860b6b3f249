package io.entrain.gpu.driver;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * The structure that a kernel gets as its only parameter. Its fields are added in the order of the declaration in CUDA; each is placed as a
 * C compiler would place it.
 */
public final class KernelArguments {
  /** The most that all devices accept. */
  private static final int MAX_BYTES = 4096;

  private final MemorySegment memory = Arena.ofAuto().allocate(MAX_BYTES, Long.BYTES);
  private int end;
  private int alignment = 1;

  /** Removes all fields, so that this object can be filled again. */
  public KernelArguments clear() {
    memory.asSlice(0, end).fill((byte) 0);
    end = 0;
    alignment = 1;
    return this;
  }

  /** A pointer to the beginning of a buffer. */
  public KernelArguments pointer(DeviceBuffer buffer) {
    return int64(buffer.address());
  }

  /** A pointer to the beginning of a buffer. */
  public KernelArguments pointer(MappedBuffer buffer) {
    return int64(buffer.address());
  }

  public KernelArguments nullPointer() {
    return int64(0);
  }

  /** A {@code long long}, or a pointer into a buffer. */
  public KernelArguments int64(long value) {
    memory.set(ValueLayout.JAVA_LONG, place(Long.BYTES), value);
    return this;
  }

  /** An {@code int}. */
  public KernelArguments int32(int value) {
    memory.set(ValueLayout.JAVA_INT, place(Integer.BYTES), value);
    return this;
  }

  /** A {@code float}. */
  public KernelArguments float32(float value) {
    memory.set(ValueLayout.JAVA_FLOAT, place(Float.BYTES), value);
    return this;
  }

  /** A {@code double}. */
  public KernelArguments float64(double value) {
    memory.set(ValueLayout.JAVA_DOUBLE, place(Double.BYTES), value);
    return this;
  }

  /** The structure as kernels see it, with the padding at its end. A view; native memory. */
  public MemorySegment structure() {
    return memory.asSlice(0, align(end, alignment));
  }

  private int place(int bytes) {
    int at = align(end, bytes);
    if (at + bytes > MAX_BYTES) {
      throw new IllegalStateException("the arguments of a kernel exceed " + MAX_BYTES + " bytes");
    }
    end = at + bytes;
    alignment = Math.max(alignment, bytes);
    return at;
  }

  private static int align(int at, int bytes) {
    return (at + bytes - 1) / bytes * bytes;
  }
}
