package io.entrain.comparison;

import io.entrain.comparison.VarianceShare.Share;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.recordings.TrialOverlap;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * How single trials move the difference between the scores of a network and of a baseline, for a neuron in a task.
 *
 * <p>Both are scored on the same mean response y. So the network n explains more than the baseline b by {@code 2 y (n - b) + b^2 - n^2},
 * and most of the noise of y cancels. By the delta method, the rest is a sum over the scored trials, the training trials and the simulated
 * ones, whose variance gives the standard error. The terms of all neurons are added within a trial first, so the error holds if neurons
 * fluctuate together. A training trial moves the network and the baseline alike, which has the same effect as moving y the other way.
 *
 * <p>The terms of the recorded trials are taken at the noisy n, and those of the simulated trials at the noisy y, so each sum has the
 * product of both noises. It stays in the simulated ones, and is taken out of the others with a sample of the noise of n.
 *
 * <p>In each of the h held-out trials of a task, the deviations d of the counts from their mean give 2 sum(d (n - b - D (b - mean b))) /
 * sqrt(h (h - 1)), where D is the difference of the scores. The m training trials add the same terms without that of D, with h / m times
 * their variance. Each of s simulated trials, or an antithetic pair of them, gives 2 sum(e (y - n)) / sqrt(s (s - 1)) for its deviations e;
 * the sum of these squares counts as at least that of independent neurons. The terms of overlapping trials add their covariances. The error
 * of D is the root of the sum of all squares, divided by the explainable variance.
 *
 * @param firstTrial the number of the first trial of this task among all scored trials
 * @param gain what the deviation of each scored trial from the mean adds to the variance that the network explains beyond the baseline
 * @param signal what it adds to the explainable variance, with the baseline in place of the true response
 * @param spurious the same as {@code gain}, with a sample of the simulated noise in place of n - b
 * @param trainingNoise the variance of the mean of the training trials, relative to that of the scored ones
 * @param firstSimulated the number of the first trial of this task among all simulated trials, which pooled sessions share
 * @param simulatedGain as {@code gain}, for the simulated trials. The first trial of an antithetic pair has the terms of both
 * @param simulatedSpurious terms with as much variance as {@code simulatedGain} has too much, for the product of its noise with itself
 */
record PairedDifference(
    int firstTrial, double[] gain, double[] signal, double[] spurious, double trainingNoise, int firstSimulated, double[] simulatedGain,
    double[] simulatedSpurious) {
  /** For a series without the baseline, or without trials. */
  static final PairedDifference NONE =
      new PairedDifference(0, new double[0], new double[0], new double[0], 0, 0, new double[0], new double[0]);

  /** Returns the terms of each series. {@code trainingTrials}: as in {@link ResponseVariances#of}. */
  static List<PairedDifference> of(Responses responses, Baseline baseline, int trainingTrials) {
    double trainingNoise = trainingTrials == 0 ? 0 : (double) responses.recorded().spikes().trials().size() / trainingTrials;
    return Parallel.map(responses.tasks(), task -> ofTask(responses, baseline, trainingNoise, task)).stream().flatMap(List::stream)
        .toList();
  }

  private static List<PairedDifference> ofTask(Responses responses, Baseline baseline, double trainingNoise, int task) {
    BinnedSpikes model = responses.model();
    BinnedSpikes recorded = responses.recorded();
    int neurons = responses.neurons();
    if (recorded.spikes().ofTask(task).trials().isEmpty()) { // a pooled session has no baseline in a condition that it lacks
      return Collections.nCopies(neurons, NONE);
    }
    double[][] beyondBaseline = new double[neurons][];
    double[][] modulation = new double[neurons][];
    double[][] missed = new double[neurons][];
    double[][] noise = new double[neurons][];
    for (int neuron = 0; neuron < neurons; neuron++) {
      int series = task * neurons + neuron;
      double[] expected = baseline.expected(series);
      beyondBaseline[neuron] = Vectors.difference(model.mean(series), expected);
      modulation[neuron] = Vectors.centred(expected);
      missed[neuron] = Vectors.difference(recorded.mean(series), model.mean(series));
      noise[neuron] = model.noiseSample(series);
    }
    double[][] gains = recorded.influences(task, beyondBaseline);
    double[][] signals = recorded.influences(task, modulation);
    double[][] simulatedGains = model.influences(task, missed);
    double[][] spurious = recorded.influences(task, noise);
    double[][] ownNoise = model.spikes().antithetic() ? new double[neurons][0] : model.influences(task, noise);
    int firstTrial = recorded.spikes().firstTasks(task).trials().size();
    int firstSimulated = model.spikes().firstTasks(task).trials().size();
    return IntStream.range(0, neurons)
        .mapToObj(
            neuron -> new PairedDifference(
                firstTrial, gains[neuron], signals[neuron], spurious[neuron], trainingNoise, firstSimulated, simulatedGains[neuron],
                excess(ownNoise[neuron])))
        .toList();
  }

  /**
   * The product of the simulated noise with itself has the variance v that these terms show within each half. The score has all of v if it
   * multiplies two halves, as with antithetic trials, but only n / (2 (n - 1)) of it if it multiplies all pairs of n trials.
   */
  private static double[] excess(double[] terms) {
    double[] means = Vectors.of(
        2, half -> IntStream.range(0, terms.length).filter(i -> i % 2 == half).mapToDouble(i -> terms[i]).average().orElse(0));
    return Vectors.of(terms.length, trial -> (terms[trial] - means[trial % 2]) / Math.sqrt(2));
  }

  /** The same terms if the trials of other sessions come first. */
  PairedDifference after(int trials) {
    return new PairedDifference(
        firstTrial + trials, gain, signal, spurious, trainingNoise, firstSimulated, simulatedGain, simulatedSpurious);
  }

  /** The share of the network minus that of the denoised baseline in these series, and its standard error over the trials. */
  static Share share(List<ResponseVariances.Series> series, TrialOverlap overlap) {
    double gained = series.stream().mapToDouble(one -> one.byNetwork() - one.byDenoised()).sum();
    double explainable = series.stream().mapToDouble(ResponseVariances.Series::signal).sum();
    if (!(explainable > 0) || Double.isNaN(gained)) {
      return Share.UNKNOWN;
    }
    double difference = gained / explainable;
    List<PairedDifference> all = series.stream().map(ResponseVariances.Series::paired).toList();
    double[] ofScored = new double[overlap.trials()];
    double[] ofTraining = new double[overlap.trials()];
    double[] spurious = new double[overlap.trials()];
    double[] spuriousOfTraining = new double[overlap.trials()];
    for (PairedDifference terms : all) {
      for (int trial = 0; trial < terms.gain.length; trial++) {
        ofScored[terms.firstTrial + trial] += terms.gain[trial] - difference * terms.signal[trial];
        ofTraining[terms.firstTrial + trial] += Math.sqrt(terms.trainingNoise) * terms.gain[trial];
        spurious[terms.firstTrial + trial] += terms.spurious[trial];
        spuriousOfTraining[terms.firstTrial + trial] += Math.sqrt(terms.trainingNoise) * terms.spurious[trial];
      }
    }
    double recorded = overlap.varianceOfSum(ofScored) + overlap.varianceOfSum(ofTraining) - overlap.varianceOfSum(spurious)
        - overlap.varianceOfSum(spuriousOfTraining);
    double twice = varianceOfSimulation(all, PairedDifference::simulatedSpurious);
    // What is counted twice is also counted once.
    double simulated = Math.max(twice, varianceOfSimulation(all, PairedDifference::simulatedGain) - twice);
    return new Share(difference, Math.sqrt(Math.max(0, recorded) + simulated) / explainable);
  }

  /** The sums over all neurons can be small by chance if there are few trials, so the variance is at least that of independent neurons. */
  private static double varianceOfSimulation(List<PairedDifference> all, Function<PairedDifference, double[]> which) {
    double[] ofTrials = new double[all.stream().mapToInt(terms -> terms.firstSimulated + terms.simulatedGain.length).max().orElse(0)];
    double ifIndependent = 0;
    for (PairedDifference terms : all) {
      double[] own = which.apply(terms);
      for (int trial = 0; trial < own.length; trial++) {
        ofTrials[terms.firstSimulated + trial] += own[trial];
      }
      ifIndependent += Vectors.dot(own, own);
    }
    return Math.max(ifIndependent, Vectors.dot(ofTrials, ofTrials));
  }
}
