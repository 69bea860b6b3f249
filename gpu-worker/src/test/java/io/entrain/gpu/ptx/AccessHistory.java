package io.entrain.gpu.ptx;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The last write and the reads of each word of some memory. It finds accesses that may happen in any order although one of them writes. */
final class AccessHistory {
  private final String name;
  private final long[] writes;
  private final long[] reads;

  /** Where several blocks have read a word: when each has. Only if blocks can wait for each other. */
  private final int @Nullable [][] readers;

  /**
   * Nobody has used the memory.
   *
   * @param name what it is, for messages
   */
  AccessHistory(String name, int words) {
    this.name = name;
    writes = new long[words];
    reads = new long[words];
    readers = new int[words][];
  }

  /** Notes a read if this thread alone has used the word. */
  boolean readsAlone(int word, long now, int begin) {
    if (Access.isAlone(writes[word], now, begin) && Access.isAlone(reads[word], now, begin)) {
      reads[word] = now;
      return true;
    }
    return false;
  }

  /** Notes a write if this thread alone has used the word. */
  boolean writesAlone(int word, long now, int begin) {
    if (Access.isAlone(writes[word], now, begin) && Access.isAlone(reads[word], now, begin)) {
      writes[word] = now;
      return true;
    }
    return false;
  }

  /** As {@link #readsAlone}, for a word and the next one. */
  boolean readsBothAlone(int word, long now, int begin) {
    return readsAlone(word, now, begin) && readsAlone(word + 1, now, begin);
  }

  /** As {@link #writesAlone}, for a word and the next one. */
  boolean writesBothAlone(int word, long now, int begin) {
    return writesAlone(word, now, begin) && writesAlone(word + 1, now, begin);
  }

  /** Forgets all accesses to some words. */
  void clear(int from, int to) {
    Arrays.fill(writes, from, to, 0);
    Arrays.fill(reads, from, to, 0);
  }

  /** Notes a read. */
  void read(int word, long now, Warp warp, int lane) {
    BlockClock clock = warp.block.clock();
    if (Access.isRace(writes[word], now, clock)) {
      throw race(lane, word, "reads", writes[word], "wrote");
    }
    long before = reads[word];
    reads[word] = Access.join(before, now, clock);
    if ((reads[word] & Access.SEVERAL_BLOCKS) != 0 && warp.block.isCooperative()) {
      int[] times = readers[word];
      if (times == null || (before & Access.SEVERAL_BLOCKS) == 0) {
        times = new int[warp.block.blocks()];
        times[Access.block(before)] = Access.time(before);
        readers[word] = times;
      }
      times[Access.block(now)] = Access.time(now);
    }
  }

  /** Notes a write. */
  void write(int word, long now, Warp warp, int lane) {
    BlockClock clock = warp.block.clock();
    if (Access.isRace(writes[word], now, clock)) {
      throw race(lane, word, "writes", writes[word], "wrote");
    }
    long before = reads[word];
    int[] times = readers[word];
    if ((before & now & Access.ATOMIC) == 0 && (before & Access.SEVERAL_BLOCKS) != 0 && times != null) {
      for (int block = 0; block < times.length; block++) {
        if (block != clock.block() && !clock.knows(Access.thread(now), block, times[block], -1)) {
          throw race(lane, word, "writes", before, "and others read");
        }
      }
    } else if (Access.isRace(before, now, clock)) {
      throw race(lane, word, "writes", before, "read");
    }
    writes[word] = now;
    reads[word] = 0;
    readers[word] = null;
  }

  private KernelError race(int lane, int word, String verb, long other, String otherVerb) {
    return new KernelError(
        lane,
        "%s offset %d of %s, which thread %d of block %d %s with no barrier between"
            .formatted(verb, 4 * word, name, Access.thread(other), Access.block(other), otherVerb));
  }
}
