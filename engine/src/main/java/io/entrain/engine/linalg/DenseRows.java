package io.entrain.engine.linalg;

import java.util.Arrays;

/**
 * A dense matrix in single precision for the {@link RateNetworkKernel}. It is stored as panels of {@value #PANEL} columns, each row by row.
 * Since the distance of rows is a constant, the compiler moves the checks of indices out of the loops.
 */
public final class DenseRows {
  public static final int PANEL = 64;

  private static final int START = CacheLine.BYTES_AFTER_HEADER / Float.BYTES;

  private final float[] values;
  private final int rows;
  private final int columns;

  public DenseRows(int rows, int columns) {
    this.rows = rows;
    this.columns = columns;
    values = new float[Math.toIntExact(START + (long) rows * Math.ceilDiv(columns, PANEL) * PANEL)];
  }

  /** All numbers, at the places that {@link #at} gives. The array is not copied. */
  public float[] values() {
    return values;
  }

  public int at(int row, int column) {
    return START + (column & -PANEL) * rows + row * PANEL + (column & (PANEL - 1));
  }

  public int columns() {
    return columns;
  }

  public float get(int row, int column) {
    return values[at(row, column)];
  }

  public void set(int row, int column, double value) {
    values[at(row, column)] = (float) value;
  }

  /** Copies {@code count} numbers into a row, from the column {@code first} on, which must begin a panel. */
  public void setRow(int row, int first, float[] source, int from, int count) {
    for (int done = 0; done < count; done += PANEL) {
      System.arraycopy(source, from + done, values, at(row, first + done), Math.min(PANEL, count - done));
    }
  }

  /** Copies a row into an array. */
  public void getRow(int row, float[] target) {
    for (int done = 0; done < columns; done += PANEL) {
      System.arraycopy(values, at(row, done), target, done, Math.min(PANEL, columns - done));
    }
  }

  /** Sets the rows {@code from .. to-1} to 0. */
  public void clear(int from, int to) {
    for (int column = 0; column < columns; column += PANEL) {
      Arrays.fill(values, at(from, column), at(to, column), 0);
    }
  }

  public void clear() {
    Arrays.fill(values, 0);
  }
}
