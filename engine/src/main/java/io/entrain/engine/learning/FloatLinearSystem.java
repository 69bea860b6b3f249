// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

/**
 * Small symmetric positive definite systems {@code S y = z}, one in each of 16 lanes, solved by the factorisation {@code S = L D L'}. Sums
 * run in ascending order with fused multiply-add.
 */
final class FloatLinearSystem {
  private static final int LANES = LaneLayout.LANES;

  /** Lower triangles, row by row: S, then L D below the diagonal and D on it; and L. */
  private final float[] matrix;

  private final float[] factor;

  /** Right side z, then the solution y; the 16 values of unknown i begin at {@code 16 i}. */
  private final float[] vector;

  FloatLinearSystem(int unknowns) {
    matrix = new float[PackedTriangle.size(unknowns) * LANES];
    factor = new float[matrix.length];
    vector = new float[unknowns * LANES];
  }

  float[] matrix() {
    return matrix;
  }

  float[] vector() {
    return vector;
  }

  /** Index of element (row, column) in {@link #matrix}; column must not exceed row. */
  static int index(int row, int column) {
    return (PackedTriangle.size(row) + column) * LANES;
  }

  /** Solves the systems of the first {@code unknowns} rows. Destroys the matrix and replaces the right side by the solution. */
  void solve(int unknowns) {
    for (int row = 0; row < unknowns; row++) {
      for (int column = 0; column < row; column++) {
        eliminate(row, column);
        divide(matrix, index(row, column), matrix, index(column, column), factor);
      }
      eliminate(row, row);
      for (int column = 0; column < row; column++) {
        subtract(vector, row * LANES, factor, index(row, column), vector, column * LANES);
      }
    }
    for (int row = unknowns - 1; row >= 0; row--) {
      divide(vector, row * LANES, matrix, index(row, row), vector);
      for (int later = row + 1; later < unknowns; later++) {
        subtract(vector, row * LANES, factor, index(later, row), vector, later * LANES);
      }
    }
  }

  /** Subtracts the contributions of the columns before {@code column} from element (row, column). */
  private void eliminate(int row, int column) {
    for (int earlier = 0; earlier < column; earlier++) {
      subtract(matrix, index(row, column), matrix, index(row, earlier), factor, index(column, earlier));
    }
  }

  private static void subtract(float[] target, int at, float[] a, int atA, float[] b, int atB) {
    for (int lane = 0; lane < LANES; lane++) {
      target[at + lane] = Math.fma(-a[atA + lane], b[atB + lane], target[at + lane]);
    }
  }

  /** Writes the quotients to {@code result}, at the same index as the dividends. */
  private static void divide(float[] dividend, int at, float[] divisor, int atDivisor, float[] result) {
    for (int lane = 0; lane < LANES; lane++) {
      result[at + lane] = dividend[at + lane] / divisor[atDivisor + lane];
    }
  }
}
