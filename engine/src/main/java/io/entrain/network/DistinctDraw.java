package io.entrain.network;

import io.entrain.random.DrawSequence;
import java.util.BitSet;

/** Draws distinct indices uniformly. */
final class DistinctDraw {
  /**
   * Largest number of indices that are kept sorted while they are drawn. For few indices out of many, this is faster than searching a bit
   * set.
   */
  private static final int MAX_SORTED = 256;

  /** Smallest ratio of bound to count for which this is done. */
  private static final int MIN_RATIO = 64;

  private DistinctDraw() {}

  /** Returns {@code count} distinct indices of {@code 0 .. bound-1}, ascending. */
  static int[] draw(DrawSequence random, int count, int bound) {
    if (count > bound) {
      throw new IllegalArgumentException("cannot draw " + count + " distinct indices out of " + bound);
    }
    return count <= MAX_SORTED && count <= bound / MIN_RATIO ? drawSorted(random, count, bound) : drawMarked(random, count, bound);
  }

  private static int[] drawSorted(DrawSequence random, int count, int bound) {
    int[] drawn = new int[count];
    int size = 0;
    while (size < count) {
      int index = random.nextIndex(bound);
      int at = countBelow(drawn, size, index);
      if (at == size || drawn[at] != index) {
        System.arraycopy(drawn, at, drawn, at + 1, size++ - at);
        drawn[at] = index;
      }
    }
    return drawn;
  }

  /** A binary search without branches, which a processor cannot predict for random indices. No number may be negative. */
  private static int countBelow(int[] ascending, int size, int index) {
    int below = 0;
    for (int places = size + 1; places > 1; places -= places >> 1) {
      int half = places >> 1;
      below += half & ((ascending[below + half - 1] - index) >> 31);
    }
    return below;
  }

  private static int[] drawMarked(DrawSequence random, int count, int bound) {
    boolean sparse = count <= bound / 2;
    BitSet marked = new BitSet(bound);
    for (int left = sparse ? count : bound - count; left > 0;) {
      int index = random.nextIndex(bound);
      if (!marked.get(index)) {
        marked.set(index);
        left--;
      }
    }
    if (!sparse) {
      marked.flip(0, bound);
    }
    return marked.stream().toArray();
  }
}
