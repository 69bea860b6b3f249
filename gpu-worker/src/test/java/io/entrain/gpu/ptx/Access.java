package io.entrain.gpu.ptx;

/**
 * One access to a word of memory as a number: when (see {@link BlockClock}), block, thread, how often the lanes of its warp have
 * synchronised, which bytes, and whether it was atomic. A number can also stand for several reads.
 */
final class Access {
  static final int ATOMIC = 16;
  static final int BYTES = 15;

  /** Several blocks have read at the same time. */
  static final int SEVERAL_BLOCKS = 32;

  private static final int SEVERAL_WARPS = 64;
  private static final int SEVERAL_LANES = 128;
  private static final int SYNCHRONISATION_SHIFT = 8;
  private static final int SYNCHRONISATIONS = 63 << SYNCHRONISATION_SHIFT;
  private static final int LANE_SHIFT = 14;
  private static final int LANE = 31 << LANE_SHIFT;
  private static final int WARP_SHIFT = 19;
  private static final int WARP = 31 << WARP_SHIFT;
  private static final int BLOCK_SHIFT = 24;
  private static final long BLOCK = 4095L << BLOCK_SHIFT;
  private static final int TIME_SHIFT = 36;

  private Access() {}

  /** An access by the first lane of a warp; {@link #by} gives those of the others. */
  static long of(Warp warp, boolean atomic, int bytes) {
    BlockClock clock = warp.block.clock();
    return (long) clock.time() << TIME_SHIFT
        | (long) clock.block() << BLOCK_SHIFT
        | (long) warp.number << WARP_SHIFT
        | warp.synchronisations << SYNCHRONISATION_SHIFT & SYNCHRONISATIONS
        | (atomic ? ATOMIC : 0)
        | bytes;
  }

  static long by(int lane, long access) {
    return access | (long) lane << LANE_SHIFT;
  }

  static int time(long access) {
    return (int) (access >>> TIME_SHIFT);
  }

  /** The lowest 12 bits of the number of the block. */
  static int block(long access) {
    return (int) ((access & BLOCK) >>> BLOCK_SHIFT);
  }

  /** The thread, counted in its block. */
  static int thread(long access) {
    return (int) access >>> LANE_SHIFT & 1023;
  }

  /** Whether only this thread has used the word since the time {@code begin}. */
  static boolean isAlone(long before, long now, int begin) {
    return time(before) < begin
        || ((before ^ now) & (BLOCK | WARP | LANE) | before & (SEVERAL_BLOCKS | SEVERAL_WARPS | SEVERAL_LANES)) == 0;
  }

  /** Whether two accesses, one of which writes, may happen in any order although they use the same bytes. */
  static boolean isRace(long before, long now, BlockClock clock) {
    if (before == 0 || (before & now & BYTES) == 0 || (before & now & ATOMIC) != 0) {
      return false;
    }
    return (before & SEVERAL_BLOCKS) != 0 && time(before) >= clock.begin() || isUnordered(before, now, clock);
  }

  private static boolean isUnordered(long before, long now, BlockClock clock) {
    long change = before ^ now;
    if ((change & BLOCK) != 0) {
      return !clock.knows(thread(now), block(before), time(before), thread(before));
    }
    if (time(change) != 0) {
      return false;
    }
    return (change & WARP | before & SEVERAL_WARPS) != 0
        || (change & SYNCHRONISATIONS) == 0 && (change & LANE | before & SEVERAL_LANES) != 0;
  }

  /** Joins reads to one number, which stands for all that a later write could meet. */
  static long join(long before, long now, BlockClock clock) {
    // One number cannot say which thread has read which bytes of a word: the last read stands for both.
    if (before == 0 || time(before) < clock.begin() || (before & now & BYTES) == 0) {
      return now;
    }
    long joined = now & (before | ~ATOMIC) | before & BYTES;
    if (((before ^ now) & BLOCK | before & SEVERAL_BLOCKS) != 0) {
      return (before & SEVERAL_BLOCKS) != 0 || isUnordered(before, now, clock) ? joined | SEVERAL_BLOCKS : now;
    }
    if (time(before ^ now) != 0) {
      return now;
    }
    if (((before ^ now) & WARP | before & SEVERAL_WARPS) != 0) {
      return joined | SEVERAL_WARPS;
    }
    return isUnordered(before, now, clock) ? joined | SEVERAL_LANES : joined;
  }
}
