package io.entrain.training.metrics;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.SmoothingKernel;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;

/**
 * Responses of many neurons as heat maps, with a row for each neuron. All maps have the same order: by the time of the highest target rate
 * in the first task. 0 and 1 are the lowest and the highest target rate of a neuron in all tasks. Without targets, the responses of the
 * network take their place.
 *
 * @param neurons the neuron of each row, from 0
 * @param targets for each task, a map of the target rates: [task][neuron][time]; no task if there are no targets
 * @param model the same for the network, whose rates are smoothed as the recorded ones are
 */
public record PopulationMaps(int[] neurons, double[][][] targets, double[][][] model) {
  private static final double MS_PER_SECOND = 1000;

  /** Computes the maps from the rates in these results. */
  public static PopulationMaps of(TestResults results, PopulationRates rates) {
    SmoothingKernel kernel = results.overview().smoothing();
    double binSeconds = results.timing().learnEveryMs() / MS_PER_SECOND;
    double[][][] model =
        Arrays.stream(rates.modelHz()).map(task -> smoothed(transposed(task), kernel, binSeconds)).toArray(double[][][]::new);
    double[][][] targets = Arrays.stream(rates.targetHz()).map(PopulationMaps::transposed).toArray(double[][][]::new);
    boolean known = Arrays.stream(targets).flatMap(Arrays::stream).flatMapToDouble(Arrays::stream).anyMatch(rate -> !Double.isNaN(rate));
    double[][][] reference = known ? targets : model;
    int[] order = order(reference[0]);
    return new PopulationMaps(
        Vectors.select(rates.neurons(), order), known ? shares(targets, reference, order) : new double[0][][],
        shares(model, reference, order));
  }

  /** Neurons that have a rate, by the time of the highest one. {@code hz}: [neuron][time]. */
  static int[] order(double[][] hz) {
    int[] peaks = Arrays.stream(hz).mapToInt(PopulationMaps::peak).toArray();
    return Indices.sortedBy(Indices.where(hz.length, neuron -> !Double.isNaN(hz[neuron][0])), neuron -> peaks[neuron]);
  }

  private static int peak(double[] series) {
    int peak = 0;
    for (int row = 1; row < series.length; row++) {
      peak = series[row] > series[peak] ? row : peak;
    }
    return peak;
  }

  private static double[][] transposed(float[][] hz) {
    double[][] series = new double[hz[0].length][hz.length];
    for (int row = 0; row < hz.length; row++) {
      for (int neuron = 0; neuron < series.length; neuron++) {
        series[neuron][row] = hz[row][neuron];
      }
    }
    return series;
  }

  private static double[][] smoothed(double[][] hz, SmoothingKernel kernel, double binSeconds) {
    return Arrays.stream(hz).map(series -> kernel.smoothWithin(series, binSeconds)).toArray(double[][]::new);
  }

  private static double[][][] shares(double[][][] hz, double[][][] reference, int[] order) {
    double[][][] shares = new double[hz.length][order.length][];
    for (int i = 0; i < order.length; i++) {
      int neuron = order[i];
      DoubleSummaryStatistics range =
          Arrays.stream(reference).flatMapToDouble(task -> Arrays.stream(task[neuron])).filter(rate -> !Double.isNaN(rate))
              .summaryStatistics();
      for (int task = 0; task < hz.length; task++) {
        shares[task][i] =
            Arrays.stream(hz[task][neuron]).map(rate -> (rate - range.getMin()) / (range.getMax() - range.getMin())).toArray();
      }
    }
    return shares;
  }
}
