package io.entrain.training.checkpoint;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;

/** A buffer for the row of one neuron. The array is reused if the next row has the same length. */
final class RowBuffer {
  private final Precision precision;
  private RealArray row;

  RowBuffer(Precision precision) {
    this.precision = precision;
    row = RealArray.allocate(precision, 0);
  }

  RealArray of(int length) {
    if (row.length() != length) {
      row = RealArray.allocate(precision, length);
    }
    return row;
  }
}
