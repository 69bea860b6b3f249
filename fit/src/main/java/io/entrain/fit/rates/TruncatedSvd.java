package io.entrain.fit.rates;

import io.entrain.engine.linalg.Vectors;
import io.entrain.random.RandomStream;
import org.ejml.data.DGrowArray;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.ejml.dense.row.SingularOps_DDRM;

/**
 * The leading singular components of a matrix, which is about the product of the scores and the loadings. They come from a randomised
 * subspace iteration, so the time is proportional to the size of the matrix.
 *
 * @param loadings its rows are orthonormal, or 0
 */
public record TruncatedSvd(DMatrixRMaj scores, DMatrixRMaj loadings) {
  private static final int ITERATIONS = 3;
  /** Components below this fraction of the largest power are rounding errors. */
  private static final double MIN_POWER = 1e-12;

  public static TruncatedSvd of(DMatrixRMaj matrix, int maxRank) {
    int rank = Math.min(maxRank, Math.min(matrix.numRows, matrix.numCols));
    DMatrixRMaj courses = DMatrixRMaj.wrap(rank, matrix.numRows, RandomStream.of(0, "low-rank").normals(0, 0, rank * matrix.numRows));
    DMatrixRMaj transposed = CommonOps_DDRM.transpose(matrix, null);
    for (int iteration = 1; iteration < ITERATIONS; iteration++) {
      courses = principalAxes(product(product(courses, matrix), transposed));
    }
    DMatrixRMaj loadings = principalAxes(product(courses, matrix));
    return new TruncatedSvd(CommonOps_DDRM.transpose(product(loadings, transposed), null), loadings);
  }

  /** The squares of the singular values. */
  public double[] powers() {
    return CommonOps_DDRM.sumCols(CommonOps_DDRM.elementMult(scores, scores, null), null).getData();
  }

  /** The product by whole rows, which the compiler vectorises. Factors of 0 cost nothing. */
  static DMatrixRMaj product(DMatrixRMaj left, DMatrixRMaj right) {
    double[][] sums = new double[left.numRows][right.numCols];
    double[] values = new double[right.numCols];
    for (int k = 0; k < right.numRows; k++) {
      System.arraycopy(right.data, k * values.length, values, 0, values.length);
      for (int row = 0; row < sums.length; row++) {
        if (left.get(row, k) != 0) {
          Vectors.addScaled(sums[row], values, left.get(row, k));
        }
      }
    }
    return new DMatrixRMaj(sums);
  }

  /** The right singular vectors of a matrix with few rows, as rows. */
  private static DMatrixRMaj principalAxes(DMatrixRMaj matrix) {
    DMatrixRMaj rotation = new DMatrixRMaj(1, 1);
    DGrowArray squares = new DGrowArray();
    SingularOps_DDRM.svd(CommonOps_DDRM.multTransB(matrix, matrix, null), new DMatrixRMaj(1, 1), squares, rotation);
    double[] factors = Vectors.of(matrix.numRows, k -> squares.get(k) > MIN_POWER * squares.get(0) ? 1 / Math.sqrt(squares.get(k)) : 0);
    CommonOps_DDRM.multRows(factors, rotation);
    return product(rotation, matrix);
  }
}
