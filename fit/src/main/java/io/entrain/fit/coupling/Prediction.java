package io.entrain.fit.coupling;

import io.entrain.comparison.VarianceShare.Share;
import io.entrain.engine.linalg.BitSets;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * How well couplings predict fluctuations of neurons in single trials, from the earlier spikes of the others. Sums over the bins of a
 * trial, {@code [trial][neuron]}.
 *
 * @param squares of the fluctuation
 * @param ofPredicted squares of the prediction
 * @param products of both
 * @param jittered products of the prediction with the {@link JitterControl} of the fluctuation
 * @param errorFactor as {@link HeldOutResiduals#errorFactor}
 */
record Prediction(double[][] squares, double[][] ofPredicted, double[][] products, double[][] jittered, double errorFactor) {
  /** Bins of a window, 240 ms: about as long as perturbations. */
  private static final int WINDOW_BINS = 24;
  /** Short trials are joined up to this length, because short loops hardly use vector instructions. */
  private static final int JOINED_BINS = 128;

  /** The predictions of one set of weights for single bins, and for the sums in windows of {@link #WINDOW_BINS}. */
  record Timescales(Prediction inBins, Prediction inWindows) {
    private void set(int trial, int target, double[] fluctuation, double[] control, double[] prediction) {
      inBins.set(trial, target, fluctuation, control, prediction);
      inWindows.set(
          trial, target, windowSums(fluctuation, WINDOW_BINS), windowSums(control, WINDOW_BINS), windowSums(prediction, WINDOW_BINS));
    }
  }

  /**
   * Predicts held-out trials with alternative weights. The fluctuations and their traces take most of the time, and are computed once.
   *
   * @param alternatives for each one, weights whose effects are summed, with a row for each target: rate per trace, or current per trace if
   *     only the correlation matters
   */
  static List<Timescales> ofEach(HeldOutResiduals heldOut, List<List<SynapticWeights>> alternatives) {
    ExpectedCounts expected = heldOut.expected();
    int[] trials = heldOut.trials();
    int[] targets = heldOut.targets();
    List<Timescales> predictions = alternatives.stream().map(_ -> new Timescales(empty(heldOut), empty(heldOut))).toList();
    List<List<Inputs>> inputs = alternatives.stream().map(weights -> weights.stream().map(Inputs::of).toList()).toList();
    IntStream sources = inputs.stream().flatMap(List::stream).flatMap(each -> Arrays.stream(each.sources)).flatMapToInt(Arrays::stream);
    int[] needed = BitSets.of(IntStream.concat(Arrays.stream(targets), sources)).stream().toArray();
    int bins = expected.bins();
    int together = Math.max(1, JOINED_BINS / bins);
    Parallel.forEach(Math.ceilDiv(trials.length, together), chunk -> {
      int first = chunk * together;
      int[] own = Arrays.copyOfRange(trials, first, Math.min(first + together, trials.length));
      double[][][] actual = new double[expected.neurons()][][];
      for (int neuron : needed) {
        actual[neuron] = Arrays.stream(own).mapToObj(trial -> expected.fluctuation(trial, neuron)).toArray(double[][]::new);
      }
      double[][][] controls = new double[targets.length][own.length][];
      for (int i = 0; i < targets.length; i++) {
        for (int trial = 0; trial < own.length; trial++) {
          controls[i][trial] = heldOut.jitter().of(actual[targets[i]][trial], own[trial], i);
        }
      }
      Map<Double, double[][]> traces = new HashMap<>();
      for (int alternative = 0; alternative < inputs.size(); alternative++) { // the traces of one alternative stay in the cache
        for (int i = 0; i < targets.length; i++) {
          double[] predicted = new double[own.length * bins];
          for (Inputs part : inputs.get(alternative)) {
            double[][] ofSources = traces.computeIfAbsent(part.tauMs, tauMs -> joinedTraces(actual, needed, tauMs));
            RowSums.add(predicted, ofSources, part.sources[i], part.factors[i]);
          }
          for (int trial = 0; trial < own.length; trial++) {
            if (expected.observes(own[trial], targets[i])) {
              double[] ofTrial = Arrays.copyOfRange(predicted, trial * bins, (trial + 1) * bins);
              predictions.get(alternative).set(first + trial, i, actual[targets[i]][trial], controls[i][trial], ofTrial);
            }
          }
        }
      }
    });
    return predictions;
  }

  private static Prediction empty(HeldOutResiduals heldOut) {
    Supplier<double[][]> sums = () -> new double[heldOut.trials().length][heldOut.targets().length];
    return new Prediction(sums.get(), sums.get(), sums.get(), sums.get(), heldOut.errorFactor());
  }

  private void set(int trial, int target, double[] fluctuation, double[] control, double[] prediction) {
    squares[trial][target] = Vectors.dot(fluctuation, fluctuation);
    ofPredicted[trial][target] = Vectors.dot(prediction, prediction);
    products[trial][target] = Vectors.dot(prediction, fluctuation);
    jittered[trial][target] = Vectors.dot(prediction, control);
  }

  /** The traces of each neuron, trial after trial. {@code fluctuations}: {@code [neuron][trial][bin]}. */
  private static double[][] joinedTraces(double[][][] fluctuations, int[] neurons, double tauMs) {
    SpikeTrace trace = new SpikeTrace(tauMs);
    double[][] traces = new double[fluctuations.length][];
    for (int neuron : neurons) {
      int bins = fluctuations[neuron][0].length;
      traces[neuron] = new double[fluctuations[neuron].length * bins];
      for (int trial = 0; trial < fluctuations[neuron].length; trial++) {
        double[] ofTrial = fluctuations[neuron][trial].clone();
        trace.apply(ofTrial);
        System.arraycopy(ofTrial, 0, traces[neuron], trial * bins, bins);
      }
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
  Share explained() {
    return shareOfFluctuations(explainedInTrials());
  }

  /** By how much this share is larger than that of another prediction of the same trials. */
  Share gainOver(Prediction other) {
    return shareOfFluctuations(Vectors.difference(explainedInTrials(), other.explainedInTrials()));
  }

  /** The product of the prediction with the fluctuations, beyond that with their jitter control, as a share of their squares. */
  Share beyondJitter() {
    return shareOfFluctuations(Vectors.of(squares.length, trial -> Vectors.sum(products[trial]) - Vectors.sum(jittered[trial])));
  }

  private double[] explainedInTrials() {
    return Vectors.of(squares.length, trial -> 2 * Vectors.sum(products[trial]) - Vectors.sum(ofPredicted[trial]));
  }

  private Share shareOfFluctuations(double[] parts) {
    Share ifIndependent = Share.of(parts, Arrays.stream(squares).mapToDouble(Vectors::sum).toArray());
    return new Share(ifIndependent.value(), errorFactor * ifIndependent.error());
  }
}
