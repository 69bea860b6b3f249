// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import io.entrain.engine.linalg.VectorSupport;

/**
 * Arithmetic that keeps weights within bounds, on a matrix of {@link WeightMatrices}. Each weight w has a multiplier m, and the weights of
 * a neuron are those without bounds plus P m. Inputs get new multipliers one after the other:
 *
 * <pre>
 * a = w[j] - P[j,j] m[j];  c = min(max(a, lowest[j]), highest[j]);  m'[j] = (c - a) / P[j,j];  w = w + P[:,j] (m'[j] - m[j])
 * </pre>
 *
 * Inputs without a covariance, such as padding, keep their multiplier. All implementations add the products of an element in ascending
 * order of j, with fused multiply-add, so the bits do not depend on the vector width. No method allocates memory.
 */
public sealed interface FloatBoundsKernel permits FloatScalarBoundsKernel, FloatVectorBoundsKernel {
  /** Number of inputs whose multipliers are found together: those of copied columns. */
  int COLUMNS = FloatPackedKernel.COLUMNS;

  /** What is added to the multiplier of an input that is not there. Adding products with +0 would change weights of -0. */
  float NOTHING = -0f;

  /**
   * Finds new multipliers for the inputs of a block, which follow one another.
   *
   * @param p rows of these inputs in the columns of P that belong to them, as {@link FloatGainSolver#columns} gives them; not modified
   * @param input first input
   * @param count number of inputs, at most {@link #COLUMNS}
   * @param limits lowest and highest weights; not modified
   * @param weights weights before they are limited; not modified
   * @param multipliers modified
   * @param changes changes of the multipliers, one block after another; those of {@code block} are written
   */
  void solve(
      float[] p, BoundedMatrix matrix, int input, int count, float[] limits, float[] weights, float[] multipliers, float[] changes,
      int block);

  /**
   * Adds the products of the changes of a block with columns of P to the weights of {@code count} inputs.
   *
   * @param p rows of these inputs in the columns that belong to the block; not modified
   */
  void add(float[] p, BoundedMatrix matrix, int input, int count, float[] changes, int block, float[] weights);

  /** Returns the fastest implementation that is available. */
  static FloatBoundsKernel create() {
    return VectorSupport.available() ? new FloatVectorBoundsKernel() : new FloatScalarBoundsKernel();
  }
}
