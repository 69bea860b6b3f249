package io.entrain.random;

import java.util.stream.IntStream;

/** A sequence of random numbers of different distributions, all from one counter. Not thread-safe; create one where it is needed. */
public final class DrawSequence {
  private static final double TWO_TO_MINUS_53 = 0x1p-53;
  private static final int WORDS = 4;

  private final RandomStream stream;
  private final int neuron;
  private final int trial;
  private final int[] words = new int[WORDS];
  private final double[] normals = new double[2];
  private final int[] pair = new int[2];
  private int block;
  private int next = WORDS;
  private boolean spare;

  DrawSequence(RandomStream stream, int neuron, int trial) {
    this.stream = stream;
    this.neuron = neuron;
    this.trial = trial;
  }

  /** Uniform over all 32-bit integers. */
  public int nextInt() {
    if (next == WORDS) {
      stream.block(block++, neuron, trial, 0, words, 0);
      next = 0;
    }
    return words[next++];
  }

  /** Uniform over {@code 0 .. bound-1}, without bias (Lemire 2019). */
  public int nextIndex(int bound) {
    long product = (nextInt() & 0xFFFFFFFFL) * bound;
    if ((product & 0xFFFFFFFFL) < bound) {
      long threshold = (1L << 32) % bound;
      while ((product & 0xFFFFFFFFL) < threshold) {
        product = (nextInt() & 0xFFFFFFFFL) * bound;
      }
    }
    return (int) (product >>> 32);
  }

  /** The numbers {@code 0 .. count-1} in random order (Fisher-Yates shuffle). */
  public int[] nextPermutation(int count) {
    int[] order = IntStream.range(0, count).toArray();
    for (int i = count - 1; i > 0; i--) {
      int other = nextIndex(i + 1);
      int number = order[i];
      order[i] = order[other];
      order[other] = number;
    }
    return order;
  }

  /** Uniform over [0, 1), 53 bits. */
  public double nextUniform() {
    long high = nextInt() & 0xFFFFFFFFL;
    long low = nextInt() & 0xFFFFFFFFL;
    return ((high << 21) | (low >>> 11)) * TWO_TO_MINUS_53;
  }

  /** Standard normal. */
  public double nextNormal() {
    if (spare) {
      spare = false;
      return normals[1];
    }
    pair[0] = nextInt();
    pair[1] = nextInt();
    BoxMuller.transform(pair, 2, normals);
    spare = true;
    return normals[0];
  }
}
