package io.entrain.fit.rates;

import io.entrain.linalg.Vectors;
import io.entrain.random.RandomStream;
import java.util.Arrays;
import org.ejml.data.DGrowArray;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.ejml.dense.row.SingularOps_DDRM;

/**
 * A low-rank estimate of smoothed PSTHs, by singular value shrinkage. Neurons share a few time courses, whereas their noise spreads over
 * all. So the responses are expressed in units of their noise, and components that do not stand out from it are removed.
 *
 * <p>The leading components come from a randomised subspace iteration, so the time is proportional to the size of the table.
 */
final class LowRankPsth {
  private static final int MAX_RANK = 32;
  private static final int ITERATIONS = 3;

  /** Components below this fraction of the largest power are rounding errors. */
  private static final double MIN_POWER = 1e-12;

  private final Psth psth;
  private final double[] meansHz;
  private final double[] noiseHz;

  /** The responses in units of their noise are about the product of these. The rows of the loadings are orthonormal, or 0. */
  private final DMatrixRMaj scores;
  private final DMatrixRMaj loadings;
  private final double[] powers;

  /** {@code noiseHz}: the standard deviation of the rate of each neuron in one row of one trial. */
  LowRankPsth(Psth psth, double[] noiseHz, double widthMs) {
    this.psth = psth;
    this.noiseHz = noiseHz;
    meansHz = psth.meanRatesHz();
    DMatrixRMaj responses = standardised(psth.smoothedHz(widthMs));
    int rank = Math.min(MAX_RANK, Math.min(responses.numRows, responses.numCols));
    DMatrixRMaj courses =
        DMatrixRMaj.wrap(rank, responses.numRows, RandomStream.of(0, "low-rank").normals(0, 0, rank * responses.numRows));
    DMatrixRMaj transposed = CommonOps_DDRM.transpose(responses, null);
    for (int iteration = 1; iteration < ITERATIONS; iteration++) {
      courses = principalAxes(product(product(courses, responses), transposed));
    }
    loadings = principalAxes(product(courses, responses));
    scores = CommonOps_DDRM.transpose(product(loadings, transposed), null);
    powers = CommonOps_DDRM.sumCols(CommonOps_DDRM.elementMult(scores, scores, null), null).getData();
  }

  private DMatrixRMaj standardised(double[][] ratesHz) {
    for (int row = 0; row < ratesHz.length; row++) {
      for (int i = 0; i < meansHz.length; i++) {
        ratesHz[row][i] = noiseHz[i] > 0 ? (ratesHz[row][i] - meansHz[i]) / standardErrorHz(row, i) : 0;
      }
    }
    return new DMatrixRMaj(ratesHz);
  }

  private double standardErrorHz(int row, int neuron) {
    return noiseHz[neuron] / Math.sqrt(Math.max(1, psth.trials()[row][neuron]));
  }

  /** The product by whole rows, which the compiler vectorises. Factors of 0 cost nothing. */
  private static DMatrixRMaj product(DMatrixRMaj left, DMatrixRMaj right) {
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
    double[] factors = new double[matrix.numRows];
    Arrays.setAll(factors, k -> squares.get(k) > MIN_POWER * squares.get(0) ? 1 / Math.sqrt(squares.get(k)) : 0);
    CommonOps_DDRM.multRows(factors, rotation);
    return product(rotation, matrix);
  }

  /** The estimate in which singular values shrink to 0 at {@code threshold} times the largest one that white noise would have. */
  double[][] ratesHz(double threshold) {
    double edge = threshold * (Math.sqrt(scores.numRows) + Math.sqrt(loadings.numCols));
    DMatrixRMaj shrunk = scores.copy();
    CommonOps_DDRM.multCols(shrunk, Arrays.stream(powers).map(power -> Math.max(0, 1 - edge * edge / power)).toArray());
    double[][] ratesHz = product(shrunk, loadings).get2DData();
    for (int row = 0; row < ratesHz.length; row++) {
      for (int i = 0; i < meansHz.length; i++) {
        ratesHz[row][i] = Math.max(0, meansHz[i] + ratesHz[row][i] * standardErrorHz(row, i));
      }
    }
    return ratesHz;
  }
}
