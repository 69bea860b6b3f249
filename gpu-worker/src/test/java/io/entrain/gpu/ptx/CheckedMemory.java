package io.entrain.gpu.ptx;

import org.jspecify.annotations.Nullable;

/** Memory that knows what was written, and by whom. */
abstract class CheckedMemory implements Memory {
  /** The part of an address that is an offset in an allocation. */
  static final int OFFSET_BITS = 40;

  private static final long OFFSET = (1L << OFFSET_BITS) - 1;

  /** The allocation that an address names; null if there is none. The offset may be out of its bounds. */
  abstract @Nullable Allocation allocation(long address);

  /** Says where an address is, as in "offset 4 of an allocation of 8 bytes". */
  abstract String describe(long address);

  static long offset(long address) {
    return address & OFFSET;
  }

  @Override
  public long load(Warp warp, int lane, long address, int bytes, boolean atomic) {
    Allocation allocation = check(lane, address, bytes, "reads");
    int at = (int) offset(address);
    if (!allocation.isWritten(at, bytes)) {
      throw new KernelError(lane, "reads " + bytes + " bytes that nobody has written, at " + describe(address));
    }
    long now = Access.by(lane, Access.of(warp, atomic, Allocation.mask(at, bytes)));
    for (int word = at >> 2; word <= at + bytes - 1 >> 2; word++) {
      allocation.history().read(word, now, warp, lane);
    }
    return allocation.load(at, bytes);
  }

  @Override
  public void store(Warp warp, int lane, long address, int bytes, long value, boolean atomic) {
    Allocation allocation = check(lane, address, bytes, "writes");
    int at = (int) offset(address);
    long now = Access.by(lane, Access.of(warp, atomic, Allocation.mask(at, bytes)));
    for (int word = at >> 2; word <= at + bytes - 1 >> 2; word++) {
      allocation.history().write(word, now, warp, lane);
    }
    allocation.store(at, bytes, value);
  }

  private Allocation check(int lane, long address, int bytes, String verb) {
    Allocation found = allocation(address);
    boolean aligned = (address & bytes - 1) == 0;
    if (found == null || !aligned || offset(address) + bytes > found.bytes) {
      throw new KernelError(lane, verb + " " + bytes + " bytes at " + describe(address) + (aligned ? "" : ", which is not aligned"));
    }
    return found;
  }

  @Override
  public void loadWords(Warp warp, int target) {
    long access = Access.of(warp, false, Access.BYTES);
    int begin = warp.block.clock().begin();
    Allocation memory = null;
    AccessHistory history = null;
    long number = -1;
    for (int lanes = warp.active; lanes != 0; lanes &= lanes - 1) {
      int lane = Integer.numberOfTrailingZeros(lanes);
      long address = warp.addresses[lane];
      long at = offset(address);
      if (address >>> OFFSET_BITS != number) {
        number = address >>> OFFSET_BITS;
        memory = allocation(address);
        history = memory == null ? null : memory.history();
      }
      boolean simple =
          history != null && memory.hasWord(at) && history.readsAlone((int) at >> 2, Access.by(lane, access), begin);
      warp.words[target + lane] = simple ? memory.word((int) at) : (int) load(warp, lane, address, Integer.BYTES, false);
    }
  }

  @Override
  public void storeWords(Warp warp, int source) {
    long access = Access.of(warp, false, Access.BYTES);
    int begin = warp.block.clock().begin();
    Allocation memory = null;
    AccessHistory history = null;
    long number = -1;
    for (int lanes = warp.active; lanes != 0; lanes &= lanes - 1) {
      int lane = Integer.numberOfTrailingZeros(lanes);
      long address = warp.addresses[lane];
      long at = offset(address);
      if (address >>> OFFSET_BITS != number) {
        number = address >>> OFFSET_BITS;
        memory = allocation(address);
        history = memory == null ? null : memory.history();
      }
      if (history != null && memory.canHold(at, Integer.BYTES)
          && history.writesAlone((int) at >> 2, Access.by(lane, access), begin)) {
        memory.setWord((int) at, warp.words[source + lane]);
      } else {
        store(warp, lane, address, Integer.BYTES, warp.words[source + lane], false);
      }
    }
  }

  @Override
  public void loadLongs(Warp warp, int target) {
    long access = Access.of(warp, false, Access.BYTES);
    int begin = warp.block.clock().begin();
    Allocation memory = null;
    AccessHistory history = null;
    long number = -1;
    for (int lanes = warp.active; lanes != 0; lanes &= lanes - 1) {
      int lane = Integer.numberOfTrailingZeros(lanes);
      long address = warp.addresses[lane];
      long at = offset(address);
      if (address >>> OFFSET_BITS != number) {
        number = address >>> OFFSET_BITS;
        memory = allocation(address);
        history = memory == null ? null : memory.history();
      }
      boolean simple =
          history != null && memory.hasLong(at) && history.readsBothAlone((int) at >> 2, Access.by(lane, access), begin);
      warp.longs[target + lane] = simple ? memory.longWord((int) at) : load(warp, lane, address, Long.BYTES, false);
    }
  }

  @Override
  public void storeLongs(Warp warp, int source) {
    long access = Access.of(warp, false, Access.BYTES);
    int begin = warp.block.clock().begin();
    Allocation memory = null;
    AccessHistory history = null;
    long number = -1;
    for (int lanes = warp.active; lanes != 0; lanes &= lanes - 1) {
      int lane = Integer.numberOfTrailingZeros(lanes);
      long address = warp.addresses[lane];
      long at = offset(address);
      if (address >>> OFFSET_BITS != number) {
        number = address >>> OFFSET_BITS;
        memory = allocation(address);
        history = memory == null ? null : memory.history();
      }
      if (history != null && memory.canHold(at, Long.BYTES)
          && history.writesBothAlone((int) at >> 2, Access.by(lane, access), begin)) {
        memory.setLong((int) at, warp.longs[source + lane]);
      } else {
        store(warp, lane, address, Long.BYTES, warp.longs[source + lane], false);
      }
    }
  }
}
