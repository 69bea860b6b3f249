package io.entrain.engine.linalg;

import java.util.Arrays;

/** A dense matrix in single precision for the {@link RateNetworkKernel}. Its rows begin at cache lines, and are padded with zeros. */
public final class DenseRows {
  /** The length of a row is a multiple of this number, and so of the length of any vector. */
  static final int PADDING = CacheLine.BYTES / Float.BYTES;

  private static final int START = CacheLine.BYTES_AFTER_HEADER / Float.BYTES;

  private final float[] values;
  private final int stride;

  public DenseRows(int rows, int columns) {
    stride = Math.ceilDiv(columns, PADDING) * PADDING;
    values = new float[Math.toIntExact(START + (long) rows * stride)];
  }

  /** All numbers, at the places that {@link #at} gives. The array is not copied. */
  public float[] values() {
    return values;
  }

  /** The place of the first number of a row. */
  public int at(int row) {
    return START + row * stride;
  }

  /** The length of a row with its padding. */
  public int stride() {
    return stride;
  }

  public float get(int row, int column) {
    return values[at(row) + column];
  }

  public void set(int row, int column, double value) {
    values[at(row) + column] = (float) value;
  }

  /** Sets the rows {@code from .. to-1} to 0. */
  public void clear(int from, int to) {
    Arrays.fill(values, at(from), at(to), 0);
  }

  public void clear() {
    Arrays.fill(values, 0);
  }
}
