package io.entrain.engine.learning;

/**
 * Where {@link FloatBoundsKernel} finds the numbers of a matrix of {@link WeightMatrices}.
 *
 * @param columns number of columns, one for each neuron: a multiple of 16
 * @param lane lane that all neurons share; -1 if column i belongs to lane i
 * @param weights index of the first weight, and of the first multiplier
 * @param limits index of the limits of the first input
 * @param changes index at which the changes of the multipliers begin
 */
record BoundedMatrix(int columns, int lane, int weights, int limits, int changes) {
  boolean isShared() {
    return lane >= 0;
  }

  int laneOf(int column) {
    return isShared() ? lane : column;
  }

  /** Index of the weights of an input, and of their multipliers. */
  int weightsOf(int input) {
    return weights + input * columns;
  }

  /** Index of the lowest weight of an input in each lane. The highest ones follow. */
  int limitsOf(int input) {
    return limits + 2 * input * LaneLayout.LANES;
  }
}
