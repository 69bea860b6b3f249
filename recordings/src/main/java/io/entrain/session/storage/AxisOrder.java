package io.entrain.session.storage;

import java.util.Arrays;

/** Converts between arrays whose last index changes fastest (C) and whose first index does (Fortran, MATLAB, Julia). */
public final class AxisOrder {
  private AxisOrder() {}

  /** The sizes of the axes in reverse order. */
  public static long[] reversed(long[] shape) {
    long[] reversed = new long[shape.length];
    Arrays.setAll(reversed, axis -> shape[shape.length - 1 - axis]);
    return reversed;
  }

  /**
   * Reverses the order of the axes.
   *
   * @param values array of a shape, last index fastest; not modified
   * @return the values of the reversed shape, last index fastest; the same array if nothing changes
   */
  public static double[] reverse(double[] values, long[] shape) {
    int longAxes = 0;
    for (long extent : shape) {
      longAxes += extent == 1 ? 0 : 1;
    }
    if (longAxes <= 1) {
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
