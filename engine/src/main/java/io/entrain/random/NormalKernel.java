package io.entrain.random;

import io.entrain.engine.linalg.VectorSupport;

/**
 * Standard normal numbers from successive blocks of a counter: words 0 and 1 of a block give two numbers, words 2 and 3 the next two. Each
 * block is computed independently of the vector width and of other blocks, and all implementations give the same bits. Not thread-safe;
 * create one per thread.
 */
sealed interface NormalKernel permits ScalarNormalKernel, VectorNormalKernel {
  /** Number of normal numbers per block. */
  int NUMBERS = 4;

  /**
   * Computes the blocks with the counter words {@code c0 .. c0+blocks-1} (with wrap-around), {@code c1}, {@code c2} and {@code c3}.
   *
   * @param out four numbers per block; written from 0 to {@code 4 blocks - 1}
   */
  void draw(long key, int c0, int c1, int c2, int c3, int blocks, double[] out);

  /**
   * Computes the blocks with the counter words {@code c0}, {@code c1 .. c1+blocks-1} (with wrap-around), {@code c2} and {@code c3}.
   *
   * @param out number j of block b is at index {@code j blocks + b}; written from 0 to {@code 4 blocks - 1}
   */
  void drawAcross(long key, int c0, int c1, int c2, int c3, int blocks, double[] out);

  /** Returns the fastest implementation that is available. */
  static NormalKernel create() {
    return VectorSupport.available() ? new VectorNormalKernel() : new ScalarNormalKernel();
  }
}
