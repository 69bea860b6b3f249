package io.entrain.engine.linalg;

import java.util.BitSet;
import java.util.stream.IntStream;

/** Sets of indices. */
public final class BitSets {
  private BitSets() {}

  /** Collects indices into a new set. */
  public static BitSet of(IntStream indices) {
    return indices.collect(BitSet::new, BitSet::set, BitSet::or);
  }
}
