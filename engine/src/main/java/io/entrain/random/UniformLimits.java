package io.entrain.random;

import java.util.Arrays;

/** A limit for the uniform number of each neuron, for {@link UniformField#drawBelow}. */
public final class UniformLimits {
  private final double[] limits;

  /** Largest upper word, of 32 bits, of a number below the limit: of the even neurons, then of the odd ones. Other elements are -1. */
  private final long[] upperWords;

  /** All neurons have the limit 0. */
  public UniformLimits(int neurons) {
    limits = new double[neurons];
    upperWords = new long[2 * NormalChunk.padded((neurons + 1) / 2)];
    Arrays.fill(upperWords, -1);
  }

  /** Sets the limit of a neuron; 0: its number is never below it. */
  public void set(int neuron, double limit) {
    if (limits[neuron] == limit) { // as most are from one row of rates to the next
      return;
    }
    limits[neuron] = limit;
    upperWords[neuron / 2 + neuron % 2 * odd()] = limit > 0 ? (long) (Math.min(limit, 1) * 0x1p32) : -1;
  }

  int neurons() {
    return limits.length;
  }

  double of(int neuron) {
    return limits[neuron];
  }

  long[] upperWords() {
    return upperWords;
  }

  /** Index in {@link #upperWords} of the first odd neuron. */
  int odd() {
    return upperWords.length / 2;
  }
}
