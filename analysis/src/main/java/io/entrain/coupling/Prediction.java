package io.entrain.coupling;

import io.entrain.linalg.BitSets;
import io.entrain.linalg.Vectors;
import io.entrain.parallel.Parallel;
import java.util.Arrays;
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
  /** Bins of a window, 240 ms: about as long as perturbations. */
  private static final int WINDOW_BINS = 24;

  /** The predictions of one set of weights for single bins, and for the sums in windows of {@link #WINDOW_BINS}. */
  record Timescales(Prediction inBins, Prediction inWindows) {}

  /**
   * Predicts some of the trials with alternative weights. The fluctuations and their traces take most of the time, and are computed once.
   *
   * @param targets neurons that are predicted
   * @param alternatives for each one, weights whose effects are summed, with a row for each target: rate per trace, or current per trace if
   *     only the correlation matters
   */
  static List<Timescales> ofEach(ExpectedCounts expected, int[] trials, int[] targets, List<List<SynapticWeights>> alternatives) {
    List<Timescales> predictions =
        alternatives.stream().map(_ -> new Timescales(empty(trials.length, targets.length), empty(trials.length, targets.length))).toList();
    List<List<Inputs>> inputs = alternatives.stream().map(weights -> weights.stream().map(Inputs::of).toList()).toList();
    IntStream sources = inputs.stream().flatMap(List::stream).flatMap(each -> Arrays.stream(each.sources)).flatMapToInt(Arrays::stream);
    int[] needed = BitSets.of(IntStream.concat(Arrays.stream(targets), sources)).stream().toArray();
    Parallel.forEach(trials.length, trial -> {
      double[][] actual = new double[expected.neurons()][];
      Arrays.stream(needed).forEach(neuron -> actual[neuron] = expected.fluctuation(trials[trial], neuron));
      Map<Double, double[][]> traces = new HashMap<>();
      for (int i = 0; i < targets.length; i++) {
        if (!expected.observes(trials[trial], targets[i])) {
          continue;
        }
        double[] fluctuation = actual[targets[i]];
        double[] inWindows = windowSums(fluctuation, WINDOW_BINS);
        double[] predicted = new double[fluctuation.length];
        for (int alternative = 0; alternative < inputs.size(); alternative++) {
          Arrays.fill(predicted, 0);
          for (Inputs part : inputs.get(alternative)) {
            double[][] ofSources = traces.computeIfAbsent(part.tauMs, tauMs -> traces(actual, needed, tauMs));
            RowSums.add(predicted, ofSources, part.sources[i], part.factors[i], 0, part.sources[i].length);
          }
          predictions.get(alternative).inBins.set(trial, i, fluctuation, predicted);
          predictions.get(alternative).inWindows.set(trial, i, inWindows, windowSums(predicted, WINDOW_BINS));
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

  static double[] windowSums(double[] bins, int width) {
    double[] sums = new double[Math.ceilDiv(bins.length, width)];
    for (int window = 0; window < sums.length; window++) {
      double sum = 0;
      for (int bin = window * width; bin < Math.min(bins.length, (window + 1) * width); bin++) {
        sum += bins[bin];
      }
      sums[window] = sum;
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
