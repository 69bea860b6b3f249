package io.entrain.random;

import io.entrain.engine.linalg.DoubleLanes;
import jdk.incubator.vector.DoubleVector;
import jdk.incubator.vector.VectorShuffle;
import jdk.incubator.vector.VectorSpecies;

/** {@link NormalKernel} with the Vector API, one block per lane. Short passes process one chunk of blocks at a time. */
final class VectorNormalKernel implements NormalKernel {
  private static final VectorSpecies<Double> SPECIES = DoubleLanes.SPECIES;
  private static final VectorShuffle<Double> ZIP_LOW = VectorShuffle.makeZip(SPECIES, 0);
  private static final VectorShuffle<Double> ZIP_HIGH = VectorShuffle.makeZip(SPECIES, 1);
  private static final int LANES = SPECIES.length();

  /**
   * The passes over a chunk, in order. They are all called from one call site, so that the compiler does not inline them: in one method
   * they would exceed its limit for inlining, and vectors that are passed to a method are allocated as objects.
   */
  private static final Pass[] PASSES = {
    VectorPhilox::words, VectorBoxMuller::radii, VectorBoxMuller::angles, VectorBoxMuller::points, VectorNormalKernel::interleave
  };

  /** Number of passes that compute; the last one arranges the numbers. */
  private static final int COMPUTING = PASSES.length - 1;

  private final NormalChunk chunk = new NormalChunk();

  /** Numbers of the last blocks if these do not fill a vector. */
  private final double[] last = new double[NUMBERS * NormalChunk.CAPACITY];

  @FunctionalInterface
  private interface Pass {
    void run(NormalChunk chunk);
  }

  @Override
  public void draw(long key, int c0, int c1, int c2, int c3, int blocks, double[] out) {
    chunk.across = false;
    for (int block = 0; block < blocks; block += NormalChunk.CAPACITY) {
      chunk.begin(key, c0 + block, c1, c2, c3);
      int count = useBlocks(blocks - block);
      boolean full = chunk.blocks == count;
      chunk.out = full ? out : last;
      chunk.at = full ? NUMBERS * block : 0;
      run(PASSES.length);
      if (!full) {
        System.arraycopy(last, 0, out, NUMBERS * block, NUMBERS * count);
      }
    }
  }

  @Override
  public void drawAcross(long key, int c0, int c1, int c2, int c3, int blocks, double[] out) {
    chunk.across = true;
    for (int block = 0; block < blocks; block += NormalChunk.CAPACITY) {
      chunk.begin(key, c0, c1 + block, c2, c3);
      int count = useBlocks(blocks - block);
      run(COMPUTING);
      double[] numbers = chunk.numbers;
      System.arraycopy(numbers, 0, out, block, count);
      System.arraycopy(numbers, 2 * chunk.blocks, out, blocks + block, count);
      System.arraycopy(numbers, chunk.blocks, out, 2 * blocks + block, count);
      System.arraycopy(numbers, 3 * chunk.blocks, out, 3 * blocks + block, count);
    }
  }

  /** Uses up to {@code left} blocks of the chunk, and pads them to whole vectors. Returns their number without padding. */
  private int useBlocks(int left) {
    int count = Math.min(NormalChunk.CAPACITY, left);
    chunk.useBlocks(count);
    return count;
  }

  private void run(int passes) {
    for (int pass = 0; pass < passes; pass++) {
      PASSES[pass].run(chunk);
    }
  }

  /** Copies the numbers of a chunk to the output in the order of neurons: the four numbers of a block are next to each other. */
  private static void interleave(NormalChunk chunk) {
    double[] numbers = chunk.numbers;
    double[] out = chunk.out;
    int blocks = chunk.blocks;
    int to = chunk.at;
    for (int b = 0; b < blocks; b += LANES) {
      DoubleVector n0 = DoubleVector.fromArray(SPECIES, numbers, b);
      DoubleVector n2 = DoubleVector.fromArray(SPECIES, numbers, b + blocks);
      DoubleVector n1 = DoubleVector.fromArray(SPECIES, numbers, b + 2 * blocks);
      DoubleVector n3 = DoubleVector.fromArray(SPECIES, numbers, b + 3 * blocks);
      zip(n0.rearrange(ZIP_LOW, n2), n1.rearrange(ZIP_LOW, n3), out, to);
      zip(n0.rearrange(ZIP_HIGH, n2), n1.rearrange(ZIP_HIGH, n3), out, to + 2 * LANES);
      to += NUMBERS * LANES;
    }
  }

  private static void zip(DoubleVector even, DoubleVector odd, double[] out, int at) {
    even.rearrange(ZIP_LOW, odd).intoArray(out, at);
    even.rearrange(ZIP_HIGH, odd).intoArray(out, at + LANES);
  }
}
