package io.entrain.fit.rates;

import java.util.Arrays;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;

/**
 * A low-rank estimate of smoothed PSTHs, by singular value shrinkage. Neurons share a few time courses, whereas their noise spreads over
 * all. So the responses are expressed in units of their noise, and components that do not stand out from it are removed.
 *
 * <p>The smoothed, centred PSTHs of all conditions are a matrix with m rows and N columns. Its leading singular values s are multiplied by
 * max(0, 1 - c^2 (sqrt(m) + sqrt(N))^2 / s^2), where cross-validation chooses c.
 */
final class LowRankPsth {
  private static final int MAX_RANK = 32;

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
    TruncatedSvd components = TruncatedSvd.of(standardised(psth.smoothedHz(widthMs)), MAX_RANK);
    scores = components.scores();
    loadings = components.loadings();
    powers = components.powers();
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

  /** The estimate in which singular values shrink to 0 at {@code threshold} times the largest one that white noise would have. */
  double[][] ratesHz(double threshold) {
    double edge = threshold * (Math.sqrt(scores.numRows) + Math.sqrt(loadings.numCols));
    DMatrixRMaj shrunk = scores.copy();
    CommonOps_DDRM.multCols(shrunk, Arrays.stream(powers).map(power -> Math.max(0, 1 - edge * edge / power)).toArray());
    double[][] ratesHz = TruncatedSvd.product(shrunk, loadings).get2DData();
    for (int row = 0; row < ratesHz.length; row++) {
      for (int i = 0; i < meansHz.length; i++) {
        ratesHz[row][i] = Math.max(0, meansHz[i] + ratesHz[row][i] * standardErrorHz(row, i));
      }
    }
    return ratesHz;
  }
}
