package io.entrain.network;

import io.entrain.engine.linalg.RealArray;

/**
 * A table with one column per neuron of a range, for example a stimulus with one row per step. The arrays are not copied.
 *
 * @param neurons the neurons that have a column
 * @param rows values of each row, one per neuron; there may be no rows
 */
public record NeuronTable(NeuronRange neurons, RealArray[] rows) {
  private static final RealArray[] NO_ROWS = {};

  /** Returns a table without rows. */
  public static NeuronTable empty(NeuronRange neurons) {
    return new NeuronTable(neurons, NO_ROWS);
  }

  /** Index of a neuron of the range in each row. */
  public int column(int neuron) {
    return neuron - neurons.from();
  }

  /** The value of a neuron of the range. */
  public double get(int row, int neuron) {
    return rows[row].get(column(neuron));
  }
}
