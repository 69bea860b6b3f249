package io.entrain.recordings.session.storage;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Converts between arrays whose last index changes fastest (C) and whose first index does (Fortran, MATLAB, Julia). */
public final class AxisOrder {
  private AxisOrder() {}

  /** The number of elements of an array. */
  public static long size(long[] shape) {
    return Arrays.stream(shape).reduce(1, Math::multiplyExact);
  }

  /** Whether at most one axis has another size than 1. */
  public static boolean isVector(long[] shape) {
    return Arrays.stream(shape).filter(extent -> extent != 1).count() <= 1;
  }

  /** The sizes of the axes in reverse order. */
  public static long[] reversed(long[] shape) {
    long[] reversed = new long[shape.length];
    Arrays.setAll(reversed, axis -> shape[shape.length - 1 - axis]);
    return reversed;
  }

  /** Reverses the order of the axes of a list. */
  static <T> List<T> reverse(List<T> elements, long[] shape) {
    double[] order = reverse(IntStream.range(0, elements.size()).asDoubleStream().toArray(), shape);
    return Arrays.stream(order).mapToObj(at -> elements.get((int) at)).toList();
  }

  /**
   * Reverses the order of the axes.
   *
   * @param values array of a shape, last index fastest; not modified
   * @return the values of the reversed shape, last index fastest; the same array if nothing changes
   */
  public static double[] reverse(double[] values, long[] shape) {
    if (isVector(shape)) {
      return values;
    }
    double[] reversed = new double[values.length];
    int[] strides = new int[shape.length];
    int stride = 1;
    for (int axis = 0; axis < shape.length; axis++) {
      strides[axis] = stride;
      stride *= (int) shape[axis];
    }
    int[] index = new int[shape.length];
    int at = 0;
    for (double value : values) {
      reversed[at] = value;
      for (int axis = shape.length - 1; axis >= 0; axis--) {
        at += strides[axis];
        if (++index[axis] < shape[axis]) {
          break;
        }
        at -= strides[axis] * (int) shape[axis];
        index[axis] = 0;
      }
    }
    return reversed;
  }
}
