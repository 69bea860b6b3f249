// Template: the double-precision twin is generated from this file.
package io.entrain.learning;

import io.entrain.linalg.VectorSupport;

/**
 * Arithmetic on the covariances P of a batch, if each lane has its own array with the whole square: row a begins at {@code BEGIN + a *}
 * {@link #width}. Lanes that are not in use are the last ones, and have an empty array. Vectors and pending updates are those of
 * {@link FloatPackedKernel}.
 *
 * <p>All implementations round at the same places in the same order, so the bits do not depend on the vector width. They may keep
 * intermediate results in fields, and allocate no memory. Not thread-safe.
 */
sealed interface FloatRowKernel permits FloatScalarRowKernel, FloatVectorRowKernel {
  /** Number of pending updates of a batch. With more, P is read as a whole less often, but each product takes more into account. */
  int PENDING_STEPS = 16;

  int BEGIN = FloatPackedKernel.BEGIN;

  /** Length of a row of {@code n} inputs. The numbers after the last input are zero. */
  static int width(int n) {
    return Math.ceilDiv(n, LaneLayout.LANES) * LaneLayout.LANES;
  }

  /**
   * Turns {@code y = P last} into {@code y = P x}: {@code d = x - decay last; y = decay y + P d}. The product with d is a sum of the rows
   * for which d is not zero, in ascending order, with fused multiply-add. If {@code decay} is zero, it is a whole product.
   *
   * @param squares P of each lane; not modified
   * @param n inputs
   * @param x a vector; not modified
   * @param last a vector; replaced by x
   * @param y a vector; modified
   */
  void advanceProduct(float[][] squares, int n, float decay, float[] x, float[] last, float[] y);

  /**
   * {@code P = P - sum q q'} over the pending vectors q, oldest first. P stays symmetric, bit for bit.
   *
   * @param squares P of each lane; modified
   * @param n inputs
   * @param pending {@link #PENDING_STEPS} times 16 n numbers one after another, from {@code BEGIN} on; not modified
   * @param steps number of pending vectors; the others are not read
   */
  void applyPending(float[][] squares, int n, float[] pending, int steps);

  /**
   * Copies columns of {@code P - sum q q'} over the pending vectors q, oldest first.
   *
   * @param first first column; see {@link FloatGainSolver#columns} and {@link #applyPending} for the other parameters
   */
  void columns(float[][] squares, int n, float[] pending, int steps, int first, int row, int end, float[] columns);

  /** Returns the fastest implementation that is available. */
  static FloatRowKernel create(int maxInputs) {
    return VectorSupport.available() ? new FloatVectorRowKernel(maxInputs) : new FloatScalarRowKernel(maxInputs);
  }
}
