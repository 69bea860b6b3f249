package io.entrain.coupling;

import io.entrain.linalg.Vectors;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
   * @param together number of successive bins whose sum is predicted
   */
  static Prediction of(ExpectedCounts expected, int[] trials, int[] targets, List<SynapticWeights> weights, int together) {
    return ofEach(expected, trials, targets, List.of(weights), together).getFirst();
  }

  /** The same for several alternative weights. The fluctuations and their traces, which take most of the time, are computed once. */
  static List<Prediction> ofEach(
      ExpectedCounts expected, int[] trials, int[] targets, List<List<SynapticWeights>> alternatives, int together) {
    List<Prediction> predictions = alternatives.stream().map(_ -> empty(trials.length, targets.length)).toList();
    List<List<Inputs>> inputs = alternatives.stream().map(weights -> weights.stream().map(Inputs::of).toList()).toList();
    IntStream sources = inputs.stream().flatMap(List::stream).flatMap(each -> Arrays.stream(each.sources)).flatMapToInt(Arrays::stream);
    int[] needed = IntStream.concat(Arrays.stream(targets), sources).collect(BitSet::new, BitSet::set, BitSet::or).stream().toArray();
    IntStream.range(0, trials.length).parallel().forEach(trial -> {
      double[][] actual = new double[expected.neurons()][];
      Arrays.stream(needed).forEach(neuron -> actual[neuron] = expected.fluctuation(trials[trial], neuron));
      Map<Double, double[][]> traces = new HashMap<>();
      for (int i = 0; i < targets.length; i++) {
        if (!expected.observes(trials[trial], targets[i])) {
          continue;
        }
        double[] fluctuation = summed(actual[targets[i]], together);
        for (int alternative = 0; alternative < inputs.size(); alternative++) {
          double[] predicted = new double[actual[targets[i]].length];
          for (Inputs part : inputs.get(alternative)) {
            double[][] ofSources = traces.computeIfAbsent(part.tauMs, tauMs -> traces(actual, needed, tauMs));
            RowSums.add(predicted, ofSources, part.sources[i], part.factors[i], 0, part.sources[i].length);
          }
          predictions.get(alternative).set(trial, i, fluctuation, summed(predicted, together));
        }
      }
    });
    return predictions;
  }

  private static Prediction empty(int trials, int targets) {
    return new Prediction(new double[trials][targets], new double[trials][targets], new double[trials][targets]);
  }

  private void set(int trial, int target, double[] fluctuation, double[] prediction) {
    squares[trial][target] = Vectors.dot(fluctuation, fluctuation);
    ofPredicted[trial][target] = Vectors.dot(prediction, prediction);
    products[trial][target] = Vectors.dot(prediction, fluctuation);
  }

  private static double[][] traces(double[][] fluctuations, int[] neurons, double tauMs) {
    SpikeTrace trace = new SpikeTrace(tauMs);
    double[][] traces = new double[fluctuations.length][];
    for (int neuron : neurons) {
      traces[neuron] = fluctuations[neuron].clone();
      trace.apply(traces[neuron]);
    }
    return traces;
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

  /** For each target, the neurons whose weights onto it are not 0, and the spikes in a bin that their traces cause. */
  private record Inputs(double tauMs, int[][] sources, double[][] factors) {
    static Inputs of(SynapticWeights weights) {
      double[][] rows = weights.incoming();
      Inputs inputs = new Inputs(weights.tauMs(), new int[rows.length][], new double[rows.length][]);
      for (int target = 0; target < rows.length; target++) {
        double[] row = rows[target];
        inputs.sources[target] = IntStream.range(0, row.length).filter(source -> row[source] != 0).toArray();
        inputs.factors[target] = Arrays.stream(inputs.sources[target]).mapToDouble(source -> row[source] * SpikeCounts.BIN_MS).toArray();
      }
      return inputs;
    }
  }

  /** The share of the fluctuations that is predicted; below 0 if the prediction is worse than none. */
  Estimate explained() {
    return shareOfFluctuations(explainedInTrials());
  }

  /** By how much this share is larger than that of another prediction of the same trials. */
  Estimate gainOver(Prediction other) {
    double[] gain = explainedInTrials();
    Vectors.addScaled(gain, other.explainedInTrials(), -1);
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
