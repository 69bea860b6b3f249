// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.engine.linalg.VectorSupport;

/**
 * Arithmetic on vectors of inputs of 16 neurons, one neuron per lane, for {@link FloatHistorySolver}. Input b of all lanes is at {@code 16
 * b} from the beginning of a vector. Sums run over inputs in ascending order with fused multiply-add, so all implementations give the same
 * bits.
 */
sealed interface FloatHistoryKernel permits FloatScalarHistoryKernel, FloatVectorHistoryKernel {
  /**
   * Computes three scalar products in each lane: {@code sums = u'x, u'y, u'z}.
   *
   * @param u not modified; begins at {@code at}
   * @param n inputs
   * @param x factor that begins at {@link FloatPackedKernel#BEGIN}, like y and z; not modified
   * @param sums the 16 values of the first product, then those of the second and the third; written
   */
  void multiply(float[] u, int at, int n, float[] x, float[] y, float[] z, float[] sums);

  /** {@code x = x - u factor} in each lane; {@code factor} has the 16 values from index {@code lanes} on. */
  void subtract(float[] u, int at, int n, float[] factor, int lanes, float[] x);

  /** Returns the fastest implementation that is available. */
  static FloatHistoryKernel create() {
    return VectorSupport.available() ? new FloatVectorHistoryKernel() : new FloatScalarHistoryKernel();
  }
}
