package io.entrain.recordings;

import java.util.List;

/**
 * Recorded activity that was read and checked.
 *
 * @param rows rows per task, one for each weight update in a trial
 * @param columns number of recorded cells
 * @param tables one table per task, {@code [row * columns + column]}: currents as recorded, or rates in Hz
 * @param columnOfNeuron target column of each neuron; -1 if it is not trained
 */
public record RecordedTables(int rows, int columns, double[][] tables, int[] columnOfNeuron, List<String> notes) {
  public RecordedTables {
    notes = List.copyOf(notes);
  }

  public int tasks() {
    return tables.length;
  }

  public double value(int task, int row, int column) {
    return tables[task][row * columns + column];
  }
}
