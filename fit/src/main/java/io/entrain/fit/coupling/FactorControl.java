package io.entrain.fit.coupling;

import io.entrain.comparison.FactorAnalysis;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import java.util.Arrays;
import java.util.List;

/**
 * A model of single trials without connections: the neurons follow a few shared factors. The earlier spikes of the others predict a neuron
 * all the same, because they reveal these factors.
 *
 * <p>The factors are found in the training trials, in windows of 200 ms, and estimated from the traces of the other neurons. The best of
 * traces of 20, 60 and 180 ms counts.
 */
final class FactorControl {
  /** The factors are found in the counts of so many bins. */
  private static final int WINDOW_BINS = 20;

  /** It is not known how fast the factors change, so each of these is tried. */
  private static final double[] TIME_CONSTANTS_MS = {20, 60, 180};

  private FactorControl() {}

  /** The weights with which the factors of the fitted trials predict the targets, once for each time constant. */
  static List<SynapticWeights> of(ExpectedCounts expected, int[] targets) {
    int[] trials = expected.fittedTrials();
    double[][] counts = Parallel.map(
        expected.neurons(),
        neuron -> Arrays.stream(trials).mapToObj(trial -> Prediction.windowSums(expected.fluctuation(trial, neuron), WINDOW_BINS))
            .flatMapToDouble(Arrays::stream).toArray())
        .toArray(double[][]::new);
    double[] deviations = Arrays.stream(counts).mapToDouble(row -> Math.sqrt(Vectors.dot(row, row))).toArray();
    double degreesOfFreedom = counts[0].length * (1 - (double) expected.components().size() / trials.length);
    double[][] weights = new double[targets.length][counts.length];
    for (double[] loadings : FactorAnalysis.of(counts).loadings(degreesOfFreedom)) {
      double variance = 1 + Vectors.dot(loadings, loadings);
      double[] readout = Vectors.of(counts.length, i -> loadings[i] == 0 ? 0 : loadings[i] / deviations[i]);
      for (int i = 0; i < targets.length; i++) {
        Vectors.addScaled(weights[i], readout, loadings[targets[i]] / variance);
        weights[i][targets[i]] = 0;
      }
    }
    return Arrays.stream(TIME_CONSTANTS_MS).mapToObj(tauMs -> new SynapticWeights(tauMs, weights)).toList();
  }
}
