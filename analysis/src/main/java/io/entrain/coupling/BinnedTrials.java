package io.entrain.coupling;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Recorded trials in bins.
 *
 * @param tasks task of each trial, from 0
 */
record BinnedTrials(int neurons, int bins, List<SpikeCounts> counts, int[] tasks) {
  static BinnedTrials of(SpikeTrains spikes) {
    int neurons = spikes.neurons();
    int bins = (int) (spikes.periodMs() / SpikeCounts.BIN_MS + 1e-6);
    List<SpikeCounts> counts = spikes.trials().parallelStream().map(trial -> SpikeCounts.of(trial, neurons, bins)).toList();
    return new BinnedTrials(neurons, bins, counts, spikes.trials().stream().mapToInt(Trial::task).toArray());
  }

  int trials() {
    return tasks.length;
  }

  /** Indices of the trials of a task. */
  int[] ofTask(int task) {
    return IntStream.range(0, trials()).filter(trial -> tasks[trial] == task).toArray();
  }

  /** Mean counts in the trials of a task, [neuron][bin]; 0 if it has none. */
  double[][] mean(int task) {
    double[][] mean = new double[neurons][bins];
    int[] own = ofTask(task);
    Arrays.stream(own).forEach(trial -> counts.get(trial).addTo(mean, 1.0 / own.length));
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
    double seconds = chosen.length * (double) bins * SpikeCounts.BIN_MS / 1000;
    for (int neuron = 0; neuron < neurons; neuron++) {
      rates[neuron] /= seconds;
    }
    return rates;
  }
}
