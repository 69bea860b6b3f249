package io.entrain.random;

import io.entrain.engine.linalg.DoubleLanes;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.LongVector;
import jdk.incubator.vector.Vector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/** {@link Philox} for successive blocks with the Vector API: one block per lane, each word in the lower half of 64 bits. */
final class VectorPhilox {
  private static final VectorSpecies<Long> SPECIES = DoubleLanes.SPECIES.withLanes(long.class);
  private static final VectorSpecies<Float> FLOATS = SPECIES.withLanes(float.class);
  private static final LongVector IOTA = LongVector.zero(SPECIES).addIndex(1);
  private static final long LOW = 0xFFFFFFFFL;

  private VectorPhilox() {}

  /** Writes the words of the blocks with the counters {@code c0 + b, c1, c2, c3}, or {@code c0, c1 + b, c2, c3}. */
  static void words(NormalChunk chunk) {
    for (int b = 0; b < chunk.blocks; b += SPECIES.length()) {
      rounds(chunk, b);
    }
  }

  private static void rounds(NormalChunk chunk, int b) {
    LongVector block = IOTA.add(b);
    long first = chunk.across ? 0 : -1;
    LongVector w0 = block.and(first).add(chunk.c0);
    LongVector w1 = block.and(~first).add(chunk.c1);
    LongVector w2 = LongVector.broadcast(SPECIES, chunk.c2);
    LongVector w3 = LongVector.broadcast(SPECIES, chunk.c3);
    long k0 = chunk.key;
    long k1 = chunk.key >>> 32;
    for (int round = 0; round < Philox.ROUNDS; round++) {
      LongVector product0 = multiply(w0, Philox.MULTIPLIER_0);
      LongVector product1 = multiply(w2, Philox.MULTIPLIER_1);
      w0 = high(product1).lanewise(VectorOperators.XOR, w1).lanewise(VectorOperators.XOR, k0);
      w2 = high(product0).lanewise(VectorOperators.XOR, w3).lanewise(VectorOperators.XOR, k1);
      w1 = product1;
      w3 = product0;
      k0 += Philox.WEYL_0;
      k1 += Philox.WEYL_1;
    }
    long[] words = chunk.words;
    int blocks = chunk.blocks;
    w0.intoArray(words, b);
    w2.intoArray(words, b + blocks);
    w1.intoArray(words, b + 2 * blocks);
    w3.intoArray(words, b + 3 * blocks);
  }

  /**
   * Finds the neurons whose number may be below their limit, judging by its upper 24 bits. Each block of a chunk that {@link #words} has
   * filled has two neurons.
   *
   * @param first first block of the chunk
   * @param found takes the neurons in ascending order, from index {@code count} on
   * @return the new count
   */
  static int below(NormalChunk chunk, UniformLimits limits, int first, int[] found, int count) {
    float[] rates = limits.roundedRates();
    float scale = limits.scale();
    int next = count;
    for (int b = 0; b < chunk.blocks; b += SPECIES.length()) {
      int neuron = 2 * (first + b);
      LongVector even = LongVector.fromArray(SPECIES, chunk.words, b).and(LOW);
      LongVector odd = LongVector.fromArray(SPECIES, chunk.words, b + chunk.blocks).lanewise(VectorOperators.LSHL, 32);
      Vector<Float> upperBits = even.or(odd).reinterpretAsInts().lanewise(VectorOperators.LSHR, 8).convert(VectorOperators.I2F, 0);
      long lanes = FloatVector.fromArray(FLOATS, rates, neuron).mul(scale).compare(VectorOperators.GE, upperBits).toLong();
      for (; lanes != 0; lanes &= lanes - 1) {
        found[next++] = neuron + Long.numberOfTrailingZeros(lanes);
      }
    }
    return next;
  }

  /** 64-bit product of two 32-bit words. Both are masked, so that the compiler uses a 32-bit multiplication. */
  private static LongVector multiply(LongVector word, long multiplier) {
    return word.and(LOW).mul(LongVector.broadcast(SPECIES, multiplier).and(LOW));
  }

  /** Upper half of each product. */
  static LongVector high(LongVector product) {
    return product.lanewise(VectorOperators.LSHR, 32);
  }
}
