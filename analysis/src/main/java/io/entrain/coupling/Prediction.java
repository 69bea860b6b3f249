package io.entrain.coupling;

import io.entrain.linalg.Vectors;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How well couplings predict fluctuations of neurons in single trials, from the earlier spikes of the others. Sums over the bins of a
 * trial, {@code [trial][neuron]}.
 *
 * @param squares of the fluctuation
 * @param ofPredicted squares of the prediction
 * @param products of both
 */
record Prediction(double[][] squares, double[][] ofPredicted, double[][] products) {
  /**
   * Predicts some of the trials.
   *
   * @param targets neurons that are predicted
   * @param weights rate per trace, or current per trace if only the correlation matters; one row for each target. All are summed
   */
  static Prediction of(ExpectedCounts expected, int[] trials, int[] targets, List<SynapticWeights> weights) {
    return of(expected, trials, targets, weights, 1);
  }

  /** The same for the sums of {@code together} successive bins. */
  static Prediction of(ExpectedCounts expected, int[] trials, int[] targets, List<SynapticWeights> weights, int together) {
    Prediction sums =
        new Prediction(
            new double[trials.length][targets.length], new double[trials.length][targets.length],
            new double[trials.length][targets.length]);
    List<int[][]> sources =
        weights.stream().map(each -> Arrays.stream(each.incoming()).map(Prediction::sources).toArray(int[][]::new)).toList();
    IntStream.range(0, trials.length).parallel().forEach(trial -> {
      double[][] actual = expected.fluctuation(trials[trial]);
      double[][] predicted = new double[targets.length][actual[0].length];
      for (int part = 0; part < weights.size(); part++) {
        double[][] traces = Arrays.stream(actual).map(double[]::clone).toArray(double[][]::new);
        new SpikeTrace(weights.get(part).tauMs()).apply(traces);
        for (int i = 0; i < targets.length; i++) {
          double[] row = weights.get(part).incoming()[i];
          int[] from = sources.get(part)[i];
          double[] factors = Arrays.stream(from).mapToDouble(source -> row[source] * SpikeCounts.BIN_MS).toArray();
          RowSums.add(predicted[i], traces, from, factors, 0, factors.length);
        }
      }
      for (int i = 0; i < targets.length; i++) {
        if (!expected.observes(trials[trial], targets[i])) {
          continue;
        }
        double[] fluctuation = summed(actual[targets[i]], together);
        double[] prediction = summed(predicted[i], together);
        sums.squares[trial][i] = Vectors.dot(fluctuation, fluctuation);
        sums.ofPredicted[trial][i] = Vectors.dot(prediction, prediction);
        sums.products[trial][i] = Vectors.dot(prediction, fluctuation);
      }
    });
    return sums;
  }

  private static double[] summed(double[] bins, int together) {
    if (together == 1) {
      return bins;
    }
    double[] sums = new double[Math.ceilDiv(bins.length, together)];
    for (int bin = 0; bin < bins.length; bin++) {
      sums[bin / together] += bins[bin];
    }
    return sums;
  }

  private static int[] sources(double[] row) {
    return IntStream.range(0, row.length).filter(source -> row[source] != 0).toArray();
  }

  /** The share of the fluctuations that is predicted; below 0 if the prediction is worse than none. */
  Estimate explained() {
    return shareOfFluctuations(explainedInTrials());
  }

  /** By how much this share is larger than that of another prediction of the same trials. */
  Estimate gainOver(Prediction other) {
    double[] gain = explainedInTrials();
    RowSums.add(gain, other.explainedInTrials(), -1);
    return shareOfFluctuations(gain);
  }

  private double[] explainedInTrials() {
    return IntStream.range(0, squares.length)
        .mapToDouble(trial -> 2 * Arrays.stream(products[trial]).sum() - Arrays.stream(ofPredicted[trial]).sum())
        .toArray();
  }

  private Estimate shareOfFluctuations(double[] parts) {
    int trials = parts.length;
    double[] all = Arrays.stream(squares).mapToDouble(row -> Arrays.stream(row).sum()).toArray();
    double total = Arrays.stream(all).sum();
    double share = Arrays.stream(parts).sum() / total;
    double deviations = IntStream.range(0, trials).mapToDouble(trial -> parts[trial] - share * all[trial]).map(d -> d * d).sum();
    return new Estimate(share, Math.sqrt(deviations * trials / (trials - 1)) / total);
  }

  /** A value with its standard error. */
  record Estimate(double value, double error) {}
}
