package io.entrain.coupling;

import io.entrain.linalg.Vectors;
import java.util.Arrays;
import java.util.BitSet;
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
    List<List<Inputs>> inputs = weights.stream().map(each -> Arrays.stream(each.incoming()).map(Inputs::of).toList()).toList();
    int[] needed =
        IntStream.concat(Arrays.stream(targets), inputs.stream().flatMap(List::stream).flatMapToInt(row -> Arrays.stream(row.sources)))
            .collect(BitSet::new, BitSet::set, BitSet::or).stream().toArray();
    IntStream.range(0, trials.length).parallel().forEach(trial -> {
      double[][] actual = new double[expected.neurons()][];
      Arrays.stream(needed).forEach(neuron -> actual[neuron] = expected.fluctuation(trials[trial], neuron));
      double[][] predicted = Arrays.stream(targets).mapToObj(target -> new double[actual[target].length]).toArray(double[][]::new);
      for (int part = 0; part < weights.size(); part++) {
        SpikeTrace trace = new SpikeTrace(weights.get(part).tauMs());
        double[][] traces = new double[actual.length][];
        for (int neuron : needed) {
          traces[neuron] = actual[neuron].clone();
          trace.apply(traces[neuron]);
        }
        for (int i = 0; i < targets.length; i++) {
          Inputs row = inputs.get(part).get(i);
          RowSums.add(predicted[i], traces, row.sources, row.factors, 0, row.sources.length);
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

  /** The neurons whose weights onto a target are not 0, and the spikes in a bin that their traces cause. */
  private record Inputs(int[] sources, double[] factors) {
    static Inputs of(double[] weights) {
      int[] sources = IntStream.range(0, weights.length).filter(source -> weights[source] != 0).toArray();
      return new Inputs(sources, Arrays.stream(sources).mapToDouble(source -> weights[source] * SpikeCounts.BIN_MS).toArray());
    }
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
