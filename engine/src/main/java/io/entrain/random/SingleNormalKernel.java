package io.entrain.random;

import io.entrain.engine.linalg.VectorSupport;

/**
 * Standard normal numbers in single precision from successive blocks of a counter. Four blocks give the numbers of a batch of 16 neurons:
 * words 0 and 1 of block b of a batch give the numbers {@code 2b} and {@code 2b+8}, words 2 and 3 the numbers {@code 2b+1} and
 * {@code 2b+9}. All implementations give the same bits. Not thread-safe; create one per thread.
 *
 * <p>The words come from Philox with 7 instead of 10 rounds. This is the smallest number of rounds that passes all tests of BigCrush
 * (Salmon, Moraes, Dror and Shaw 2011, table 2).
 */
sealed interface SingleNormalKernel permits ScalarSingleNormalKernel, VectorSingleNormalKernel {
  /** Number of neurons in a batch. */
  int BATCH = 16;
  int BLOCKS_PER_BATCH = 4;
  int ROUNDS = 7;

  /**
   * Computes the batches whose blocks have the counter words {@code c0 .. c0 + 4 batches - 1} (with wrap-around), {@code c1}, {@code c2}
   * and {@code c3}.
   *
   * @param out written from 0 to {@code 16 batches - 1}
   */
  void draw(long key, int c0, int c1, int c2, int c3, int batches, float[] out);

  /** Returns the fastest implementation that is available. */
  static SingleNormalKernel create() {
    return VectorSupport.available() ? new VectorSingleNormalKernel() : new ScalarSingleNormalKernel();
  }
}
