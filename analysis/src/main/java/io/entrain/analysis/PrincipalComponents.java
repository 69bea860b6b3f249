package io.entrain.analysis;

import io.entrain.engine.linalg.Vectors;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SequencedMap;
import org.ejml.data.DGrowArray;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.ejml.dense.row.SingularOps_DDRM;
import org.jspecify.annotations.Nullable;

/**
 * The first principal components of the mean responses of a population in one task.
 *
 * @param task from 0
 * @param timesMs the centre of each time bin, after the end of the stimulus
 * @param scores the time course of each component, {@code [component][bin]}, in Hz for an average neuron. Its sign is that of the reference
 * @param shares the fraction of the variance of the population that each component has
 * @param correlations the correlation of each time course with that of the same component of the reference, which is the first population
 */
public record PrincipalComponents(
    int task, String population, int neurons, double[] timesMs, double[][] scores, double[] shares, double[] correlations) {
  private static final int COMPONENTS = 3;
  /** Rows are joined to about this number of time bins, so that the noise of single spikes matters less. */
  private static final int BINS = 20;

  /**
   * Computes the components of several populations. There are none if the trial has too few rows.
   *
   * @param ratesHz the rates of each population, {@code [row][neuron]}; the first one is the reference
   */
  static List<PrincipalComponents> of(int task, SequencedMap<String, double[][]> ratesHz, double rowMs) {
    int rows = ratesHz.firstEntry().getValue().length;
    int rowsPerBin = Math.max(1, rows / BINS);
    double[] timesMs = Vectors.of(rows / rowsPerBin, bin -> (bin + 0.5) * rowsPerBin * rowMs);
    List<PrincipalComponents> all = new ArrayList<>();
    if (timesMs.length > COMPONENTS) {
      ratesHz.forEach((name, rates) -> all.add(of(task, name, timesMs, centred(rates, rowsPerBin), all.isEmpty() ? null : all.getFirst())));
    }
    return all;
  }

  private static PrincipalComponents of(
      int task, String name, double[] timesMs, DMatrixRMaj rates, @Nullable PrincipalComponents reference) {
    DMatrixRMaj products = CommonOps_DDRM.multTransB(rates, rates, null);
    DMatrixRMaj courses = new DMatrixRMaj(1, 1);
    DGrowArray variances = new DGrowArray();
    SingularOps_DDRM.svd(products, new DMatrixRMaj(1, 1), variances, courses);
    double[][] scores = new double[COMPONENTS][];
    double[] shares = new double[COMPONENTS];
    double[] correlations = new double[COMPONENTS];
    for (int k = 0; k < COMPONENTS; k++) {
      double[] course = CommonOps_DDRM.extractRow(courses, k, null).getData();
      double[] other = reference == null ? course : reference.scores[k];
      double correlation = Vectors.dot(course, other) / Math.sqrt(Vectors.dot(other, other));
      double scale = Math.copySign(Math.sqrt(variances.get(k) / rates.getNumCols()), correlation);
      scores[k] = Arrays.stream(course).map(value -> scale * value).toArray();
      shares[k] = variances.get(k) / CommonOps_DDRM.trace(products);
      correlations[k] = Math.abs(correlation);
    }
    return new PrincipalComponents(task, name, rates.getNumCols(), timesMs, scores, shares, correlations);
  }

  /** The rates in bins, without the mean of each neuron. */
  private static DMatrixRMaj centred(double[][] rates, int rowsPerBin) {
    double[][] binned = new double[rates.length / rowsPerBin][rates[0].length];
    double[] means = new double[rates[0].length];
    for (int row = 0; row < binned.length * rowsPerBin; row++) {
      Vectors.addScaled(binned[row / rowsPerBin], rates[row], 1.0 / rowsPerBin);
      Vectors.addScaled(means, rates[row], 1.0 / rowsPerBin / binned.length);
    }
    Arrays.stream(binned).forEach(bin -> Vectors.addScaled(bin, means, -1));
    return new DMatrixRMaj(binned);
  }
}
