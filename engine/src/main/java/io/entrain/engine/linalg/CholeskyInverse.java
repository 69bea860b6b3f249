package io.entrain.engine.linalg;

import io.entrain.engine.parallel.Parallel;
import java.util.Arrays;
import java.util.List;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;

/**
 * Inverts a symmetric positive definite matrix through its Cholesky factor. Each element is rounded as in EJML's {@code invertSPD}, on
 * which the bits of stored networks depend. But the inner loops run along rows, where they use vector instructions, and the substitutions
 * work on blocks of columns that stay in the cache.
 */
public final class CholeskyInverse {
  /** Smaller matrices are left to EJML, which has other formulas for the smallest ones. */
  private static final int MIN_SIZE = 32;
  private static final int BLOCK_COLUMNS = 192;

  private CholeskyInverse() {}

  /**
   * Replaces the lower triangle of a matrix by that of its inverse. The rest is overwritten, too.
   *
   * @return false if the matrix is not positive definite
   */
  public static boolean invert(double[][] matrix) {
    int n = matrix.length;
    if (n < MIN_SIZE) {
      return n == 0 || invertSmall(matrix);
    }
    if (!factorise(matrix)) {
      return false;
    }
    List<double[][]> blocks = Parallel.map(Math.ceilDiv(n, BLOCK_COLUMNS), block -> solve(matrix, block * BLOCK_COLUMNS));
    for (int block = 0; block < blocks.size(); block++) {
      for (int row = block * BLOCK_COLUMNS; row < n; row++) {
        double[] piece = blocks.get(block)[row];
        System.arraycopy(piece, 0, matrix[row], block * BLOCK_COLUMNS, piece.length);
      }
    }
    return true;
  }

  /** The whole inverse of a matrix that a ridge penalty has made positive definite. The matrix is overwritten. */
  public static double[][] ofPenalised(double[][] matrix) {
    if (!invert(matrix)) {
      throw new IllegalStateException("a ridge penalty makes a matrix positive definite");
    }
    return SparseMatrix.dense(matrix).map((row, column, _) -> matrix[Math.max(row, column)][Math.min(row, column)]).values();
  }

  private static boolean invertSmall(double[][] matrix) {
    int n = matrix.length;
    DMatrixRMaj inverse = new DMatrixRMaj(n, n);
    boolean definite = CommonOps_DDRM.invertSPD(new DMatrixRMaj(matrix), inverse);
    Arrays.setAll(matrix, row -> Arrays.copyOfRange(inverse.data, row * n, (row + 1) * n));
    return definite;
  }

  /** Replaces the lower triangle by the Cholesky factor L, and the upper one by its transpose. */
  private static boolean factorise(double[][] matrix) {
    for (int i = 0; i < matrix.length; i++) {
      double[] row = matrix[i];
      subtractRows(row, i, matrix, row, 0, i, 1);
      if (row[i] <= 0) {
        return false;
      }
      row[i] = Math.sqrt(row[i]);
      double reciprocal = 1 / row[i];
      for (int j = i + 1; j < row.length; j++) {
        row[j] *= reciprocal;
        matrix[j][i] = row[j];
      }
    }
    return true;
  }

  /** Solves L L' X = I for a block of columns, from the row of its first column downwards. */
  private static double[][] solve(double[][] factor, int first) {
    int n = factor.length;
    int width = Math.min(BLOCK_COLUMNS, n - first);
    double[][] block = new double[n][];
    for (int i = first; i < n; i++) {
      block[i] = new double[width];
      if (i - first < width) {
        block[i][i - first] = 1;
      }
      subtractRows(block[i], 0, block, factor[i], i - 1, i - first, -1);
      divide(block[i], factor[i][i]);
    }
    for (int i = n - 1; i >= first; i--) {
      subtractRows(block[i], 0, block, factor[i], i + 1, n - 1 - i, 1);
      divide(block[i], factor[i][i]);
    }
    return block;
  }

  private static void divide(double[] row, double divisor) {
    for (int j = 0; j < row.length; j++) {
      row[j] /= divisor;
    }
  }

  /** Subtracts {@code factors[k] rows[k]} from {@code sum[from ..]}, for k = first, first + step and so on. */
  private static void subtractRows(double[] sum, int from, double[][] rows, double[] factors, int first, int count, int step) {
    int done = 0;
    for (; done + 4 <= count; done += 4) {
      subtractFourRows(sum, from, rows, factors, first + done * step, step);
    }
    for (; done < count; done++) {
      double[] row = rows[first + done * step];
      double factor = factors[first + done * step];
      for (int j = from; j < sum.length; j++) {
        sum[j] -= factor * row[j];
      }
    }
  }

  private static void subtractFourRows(double[] sum, int from, double[][] rows, double[] factors, int first, int step) {
    double[] r0 = rows[first];
    double[] r1 = rows[first + step];
    double[] r2 = rows[first + 2 * step];
    double[] r3 = rows[first + 3 * step];
    double f0 = factors[first];
    double f1 = factors[first + step];
    double f2 = factors[first + 2 * step];
    double f3 = factors[first + 3 * step];
    for (int j = from; j < sum.length; j++) {
      sum[j] = sum[j] - f0 * r0[j] - f1 * r1[j] - f2 * r2[j] - f3 * r3[j];
    }
  }
}
