// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.engine.linalg.CacheLine;

/**
 * Arithmetic on 16 covariances P that are rounded in every update. Their lower triangles are stored row by row, 16 lanes for each element.
 * A band is a range of rows in the same order, converted to the precision of the state; it begins at {@link FloatPackedKernel#BEGIN}.
 * Vectors and the order of sums are those of {@link FloatPackedKernel}. No method allocates memory.
 */
sealed interface FloatQuantizedKernel permits FloatScalarQuantizedKernel, FloatVectorQuantizedKernel {
  /** Index at which a whole triangle begins in its array. */
  int FIRST = CacheLine.BYTES_AFTER_HEADER / Short.BYTES;

  /** Index at which a row begins in the array of a whole triangle. For row n, it is the length of the array of n inputs. */
  static int index(int row) {
    return FIRST + PackedTriangle.size(row) * LaneLayout.LANES;
  }

  /**
   * Continues {@code y = P x} with a band. The product is complete when all bands have been passed in ascending order.
   *
   * @param band rows {@code from} to {@code to - 1}; not modified
   * @param x factor, a vector; not modified
   * @param y product, a vector; modified before input {@code from}, and written from there
   */
  void multiply(float[] band, int from, int to, float[] x, float[] y);

  /**
   * {@code y = y / scale}, then {@code c = -scale / (1 + x'y)}.
   *
   * @param x spike traces, a vector; not modified
   * @param y scale times P x, a vector; modified
   * @param factors c of each lane; written
   */
  void findFactors(int n, float[] x, float[] y, float scale, float[] factors);

  /**
   * {@code P = P + c x x'} in a band.
   *
   * @param band rows {@code from} to {@code to - 1}; modified
   * @param x a vector; not modified
   * @param factors c of each lane; not modified
   */
  void addOuterProduct(float[] band, int from, int to, float[] x, float[] factors);

  /**
   * {@code P = P + round(c x x')}, with ties to even. A sum that exceeds the format is set to the nearest limit.
   *
   * @param p whole triangle of n inputs, in integers; modified
   * @param x a vector; not modified
   * @param factors c of each lane; not modified
   * @return how many sums exceeded the format
   */
  int addRoundedOuterProduct(short[] p, int n, float[] x, float[] factors);

  /** Returns the implementation that uses the Vector API if {@code packed} does. */
  static FloatQuantizedKernel matching(FloatPackedKernel packed) {
    return packed instanceof FloatVectorPackedKernel ? new FloatVectorQuantizedKernel() : new FloatScalarQuantizedKernel();
  }
}
