package io.entrain.engine.linalg;

/** {@link SparseProductKernel} in plain Java. */
final class ScalarSparseProductKernel implements SparseProductKernel {
  @Override
  public void add(int[] rows, int[] offsets, int[] indices, double[] values, double[] tile, double[] sums) {
    for (int row = 0; row < rows.length; row++) {
      for (int at = row * COLUMNS, column = 0; column < COLUMNS; at += 4, column += 4) {
        double a = sums[at];
        double b = sums[at + 1];
        double c = sums[at + 2];
        double d = sums[at + 3];
        for (int entry = offsets[rows[row]]; entry < offsets[rows[row] + 1]; entry++) {
          int from = indices[entry] * COLUMNS + column;
          double value = values[entry];
          a += tile[from] * value;
          b += tile[from + 1] * value;
          c += tile[from + 2] * value;
          d += tile[from + 3] * value;
        }
        sums[at] = a;
        sums[at + 1] = b;
        sums[at + 2] = c;
        sums[at + 3] = d;
      }
    }
  }
}
