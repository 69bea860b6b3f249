package io.entrain.gpu.ptx;

import java.lang.foreign.MemorySegment;

/** The structure that a kernel gets. */
final class ParameterMemory implements Memory {
  private final Allocation memory;

  ParameterMemory(MemorySegment structure) {
    memory = new Allocation(structure.byteSize(), "parameters");
    memory.write(0, structure);
  }

  @Override
  public long load(Warp warp, int lane, long address, int bytes, boolean atomic) {
    if (address < 0 || address + bytes > memory.bytes) {
      throw new KernelError(lane, "reads a parameter at offset " + address + " of " + memory.bytes + " bytes");
    }
    return memory.load((int) address, bytes);
  }

  @Override
  public void store(Warp warp, int lane, long address, int bytes, long value, boolean atomic) {
    throw new KernelError(lane, "writes a parameter");
  }
}
