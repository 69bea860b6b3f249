// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.engine.linalg.CacheLine;
import io.entrain.engine.linalg.VectorSupport;
import io.entrain.network.NeuronRange;

/**
 * Arithmetic on 16 covariances P, one per lane. P is a packed lower triangle: element (a, b) of all lanes begins at
 * {@link #index}. Vectors of n inputs hold input b of all lanes at {@code BEGIN + 16 b}. The last rank-1 updates of P are pending: products
 * take them into account, and they are applied to P together. So P is read in every update but written in few.
 *
 * <p>All implementations sum over inputs in ascending order, lane by lane, with fused multiply-add. The bits therefore depend neither on
 * the vector width nor on the number of rows that are computed at a time, and inputs of zero change nothing. No method allocates memory.
 */
public sealed interface FloatPackedKernel permits FloatScalarPackedKernel, FloatVectorPackedKernel {
  /**
   * Number of pending updates of a batch; unused ones are zero. With a larger number, P is written less often, but every product has to
   * take more updates into account.
   */
  int PENDING_STEPS = 4;

  /** Number of columns of P that are copied together. */
  int COLUMNS = 8;

  /** Length of a row of copied columns. */
  int WIDTH = COLUMNS * LaneLayout.LANES;

  /** Index at which a triangle, or a vector of inputs, begins in its array. */
  int BEGIN = CacheLine.BYTES_AFTER_HEADER / Float.BYTES;

  /** Length of the array of a triangle of {@code n} inputs. */
  static int length(int n) {
    return Math.addExact(BEGIN, Math.multiplyExact(PackedTriangle.size(n), LaneLayout.LANES));
  }

  /** Length of the array of a vector of {@code n} inputs. It has room for whole tiles of 16 inputs. */
  static int vectorLength(int n) {
    return Math.addExact(BEGIN, Math.multiplyExact(NeuronRange.padded(n), LaneLayout.LANES));
  }

  /** Index at which element (row, column) of all lanes begins in the array; column must not exceed row. */
  static int index(int n, int row, int column) {
    return BEGIN + PackedTriangle.index(n, row, column) * LaneLayout.LANES;
  }

  /**
   * {@code y = P x}.
   *
   * @param p packed triangle of n inputs; not modified
   * @param shift added to each {@link #index} of the triangle; a multiple of 16
   * @param n inputs
   * @param x factor, a vector; not modified
   * @param y product, a vector; written
   */
  void multiply(float[] p, int shift, int n, float[] x, float[] y);

  /**
   * {@code y = y - sum q (q'x)} over the pending vectors q, oldest first.
   *
   * @param pending vectors of 16 n numbers, one after another; not modified
   * @param at index of the first pending vector
   * @param steps number of pending vectors
   */
  void subtractPending(int n, float[] pending, int at, int steps, float[] x, float[] y);

  /**
   * {@code P = P - sum q q'} over all pending vectors q, oldest first, then {@code y = P x}, in one pass over P.
   *
   * @param p packed triangle of n inputs; modified
   * @param shift added to each {@link #index} of the triangle; a multiple of 16
   * @param n inputs
   * @param pending {@link #PENDING_STEPS} times 16 n numbers one after another; not modified
   * @param at index of the first pending vector
   * @param x factor, a vector; not modified
   * @param y product, a vector; written
   */
  void applyPendingAndMultiply(float[] p, int shift, int n, float[] pending, int at, float[] x, float[] y);

  /**
   * Computes the next pending vector: {@code q = y / sqrt(1 + x'y)}.
   *
   * @param n inputs
   * @param x spike traces, a vector; not modified
   * @param y P x, a vector; not modified
   * @param pending written from {@code at}
   * @param at index at which q begins
   * @param scales the factor of y in each lane; written
   */
  void defer(int n, float[] x, float[] y, float[] pending, int at, float[] scales);

  /**
   * Copies columns of {@code P - sum q q'} over all pending vectors q, oldest first.
   *
   * @param p packed triangle of n inputs; not modified
   * @param shift added to each {@link #index} of the triangle; a multiple of 16
   * @param pending {@link #PENDING_STEPS} times 16 n numbers one after another; not modified
   * @param at index of the first pending vector
   * @param first first column; see {@link FloatGainSolver#columns} for the other parameters
   */
  void columns(float[] p, int shift, int n, float[] pending, int at, int first, int row, int end, float[] columns);

  /** Returns the fastest implementation that is available. */
  static FloatPackedKernel create() {
    return VectorSupport.available() ? new FloatVectorPackedKernel() : new FloatScalarPackedKernel();
  }
}
