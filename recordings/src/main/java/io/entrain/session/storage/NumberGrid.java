package io.entrain.session.storage;

import java.util.Arrays;

/**
 * An element of a list: numbers of one or more dimensions.
 *
 * @param values in C order; not copied
 */
public record NumberGrid(long[] shape, double[] values) {
  /** Whether at most one dimension has more than one element. Nothing is a vector, too. */
  public boolean isVector() {
    return values.length == 0 || Arrays.stream(shape).filter(extent -> extent != 1).count() <= 1;
  }

  public int rows() {
    return (int) shape[0];
  }

  public int columns() {
    return (int) shape[1];
  }

  double at(int row, int column) {
    return values[row * columns() + column];
  }

  public double[] column(int column) {
    double[] numbers = new double[rows()];
    Arrays.setAll(numbers, row -> at(row, column));
    return numbers;
  }

  /** The matrix with rows and columns exchanged. */
  public NumberGrid transposed() {
    return new NumberGrid(AxisOrder.reversed(shape), AxisOrder.reverse(values, shape));
  }
}
