package io.entrain.engine.linalg;

import java.util.Arrays;
import java.util.Collections;
import java.util.stream.IntStream;

/**
 * A square matrix of which only some elements are stored, row by row. The others count as 0. The arrays are not copied, and rows and
 * matrices may share their columns.
 *
 * @param columns the sparsity pattern: the columns of the stored elements of each row, in ascending order
 * @param values the stored elements, in the same order
 */
public record SparseMatrix(int[][] columns, double[][] values) {
  /** The value of a stored element. */
  @FunctionalInterface
  public interface Elements {
    /** {@code value}: its value so far. */
    double of(int row, int column, double value);
  }

  /** A view of a square matrix whose elements are all stored. */
  public static SparseMatrix dense(double[][] rows) {
    return new SparseMatrix(densePattern(rows.length), rows);
  }

  /** The sparsity pattern with all elements. Its rows are one array. */
  public static int[][] densePattern(int size) {
    return Collections.nCopies(size, IntStream.range(0, size).toArray()).toArray(int[][]::new);
  }

  /** Stores a 0 for each element of a sparsity pattern. */
  public static SparseMatrix zeros(int[][] columns) {
    return new SparseMatrix(columns, Arrays.stream(columns).map(row -> new double[row.length]).toArray(double[][]::new));
  }

  /** The number of rows, and of columns. */
  public int size() {
    return columns.length;
  }

  /** The number of stored elements. */
  public long stored() {
    return Arrays.stream(columns).mapToLong(row -> row.length).sum();
  }

  /** Whether all elements are stored. */
  public boolean isDense() {
    return stored() == (long) size() * size();
  }

  /** Whether all elements of a row are stored. */
  public boolean isDense(int row) {
    return columns[row].length == size();
  }

  public double get(int row, int column) {
    int index = isDense(row) ? column : Arrays.binarySearch(columns[row], column);
    return index < 0 ? 0 : values[row][index];
  }

  /** A new array with some elements of a row. */
  public double[] get(int row, int[] chosen) {
    double[] elements = new double[chosen.length];
    for (int i = 0; i < chosen.length; i++) {
      elements[i] = get(row, chosen[i]);
    }
    return elements;
  }

  /** All elements of a row. If all are stored, this is the stored array. */
  public double[] row(int row) {
    if (isDense(row)) {
      return values[row];
    }
    double[] elements = new double[size()];
    for (int i = 0; i < columns[row].length; i++) {
      elements[columns[row][i]] = values[row][i];
    }
    return elements;
  }

  /** All rows, as {@link #row} returns them. */
  public double[][] toDense() {
    return IntStream.range(0, size()).mapToObj(this::row).toArray(double[][]::new);
  }

  /** A matrix with the same sparsity pattern and other values. */
  public SparseMatrix map(Elements elements) {
    SparseMatrix mapped = zeros(columns);
    for (int row = 0; row < size(); row++) {
      for (int i = 0; i < columns[row].length; i++) {
        mapped.values[row][i] = elements.of(row, columns[row][i], values[row][i]);
      }
    }
    return mapped;
  }

  /** A matrix that stores the elements of another sparsity pattern. */
  public SparseMatrix select(int[][] pattern) {
    return new SparseMatrix(pattern, IntStream.range(0, size()).mapToObj(row -> get(row, pattern[row])).toArray(double[][]::new));
  }

  /** A copy of the stored elements on and above the diagonal. */
  public SparseMatrix upperTriangle() {
    SparseMatrix upper = new SparseMatrix(new int[size()][], new double[size()][]);
    for (int row = 0; row < size(); row++) {
      int found = Arrays.binarySearch(columns[row], row);
      int first = found < 0 ? -found - 1 : found;
      upper.columns[row] = Arrays.copyOfRange(columns[row], first, columns[row].length);
      upper.values[row] = Arrays.copyOfRange(values[row], first, values[row].length);
    }
    return upper;
  }

  /** The sum of each column, added in the order of the rows. */
  public double[] columnSums() {
    double[] sums = new double[size()];
    for (int row = 0; row < size(); row++) {
      for (int i = 0; i < columns[row].length; i++) {
        sums[columns[row][i]] += values[row][i];
      }
    }
    return sums;
  }

  /** Replaces some rows by a diagonal block. {@code indices}: the rows and columns that it takes here, in ascending order. */
  public void setBlock(int[] indices, SparseMatrix block) {
    for (int row = 0; row < indices.length; row++) {
      boolean shared = row > 0 && Arrays.equals(block.columns[row], block.columns[row - 1]);
      columns[indices[row]] = shared ? columns[indices[row - 1]] : Arrays.stream(block.columns[row]).map(i -> indices[i]).toArray();
      values[indices[row]] = block.values[row];
    }
  }
}
