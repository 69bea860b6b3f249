package io.entrain.fit.coupling;

import io.entrain.attributes.Indices;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.parallel.Parallel;
import io.entrain.recordings.TrialOverlap;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Recorded trials in bins.
 *
 * @param tasks task of each trial, from 0
 */
record BinnedTrials(int neurons, int bins, List<SpikeCounts> counts, int[] tasks, JointObservation observation, TrialOverlap overlap) {
  static BinnedTrials of(SpikeTrains spikes) {
    int neurons = spikes.neurons();
    JointObservation observation = new JointObservation(spikes);
    int bins = observation.endBin();
    List<SpikeCounts> counts = Parallel.map(
        spikes.trials().size(),
        i -> SpikeCounts.of(spikes.trials().get(i), neurons, observation.firstBin(), bins, neuron -> observation.observes(i, neuron)));
    return new BinnedTrials(neurons, bins, counts, spikes.taskOfTrials(), observation, spikes.overlap());
  }

  /** The same trials of some neurons, which get new numbers. */
  BinnedTrials select(int[] chosen) {
    return new BinnedTrials(
        chosen.length, bins, counts.stream().map(all -> all.select(chosen)).toList(), tasks, new JointObservation(observation, chosen),
        overlap);
  }

  int trials() {
    return tasks.length;
  }

  /** Indices of the trials of a task. */
  int[] ofTask(int task) {
    return IntStream.range(0, trials()).filter(trial -> tasks[trial] == task).toArray();
  }

  /** The same among some of the trials. */
  int[] ofTask(int task, int[] chosen) {
    return Indices.where(chosen, trial -> tasks[trial] == task);
  }

  /** In how many of these trials each neuron was observed. */
  int[] observed(int[] chosen) {
    return IntStream.range(0, neurons)
        .map(neuron -> (int) Arrays.stream(chosen).filter(trial -> observation.observes(trial, neuron)).count())
        .toArray();
  }

  /** Mean counts in the trials of a task, [neuron][bin]; 0 if it has none. */
  double[][] mean(int task) {
    return mean(ofTask(task));
  }

  /** The same in any trials. */
  double[][] mean(int[] own) {
    double[][] mean = new double[neurons][bins];
    int[] observed = observed(own);
    Arrays.stream(own).forEach(trial -> counts.get(trial).addTo(mean, neuron -> 1.0 / observed[neuron]));
    return mean;
  }

  /** Mean rate of each neuron in some of the trials, Hz. */
  double[] ratesHz(int[] chosen) {
    double[] rates = new double[neurons];
    for (int trial : chosen) {
      SpikeCounts own = counts.get(trial);
      for (int neuron = 0; neuron < neurons; neuron++) {
        for (int i = own.offsets()[neuron]; i < own.offsets()[neuron + 1]; i++) {
          rates[neuron] += own.counts()[i];
        }
      }
    }
    int[] observed = observed(chosen);
    for (int neuron = 0; neuron < neurons; neuron++) {
      rates[neuron] /= Math.max(1, observed[neuron]) * (double) (bins - observation.firstBin()) * SpikeCounts.BIN_MS / 1000;
    }
    return rates;
  }
}
