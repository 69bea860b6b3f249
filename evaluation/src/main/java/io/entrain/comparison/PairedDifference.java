package io.entrain.comparison;

import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.comparison.VarianceShare.Share;
import io.entrain.linalg.Vectors;
import io.entrain.parallel.Parallel;
import io.entrain.training.TrialBatch;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * How single trials move the difference between the scores of a network and of a baseline, for a neuron in a task.
 *
 * <p>Both are scored on the same mean response y. So the network n explains more than the baseline b by {@code 2 y (n - b) + b^2 - n^2},
 * and most of the noise of y cancels. By the delta method, the rest is a sum over the scored trials, the training trials and the simulated
 * ones, whose variance gives the standard error. The terms of all neurons are added within a trial first, so the error holds if neurons
 * fluctuate together. A training trial moves the network and the baseline alike, which has the same effect as moving y the other way.
 *
 * @param firstTrial the number of the first trial of this task among all scored trials
 * @param gain what the deviation of each scored trial from the mean adds to the variance that the network explains beyond the baseline
 * @param signal what it adds to the explainable variance, with the baseline in place of the true response
 * @param trainingNoise the variance of the mean of the training trials, relative to that of the scored ones
 * @param firstSimulated the number of the first trial of this task among all simulated trials, which pooled sessions share
 * @param simulatedGain as {@code gain}, for the simulated trials. The first trial of an antithetic pair has the terms of both
 */
record PairedDifference(
    int firstTrial, double[] gain, double[] signal, double trainingNoise, int firstSimulated, double[] simulatedGain) {
  /** For a series without the baseline, or without trials. */
  static final PairedDifference NONE = new PairedDifference(0, new double[0], new double[0], 0, 0, new double[0]);

  /**
   * The trials behind some {@link Responses}.
   *
   * @param training the number of those that the network and the baseline have learned; 0 if it is not known
   */
  record Trials(SpikeTrains simulated, SpikeTrains scored, int training) {}

  /** Returns the terms of each series. */
  static List<PairedDifference> of(Responses responses, Trials trials, Baseline baseline, double binMs) {
    return Parallel.map(responses.tasks(), task -> ofTask(responses, trials, baseline, binMs, task)).stream().flatMap(List::stream)
        .toList();
  }

  private static List<PairedDifference> ofTask(Responses responses, Trials trials, Baseline baseline, double binMs, int task) {
    List<Trial> own = trials.scored.ofTask(task).trials();
    if (own.isEmpty()) { // a pooled session has no baseline in a condition that it lacks
      return Collections.nCopies(responses.neurons(), NONE);
    }
    int firstTrial = trials.scored.firstTasks(task).trials().size();
    int firstSimulated = trials.simulated.firstTasks(task).trials().size();
    double trainingNoise = trials.training == 0 ? 0 : (double) trials.scored.trials().size() / trials.training;
    double[][] simulatedGains = simulatedGains(responses, trials.simulated, binMs, task);
    int neurons = responses.neurons();
    int bins = responses.model().sum(0).length;
    double[][] expected = new double[neurons][];
    Arrays.setAll(expected, neuron -> baseline.expected(task * neurons + neuron));
    PairedDifference[] terms = new PairedDifference[neurons];
    Arrays.setAll(
        terms, neuron -> new PairedDifference(
            firstTrial, new double[own.size()], new double[own.size()], trainingNoise, firstSimulated, simulatedGains[neuron]));
    double[][] counts = new double[neurons][bins];
    for (int index = 0; index < own.size(); index++) {
      Trial trial = own.get(index);
      responses.recorded().count(trial, counts, binMs, trials.scored.binMs());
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

  /** Returns the terms of the simulated trials of a task, {@code [neuron][trial]}. */
  private static double[][] simulatedGains(Responses responses, SpikeTrains simulated, double binMs, int task) {
    List<Trial> own = simulated.ofTask(task).trials();
    int neurons = responses.neurons();
    int bins = responses.model().sum(0).length;
    double[][] gains = new double[neurons][own.size()];
    double[][] counts = new double[neurons][bins];
    for (int index = 0; index < own.size(); index++) {
      boolean secondOfPair = simulated.antithetic() && index / TrialBatch.PAIR_DISTANCE % 2 == 1;
      int first = secondOfPair ? index - TrialBatch.PAIR_DISTANCE : index;
      responses.model().count(own.get(index), counts, binMs, simulated.binMs());
      for (int neuron = 0; neuron < neurons; neuron++) {
        int series = task * neurons + neuron;
        for (int bin = 0; bin < bins; bin++) {
          double deviation = responses.model().deviationOfMean(counts[neuron][bin], series, bin);
          double network = responses.model().sum(series)[bin] / responses.model().trials(series);
          double recorded = responses.recorded().sum(series)[bin] / responses.recorded().trials(series);
          gains[neuron][first] += 2 * deviation * (recorded - network) / bins;
        }
      }
    }
    return gains;
  }

  /** The same terms if the trials of other sessions come first. */
  PairedDifference after(int trials) {
    return new PairedDifference(firstTrial + trials, gain, signal, trainingNoise, firstSimulated, simulatedGain);
  }

  /** The share of the network minus that of the denoised baseline in these series, and its standard error over the trials. */
  static Share share(List<ResponseVariances.Series> series, int trials) {
    double gained = series.stream().mapToDouble(one -> one.byNetwork() - one.byDenoised()).sum();
    double explainable = series.stream().mapToDouble(ResponseVariances.Series::signal).sum();
    if (!(explainable > 0) || Double.isNaN(gained)) {
      return Share.UNKNOWN;
    }
    double difference = gained / explainable;
    List<PairedDifference> all = series.stream().map(ResponseVariances.Series::paired).toList();
    double[] ofScored = new double[trials];
    double[] ofTraining = new double[trials];
    for (PairedDifference terms : all) {
      for (int trial = 0; trial < terms.gain.length; trial++) {
        ofScored[terms.firstTrial + trial] += terms.gain[trial] - difference * terms.signal[trial];
        ofTraining[terms.firstTrial + trial] += Math.sqrt(terms.trainingNoise) * terms.gain[trial];
      }
    }
    double variance = Vectors.dot(ofScored, ofScored) + Vectors.dot(ofTraining, ofTraining) + varianceOfSimulation(all);
    return new Share(difference, Math.sqrt(variance) / explainable);
  }

  /** The sums over all neurons can be small by chance if there are few trials, so the variance is at least that of independent neurons. */
  private static double varianceOfSimulation(List<PairedDifference> all) {
    double[] ofTrials = new double[all.stream().mapToInt(terms -> terms.firstSimulated + terms.simulatedGain.length).max().orElse(0)];
    double ifIndependent = 0;
    for (PairedDifference terms : all) {
      for (int trial = 0; trial < terms.simulatedGain.length; trial++) {
        ofTrials[terms.firstSimulated + trial] += terms.simulatedGain[trial];
      }
      ifIndependent += Vectors.dot(terms.simulatedGain, terms.simulatedGain);
    }
    return Math.max(ifIndependent, Vectors.dot(ofTrials, ofTrials));
  }
}
