// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.engine.linalg.VectorSupport;

/**
 * Arithmetic on the plastic weights in a matrix of {@link WeightMatrices}: either 16 neurons, one per lane, or neurons that share
 * a lane. Vectors have the layout of {@link FloatPackedKernel}. Each neuron has its own sum over inputs, in ascending order, so its result
 * is the same in both kinds of matrix. No method allocates memory.
 */
public sealed interface FloatWeightKernel permits FloatScalarWeightKernel, FloatVectorWeightKernel {
  /**
   * {@code error += w'r} for neurons with one lane each.
   *
   * @param weights plastic weights; not modified
   * @param at index at which the matrix begins in {@code weights}
   * @param n inputs
   * @param r spike traces of the inputs, a vector; not modified
   * @param error one value per lane; modified
   */
  void addOutput(float[] weights, int at, int n, float[] r, float[] error);

  /**
   * {@code error += w'r} for neurons that share a lane.
   *
   * @param weights plastic weights; not modified
   * @param at index at which the matrix begins in {@code weights}
   * @param n inputs
   * @param columns columns of the matrix, a multiple of 16
   * @param r spike traces of the inputs, a vector; not modified
   * @param error one value per column; modified
   */
  void addOutput(float[] weights, int at, int n, int columns, float[] r, int lane, float[] error);

  /** {@code w -= error k} for neurons with one lane each. {@code k}, a vector, and {@code error} are not modified. */
  void correct(float[] weights, int at, int n, float[] k, float[] error);

  /** {@code w -= error k} for neurons that share a lane. {@code k}, a vector, and {@code error} are not modified. */
  void correct(float[] weights, int at, int n, int columns, float[] k, int lane, float[] error);

  /** Adds {@code n} weights of a row of a matrix, from index {@code at}, to the charges from index {@code to}. */
  void addRow(float[] weights, int at, int n, float[] charge, int to);

  /** Adds 16 weights from index {@code at[i]} to the charges from index {@code to[i]}, for each i from {@code first} to {@code end - 1}. */
  void addSegments(float[] weights, int[] at, int first, int end, float[] charge, int[] to);

  /** Adds the rows of {@code n} weights that begin at the four indices {@code at}, in this order. {@code n} is a multiple of 16. */
  void addFourRows(float[] weights, int[] at, int n, float[] charge, int to);

  /** Returns the fastest implementation that is available. */
  static FloatWeightKernel create() {
    return VectorSupport.available() ? new FloatVectorWeightKernel() : new FloatScalarWeightKernel();
  }
}
