package io.entrain.engine.learning;

/**
 * Order in which the lower triangle of a symmetric matrix is stored: in four sections, for even and odd rows, and within them for even and
 * odd columns. Each section is stored row by row. A kernel that goes through pairs of rows therefore reads four contiguous streams. The
 * hardware prefetches each of them, and delivers more in the same time than from a single one.
 */
final class PackedTriangle {
  /** Rows in a pair. */
  static final int ROWS = 2;

  private PackedTriangle() {}

  /** Number of elements of a triangle of {@code n} rows. */
  static int size(int n) {
    return Math.multiplyExact(n, n + 1) >> 1;
  }

  /** Number of rows, out of {@code n}, that belong to pairs. */
  static int pairedRows(int n) {
    return n & -ROWS;
  }

  /** Index of element (row, column) in the triangle of {@code n} rows; column must not exceed row. */
  static int index(int n, int row, int column) {
    int evenRows = (n + 1) >> 1;
    return (row & 1) * evenRows * evenRows + size(row >> 1) + (column & 1) * toOddColumn(n, row) + (column >> 1);
  }

  /** Distance from an even column of a row to the next column. From there to the next even one, it is 1 minus this number. */
  static int toOddColumn(int n, int row) {
    return (row & 1) == 0 ? size((n + 1) >> 1) - (row >> 1) : size(n >> 1);
  }
}
