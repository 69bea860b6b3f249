package io.entrain.recordings.session.storage;

import io.entrain.engine.linalg.Vectors;

/**
 * An element of a list: numbers of one or more dimensions.
 *
 * @param values in C order; not copied
 */
public record NumberGrid(long[] shape, double[] values) {
  /** Whether at most one dimension has more than one element. Nothing is a vector, too. */
  public boolean isVector() {
    return values.length == 0 || AxisOrder.isVector(shape);
  }

  public int rows() {
    return (int) shape[0];
  }

  public int columns() {
    return (int) shape[1];
  }

  public double[] column(int column) {
    return Vectors.of(rows(), row -> values[row * columns() + column]);
  }

  /** The matrix with rows and columns exchanged. */
  public NumberGrid transposed() {
    return new NumberGrid(AxisOrder.reversed(shape), AxisOrder.reverse(values, shape));
  }
}
