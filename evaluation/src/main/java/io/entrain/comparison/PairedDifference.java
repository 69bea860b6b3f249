package io.entrain.comparison;

import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.comparison.VarianceShare.Share;
import io.entrain.linalg.Vectors;
import io.entrain.parallel.Parallel;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * How the single recorded trials move the difference between the scores of a network and of a baseline, for a neuron in a task.
 *
 * <p>Both are scored on the same mean response y. So the network n explains more than the baseline b by {@code 2 y (n - b) + b^2 - n^2},
 * and most of the noise of y cancels. The rest is a sum over trials, whose variance gives the standard error. The terms of all neurons are
 * added within a trial first, so the error holds if neurons fluctuate together. The error of the explainable variance, by which the sum is
 * divided, follows from the delta method. The network and the baseline count as given.
 *
 * @param firstTrial the number of the first trial of this task among all scored trials
 * @param gain what the deviation of each trial from the mean adds to the variance that the network explains beyond the baseline
 * @param signal what it adds to the explainable variance, with the baseline in place of the true response
 */
record PairedDifference(int firstTrial, double[] gain, double[] signal) {
  /** For a series without the baseline, or without trials. */
  static final PairedDifference NONE = new PairedDifference(0, new double[0], new double[0]);

  /** Returns the terms of each series. {@code trials}: those of which {@code responses} has the recorded counts. */
  static List<PairedDifference> of(Responses responses, SpikeTrains trials, Baseline baseline, double binMs) {
    return Parallel.map(responses.tasks(), task -> ofTask(responses, trials, baseline, binMs, task)).stream().flatMap(List::stream)
        .toList();
  }

  private static List<PairedDifference> ofTask(Responses responses, SpikeTrains trials, Baseline baseline, double binMs, int task) {
    List<Trial> own = trials.select(trial -> trial.task() == task).trials();
    if (own.isEmpty()) { // a pooled session has no baseline in a condition that it lacks
      return Collections.nCopies(responses.neurons(), NONE);
    }
    int firstTrial = trials.select(trial -> trial.task() < task).trials().size();
    int neurons = responses.neurons();
    int bins = responses.model().sum(0).length;
    double[][] expected = new double[neurons][];
    Arrays.setAll(expected, neuron -> baseline.expected(task * neurons + neuron));
    PairedDifference[] terms = new PairedDifference[neurons];
    Arrays.setAll(terms, _ -> new PairedDifference(firstTrial, new double[own.size()], new double[own.size()]));
    double[][] counts = new double[neurons][bins];
    for (int index = 0; index < own.size(); index++) {
      Trial trial = own.get(index);
      responses.recorded().count(trial, counts, binMs, trials.binMs());
      for (int neuron = 0; neuron < neurons; neuron++) {
        int series = task * neurons + neuron;
        double meanExpected = Vectors.mean(expected[neuron]);
        for (int bin = trial.firstBin(neuron, binMs); bin < trial.endBin(neuron, binMs, bins); bin++) {
          double deviation = responses.recorded().deviationOfMean(counts[neuron][bin], series, bin);
          double network = responses.model().sum(series)[bin] / responses.model().trials(series);
          terms[neuron].gain[index] += 2 * deviation * (network - expected[neuron][bin]) / bins;
          terms[neuron].signal[index] += 2 * deviation * (expected[neuron][bin] - meanExpected) / bins;
        }
      }
    }
    return List.of(terms);
  }

  /** The same terms if the trials of other sessions come first. */
  PairedDifference after(int trials) {
    return new PairedDifference(firstTrial + trials, gain, signal);
  }

  /** The share of the network minus that of the denoised baseline in these series, and its standard error over the trials. */
  static Share share(List<ResponseVariances.Series> series, int trials) {
    double gained = series.stream().mapToDouble(one -> one.byNetwork() - one.byDenoised()).sum();
    double explainable = series.stream().mapToDouble(ResponseVariances.Series::signal).sum();
    if (!(explainable > 0) || Double.isNaN(gained)) {
      return Share.UNKNOWN;
    }
    double difference = gained / explainable;
    double[] influence = new double[trials];
    for (ResponseVariances.Series one : series) {
      PairedDifference terms = one.paired();
      for (int trial = 0; trial < terms.gain.length; trial++) {
        influence[terms.firstTrial + trial] += terms.gain[trial] - difference * terms.signal[trial];
      }
    }
    return new Share(difference, Math.sqrt(Vectors.dot(influence, influence)) / explainable);
  }
}
