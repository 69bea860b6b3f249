package io.entrain.engine.linalg;

/**
 * The steps of a network of {@value #UNITS} rate units, forwards and backwards, for {@value #TRIALS} trials at once. A row of a matrix is
 * one step of one trial, and the trials of a step are consecutive rows. Each sum is a chain of fused multiply-adds in ascending order, so
 * all implementations give the same bits. Not thread-safe.
 */
public sealed interface RateNetworkKernel permits ScalarRateNetworkKernel, VectorRateNetworkKernel {
  int UNITS = DenseRows.PANEL;
  int TRIALS = 4;

  /** A float from 0 to this number is rounded by adding it, and the last bits of the sum are the result. */
  float ROUNDER = 1 << 23;

  /**
   * The equations of a unit: {@code r <- kept r + (1 - kept) g (g + noise z)}, where {@code g} is the square root of the rate at its
   * current, and {@code z} is normal.
   *
   * @param roots {@code g} at evenly spaced currents, between which it is linear; beyond them it is constant, but keeps its slope
   * @param scale the place in {@code roots} is {@code scale * current + shift}
   * @param normals the numbers {@code z}
   */
  record Units(float[] roots, float scale, float shift, float kept, float noise, float[] normals) {}

  /** {@code sums[sumRow + i] += a[row + i][k] * b[k]} for each trial i, and each k from {@code from} to {@code to - 1}. */
  void addProduct(DenseRows a, int row, int from, int to, DenseRows b, DenseRows sums, int sumRow);

  /**
   * {@code sums[i] += a[k][i] * b[k]} for each row k from {@code from} to {@code to - 1}, and each i from {@code first} to {@code end - 1}.
   * {@code first} is a multiple of {@value #TRIALS}, and {@code end} is rounded up to one.
   */
  void addTransposedProduct(DenseRows a, int first, int end, int from, int to, DenseRows b, DenseRows sums);

  /**
   * Advances the traces, which are the first columns of {@code states}, from the step at {@code row} to the next one.
   *
   * @param normal the place of the first of the normal numbers
   * @param currents a row for each trial; set to 0
   * @param slopes gets the derivatives of the new traces by the currents, at {@code row}
   * @param rateSums a row for each trial, to which the rates are added
   */
  void advance(Units units, int normal, DenseRows currents, DenseRows states, DenseRows slopes, int row, DenseRows rateSums);

  /**
   * The adjoint of {@link #advance}.
   *
   * @param errors the derivatives of the loss by the new traces, a row for each trial; multiplied by {@code kept}
   * @param pressure one row: what the penalty on rates adds to the errors in this step alone
   * @param slopes at {@code row}, they are replaced by the derivatives of the loss by the currents
   */
  void retreat(float kept, DenseRows errors, DenseRows pressure, DenseRows slopes, int row);

  /** Returns the fastest implementation that is available. */
  static RateNetworkKernel create() {
    return VectorSupport.available() ? new VectorRateNetworkKernel() : new ScalarRateNetworkKernel();
  }
}
