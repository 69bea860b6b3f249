package io.entrain.engine.simulation;

import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;
import org.jspecify.annotations.Nullable;

/** The external stimulus of a range of neurons in one trial, with one row for each step after stim_on. Used by one thread. */
public interface StimulusRows {
  /**
   * Returns the values of a row, in the precision of the state. Valid until the next call. Rows must be asked for in ascending order.
   *
   * @param row number of the row, from 0
   */
  RealArray row(int row);

  /** Index of the first neuron of the range in each row. */
  int column();

  /** Whether each row is an object that always has the same values, so that a copy of it can be used again in other trials. */
  default boolean isStored() {
    return false;
  }

  /**
   * What rows that are not stored were drawn from: stimuli with equal sources have equal rows, so that copies of them can be used again in
   * other trials. Null if other trials may have other rows.
   */
  default @Nullable Object source() {
    return null;
  }

  /** The stimulus of a range of neurons from a table, which must contain them. */
  static StimulusRows of(NeuronTable table, NeuronRange range) {
    return new StimulusRows() {
      @Override
      public RealArray row(int row) {
        return table.rows()[row];
      }

      @Override
      public int column() {
        return table.column(range.from());
      }

      @Override
      public boolean isStored() {
        return true;
      }
    };
  }
}
