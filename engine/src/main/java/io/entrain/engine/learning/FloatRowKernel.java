// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.engine.linalg.VectorSupport;

/**
 * Arithmetic on a {@link FloatRowBatch}. All implementations round at the same places in the same order, so the bits do not depend on the
 * vector width. They may keep intermediate results in fields, and allocate no memory. Not thread-safe.
 */
sealed interface FloatRowKernel permits FloatScalarRowKernel, FloatVectorRowKernel {
  /**
   * Computes the gain, and adds a pending vector. If there is no room for it, the pending ones are applied first.
   *
   * <pre>
   * d = r - decay r_last                      d = r if nothing is pending
   * k = P d + sum (c - q'd) q                 over the pending vectors q, oldest first; c = decay scale for the last one, else 0
   * scale = 1 / sqrt(1 + r'k);  q = scale k
   * </pre>
   *
   * Sums over inputs ascend, use fused multiply-add, and begin with c or 1 where these occur. Terms in which d is zero are left out.
   *
   * @param traces has d of this batch
   * @param r spike traces, a vector of {@link FloatPackedKernel}; not modified
   * @param k such a vector; written
   */
  void update(FloatRowBatch batch, FloatChangedTraces traces, float[] r, float[] k);

  /** {@code P = P - sum q q'} over the pending vectors q, oldest first; none are pending afterwards. P stays symmetric, bit for bit. */
  void applyPending(FloatRowBatch batch);

  /**
   * Copies columns of {@code P - sum q q'} over the pending vectors q, oldest first.
   *
   * @param first first column; see {@link FloatGainSolver#columns} for the other parameters
   */
  void columns(FloatRowBatch batch, int first, int row, int end, float[] columns);

  /** Returns the fastest implementation that is available. */
  static FloatRowKernel create(int maxInputs) {
    return VectorSupport.available() ? new FloatVectorRowKernel(maxInputs) : new FloatScalarRowKernel(maxInputs);
  }
}
