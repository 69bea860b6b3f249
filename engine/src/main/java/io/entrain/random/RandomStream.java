package io.entrain.random;

import java.nio.charset.StandardCharsets;

/**
 * A named stream of random numbers of an experiment. Each number depends only on the seed, the name of the stream and the counter, and
 * never on what was drawn before, so any number can be computed separately.
 */
public final class RandomStream {
  private final long key;

  private RandomStream(long key) {
    this.key = key;
  }

  /** Returns the stream called {@code name} of the experiment with this seed. */
  public static RandomStream of(long seed, String name) {
    long hash = 0xCBF29CE484222325L;
    for (byte letter : name.getBytes(StandardCharsets.UTF_8)) {
      hash = (hash ^ letter) * 0x100000001B3L;
    }
    return new RandomStream(mix(seed ^ mix(hash)));
  }

  /** Returns the random numbers of one neuron in one task, trial or loop. */
  public DrawSequence sequence(int neuron, int trial) {
    return new DrawSequence(this, neuron, trial);
  }

  /**
   * Returns the normal numbers that {@link #sequence} would give one by one, but many times faster. This uses the scalar kernel, because an
   * experiment is drawn only once and compiling the vector kernel would take longer than it saves.
   *
   * @param count number of values, from the first one on
   * @return at least {@code count} numbers; ignore the others
   */
  public double[] normals(int neuron, int trial, int count) {
    int blocks = Math.ceilDiv(count, NormalKernel.NUMBERS);
    double[] normals = new double[blocks * NormalKernel.NUMBERS];
    new ScalarNormalKernel().draw(key, 0, neuron, trial, 0, blocks, normals);
    return normals;
  }

  /** Returns the first normal number of the {@link #sequence} of each of the neurons {@code from .. to-1}. */
  public double[] firstNormals(int from, int to, int trial) {
    int count = to - from;
    int[] words = new int[2 * count + 2];
    for (int i = 0; i < count; i++) {
      block(0, from + i, trial, 0, words, 2 * i); // the next block replaces the two words that are not needed
    }
    double[] pairs = new double[2 * count];
    BoxMuller.transform(words, pairs.length, pairs);
    double[] normals = new double[count];
    for (int i = 0; i < count; i++) {
      normals[i] = pairs[2 * i];
    }
    return normals;
  }

  /** Key of Philox, different for each stream. */
  public long key() {
    return key;
  }

  /** One block of four 32-bit words. */
  void block(int c0, int c1, int c2, int c3, int[] out, int at) {
    Philox.block(key, c0, c1, c2, c3, out, at);
  }

  /** Mixes all bits of a number, so that sums of the results are suitable as digests. */
  public static long mix(long value) {
    long z = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }
}
