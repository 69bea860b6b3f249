package io.entrain.engine.linalg;

/**
 * Multiplies a sparse matrix by a tile: {@value #COLUMNS} columns of a dense matrix, stored row by row, which stay in the first-level
 * cache. All implementations add in the same order, so they give the same bits.
 */
public sealed interface SparseProductKernel permits ScalarSparseProductKernel, VectorSparseProductKernel {
  int COLUMNS = 32;

  /**
   * {@code sums += sparse * tile}. The sparse matrix is in the format of compressed sparse rows.
   *
   * @param rows those of its rows that are multiplied
   * @param offsets the entries of row i are those from {@code offsets[i]} to {@code offsets[i + 1]}
   * @param indices the column of each entry, which is a row of the tile
   * @param sums a tile with a row for each of {@code rows}; modified
   */
  void add(int[] rows, int[] offsets, int[] indices, double[] values, double[] tile, double[] sums);

  /** Returns the fastest implementation that is available. */
  static SparseProductKernel create() {
    return VectorSupport.available() ? new VectorSparseProductKernel() : new ScalarSparseProductKernel();
  }
}
