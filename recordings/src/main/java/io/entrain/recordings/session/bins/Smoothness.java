package io.entrain.recordings.session.bins;

import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Whether the values of a table change smoothly along an axis, apart from what all rows or all columns have in common: units that are
 * sorted by their mean rate do not make their axis one of time. Units that are sorted by the time of their peak do.
 */
public final class Smoothness {
  /** In a shorter table, values could change little by chance. */
  private static final int LEAST_LENGTH = 8;

  /** Largest part of a table that is looked at, in rows and columns. */
  private static final int MAX_LENGTH = 400;

  /** If neighbours differ by less than this share of what any two values differ by, the values change smoothly. */
  private static final double SMOOTH = 0.1;

  private Smoothness() {}

  /** Whether neighbours in each row are alike, but neighbouring rows are not. */
  public static boolean isOnlyAlongRows(double[] values, int rows, int columns) {
    return isSmooth(values, rows, columns, false) && !isSmooth(values, rows, columns, true);
  }

  /**
   * Whether the values of a table change smoothly along an axis, apart from what all rows or all columns have in common: units that are
   * sorted by their mean rate do not make their axis one of time.
   *
   * @param first whether along the first axis, from row to row
   */
  public static boolean isSmooth(double[] values, int rows, int columns, boolean first) {
    int height = Math.min(rows, MAX_LENGTH);
    int width = Math.min(columns, MAX_LENGTH);
    if ((first ? height : width) < LEAST_LENGTH) {
      return false;
    }
    double[][] centred = centred(values, columns, height, width);
    double steps = 0;
    double squares = 0;
    for (int i = 0; i < height; i++) {
      for (int j = 0; j < width; j++) {
        squares += centred[i][j] * centred[i][j];
        if (first ? i > 0 : j > 0) {
          double step = centred[i][j] - (first ? centred[i - 1][j] : centred[i][j - 1]);
          steps += step * step;
        }
      }
    }
    double share = (first ? height - 1.0 : width - 1.0) / (first ? height : width);
    return steps < SMOOTH * 2 * squares * share;
  }

  /** A part of a table without the means of its rows and columns; missing values become 0. */
  private static double[][] centred(double[] values, int columns, int height, int width) {
    double[][] part = IntStream.range(0, height)
        .mapToObj(
            row -> Arrays.stream(values, row * columns, row * columns + width).map(value -> Double.isNaN(value) ? 0 : value).toArray())
        .toArray(double[][]::new);
    double[] ofRows = Arrays.stream(part).mapToDouble(row -> Arrays.stream(row).average().orElse(0)).toArray();
    double[] ofColumns =
        Vectors.of(width, column -> Arrays.stream(part).mapToDouble(row -> row[column]).average().orElse(0));
    double mean = Arrays.stream(ofRows).average().orElse(0);
    for (int row = 0; row < height; row++) {
      for (int column = 0; column < width; column++) {
        part[row][column] += mean - ofRows[row] - ofColumns[column];
      }
    }
    return part;
  }
}
