package io.entrain.input;

import java.util.Arrays;

/**
 * Targets that are given as currents, one column per recorded cell; NaN for neurons without a column.
 *
 * @param tables one table per task, {@code [row * columns + column]}; not copied
 * @param columnOfNeuron column of each neuron; -1 if it has none
 */
public record RecordedCurrents(double[][] tables, int columns, int[] columnOfNeuron) implements TargetCurrents {
  @Override
  public void draw(int task, int neuron, double[] rows) {
    int column = columnOfNeuron[neuron];
    if (column < 0) {
      Arrays.fill(rows, Double.NaN);
      return;
    }
    for (int row = 0; row < rows.length; row++) {
      rows[row] = tables[task][row * columns + column];
    }
  }
}
