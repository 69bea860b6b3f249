package io.entrain.fit.pulses;

import io.entrain.fit.rates.TruncatedSvd;
import io.entrain.linalg.Vectors;
import java.util.Arrays;
import java.util.List;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;

/**
 * The time courses that the recorded neurons of an area share: the principal components of the square roots of their rates. They are
 * partly whitened, so that weak components get hidden neurons, too.
 */
final class LatentFactors {
  private static final int MAX_FACTORS = 12;
  /** Added before the square root, so that changes between very low rates do not count. */
  private static final double OFFSET_HZ = 1;

  private LatentFactors() {}

  /**
   * Returns the factors, {@code [task * rows + row][factor]}. Only the tasks without a stimulation determine the components.
   *
   * @param ratesHz those of each task, {@code [row * neurons + neuron]}
   * @param units the neurons of the area
   */
  static double[][] of(List<float[]> ratesHz, int undisturbedTasks, int rows, int[] units) {
    int neurons = ratesHz.getFirst().length / rows;
    int samples = undisturbedTasks * rows;
    double[][] roots = new double[ratesHz.size() * rows][];
    Arrays.setAll(
        roots,
        i -> Arrays.stream(units).mapToDouble(unit -> Math.sqrt(ratesHz.get(i / rows)[i % rows * neurons + unit] + OFFSET_HZ)).toArray());
    double[] means = new double[units.length];
    Arrays.stream(roots, 0, samples).forEach(row -> Vectors.addScaled(means, row, 1.0 / samples));
    Arrays.stream(roots).forEach(row -> Vectors.addScaled(row, means, -1));
    TruncatedSvd components = TruncatedSvd.of(new DMatrixRMaj(Arrays.copyOf(roots, samples)), MAX_FACTORS);
    DMatrixRMaj factors = CommonOps_DDRM.multTransB(new DMatrixRMaj(roots), components.loadings(), null);
    CommonOps_DDRM
        .multCols(factors, Arrays.stream(components.powers()).map(power -> power > 0 ? 1 / Math.sqrt(Math.sqrt(power)) : 0).toArray());
    return factors.get2DData();
  }
}
