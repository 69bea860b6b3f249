package io.entrain.gpu.ptx;

import org.jspecify.annotations.Nullable;

/** The memory that the threads of a block share. */
final class SharedMemory extends CheckedMemory {
  private final Allocation memory;

  SharedMemory(int bytes) {
    memory = new Allocation(bytes, bytes + " bytes of shared memory");
  }

  /** Forgets everything, for another block. */
  void clear() {
    memory.clear();
  }

  int bytes() {
    return (int) memory.bytes;
  }

  @Override
  @Nullable
  Allocation allocation(long address) {
    return address >>> OFFSET_BITS == 0 ? memory : null;
  }

  @Override
  String describe(long address) {
    return "offset " + (int) address + " of " + memory.name;
  }
}
