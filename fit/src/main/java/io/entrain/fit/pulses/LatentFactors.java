package io.entrain.fit.pulses;

import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.data.RateTable;
import io.entrain.fit.rates.TruncatedSvd;
import java.util.Arrays;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;

/**
 * The time courses that the recorded neurons of an area share: the principal components of the square roots of their rates. They are
 * partly whitened, so that weak components get hidden neurons, too.
 */
final class LatentFactors {
  /** Added before the square root, so that changes between very low rates do not count. */
  private static final double OFFSET_HZ = 1;

  /** A component with less power is a rounding error, such as the mean leaves of constant rates. */
  private static final double MIN_POWER = 1e-18;

  private LatentFactors() {}

  static double root(double rateHz) {
    return Math.sqrt(rateHz + OFFSET_HZ);
  }

  /**
   * Returns the factors, {@code [condition][bin][factor]}: the projections on the components, divided by the square roots of their singular
   * values. Only the conditions without a stimulation determine the components.
   */
  static double[][][] of(RateTable area, int controlConditions, int maxFactors) {
    int bins = area.bins();
    double[][] roots = area.toMatrix();
    for (double[] sample : roots) {
      Arrays.setAll(sample, unit -> root(sample[unit]));
    }
    double[][] controlRoots = Arrays.copyOf(roots, controlConditions * bins);
    double[] means = Vectors.meanRow(controlRoots);
    for (double[] sample : roots) {
      Vectors.addScaled(sample, means, -1);
    }
    TruncatedSvd components = TruncatedSvd.of(new DMatrixRMaj(controlRoots), maxFactors);
    double[] powers = components.powers();
    double[] whitening = Vectors.of(powers.length, factor -> powers[factor] > MIN_POWER ? 1 / Math.sqrt(Math.sqrt(powers[factor])) : 0);
    DMatrixRMaj projections = CommonOps_DDRM.multTransB(new DMatrixRMaj(roots), components.loadings(), null);
    CommonOps_DDRM.multCols(projections, whitening);
    double[][] samples = projections.get2DData();
    double[][][] factors = new double[area.conditions()][][];
    Arrays.setAll(factors, condition -> Arrays.copyOfRange(samples, condition * bins, (condition + 1) * bins));
    return factors;
  }
}
