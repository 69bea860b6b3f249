package io.entrain.network;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;

/**
 * A table with one column per neuron of a range, for example a stimulus with one row per step. The arrays are not copied.
 *
 * @param neurons the neurons that have a column
 * @param rows values of each row, one per neuron; there may be no rows
 */
public record NeuronTable(NeuronRange neurons, RealArray[] rows) {
  private static final RealArray[] NO_ROWS = {};

  /** The value of a table. */
  @FunctionalInterface
  public interface Formula {
    double at(int row, int neuron);
  }

  /** Computes a table of the neurons from 0 on, and rounds its values to a precision. */
  public static NeuronTable of(Precision precision, int rows, int neurons, Formula formula) {
    RealArray[] values = new RealArray[rows];
    Arrays.setAll(values, row -> RealArray.copyOf(precision, Vectors.of(neurons, neuron -> formula.at(row, neuron)), neurons));
    return new NeuronTable(new NeuronRange(0, neurons), values);
  }

  /** Returns a table without rows. */
  public static NeuronTable empty(NeuronRange neurons) {
    return new NeuronTable(neurons, NO_ROWS);
  }

  /** Computes a table of the same shape and precision. Its neurons must begin with 0. */
  public NeuronTable withValues(Formula formula) {
    return rows.length == 0 ? this : of(rows[0].precision(), rows.length, neurons.size(), formula);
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
