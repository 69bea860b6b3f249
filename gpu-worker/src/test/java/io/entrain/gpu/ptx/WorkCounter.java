package io.entrain.gpu.ptx;

import static io.entrain.gpu.ptx.Instruction.LANES;

/** Counts the work of a launch. */
final class WorkCounter {
  private static final int SECTOR_SHIFT = 5;

  private long instructions;
  private long loads;
  private long stores;

  /** The sectors of the current instruction. */
  private final long[] sectors = new long[LANES];

  Work work() {
    return new Work(instructions, loads, stores);
  }

  void ran(int count) {
    instructions += count;
  }

  /** The active lanes read at their addresses. */
  void load(Warp warp, Space space) {
    loads += sectors(warp, space);
  }

  /** The active lanes write at their addresses. */
  void store(Warp warp, Space space) {
    stores += sectors(warp, space);
  }

  /** Number of different sectors at the addresses of the active lanes, which have at most 16 bytes there, aligned. */
  private int sectors(Warp warp, Space space) {
    if (space == Space.SHARED || space == Space.PARAMETER) {
      return 0;
    }
    int count = 0;
    for (int lanes = warp.active; lanes != 0; lanes &= lanes - 1) {
      long address = warp.addresses[Integer.numberOfTrailingZeros(lanes)];
      long sector = address >>> SECTOR_SHIFT;
      if ((space == Space.GLOBAL || (address & GenericMemory.SHARED) == 0) && !contains(count, sector)) {
        sectors[count++] = sector;
      }
    }
    return count;
  }

  /** Begins with the last sector, because neighbours mostly share one. */
  private boolean contains(int count, long sector) {
    for (int i = count - 1; i >= 0; i--) {
      if (sectors[i] == sector) {
        return true;
      }
    }
    return false;
  }
}
