package io.entrain.fit.coupling;

import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;

/**
 * Numbers of spikes in the bins of a trial, or a weighted sum of them over trials. Only bins with spikes are stored, those of neuron
 * {@code i} from {@code offsets[i]} to {@code offsets[i + 1]}, in order of time.
 */
record SpikeCounts(int[] offsets, int[] bins, double[] counts) {
  /** Width of the bins, ms. */
  static final double BIN_MS = 10;

  /** Counts the spikes of a trial in the bins {@code firstBin} to {@code bins - 1}, of the observed neurons only. */
  static SpikeCounts of(Trial trial, int neurons, int firstBin, int bins, IntPredicate observed) {
    int[] neuronOf = trial.neurons();
    int[] binOf = new int[neuronOf.length];
    int[] counted = new int[neuronOf.length];
    int spikes = 0;
    for (int spike = 0; spike < neuronOf.length; spike++) {
      binOf[spike] = (int) (trial.timesMs()[spike] / BIN_MS);
      if (binOf[spike] >= firstBin && binOf[spike] < bins && observed.test(neuronOf[spike])) {
        counted[spikes++] = spike;
      }
    }
    int[] byBin = countingSort(counted, spikes, binOf, bins);
    return ofSorted(trial, neurons, countingSort(byBin, spikes, neuronOf, neurons), binOf);
  }

  /** Sorts the first {@code length} spikes by their keys, which are below {@code bound}. Spikes with equal keys keep their order. */
  private static int[] countingSort(int[] spikes, int length, int[] keys, int bound) {
    int[] next = new int[bound + 1];
    for (int i = 0; i < length; i++) {
      next[keys[spikes[i]] + 1]++;
    }
    Vectors.accumulate(next);
    int[] sorted = new int[length];
    for (int i = 0; i < length; i++) {
      sorted[next[keys[spikes[i]]]++] = spikes[i];
    }
    return sorted;
  }

  /** Counts spikes that are sorted by neuron, and then by bin. */
  private static SpikeCounts ofSorted(Trial trial, int neurons, int[] spikes, int[] binOf) {
    int[] offsets = new int[neurons + 1];
    int[] bins = new int[spikes.length];
    double[] counts = new double[spikes.length];
    int size = 0;
    for (int spike : spikes) {
      int neuron = trial.neurons()[spike];
      if (offsets[neuron + 1] == 0 || bins[size - 1] != binOf[spike]) {
        offsets[neuron + 1]++;
        bins[size++] = binOf[spike];
      }
      counts[size - 1] += trial.count(spike);
    }
    Vectors.accumulate(offsets);
    return new SpikeCounts(offsets, Arrays.copyOf(bins, size), Arrays.copyOf(counts, size));
  }

  /** Stores counts {@code [neuron][bin]}. */
  static SpikeCounts of(double[][] dense) {
    int[] offsets = new int[dense.length + 1];
    int size = 0;
    for (double[] row : dense) {
      for (double count : row) {
        size += count != 0 ? 1 : 0;
      }
    }
    int[] bins = new int[size];
    double[] counts = new double[size];
    int next = 0;
    for (int neuron = 0; neuron < dense.length; neuron++) {
      for (int bin = 0; bin < dense[neuron].length; bin++) {
        if (dense[neuron][bin] != 0) {
          bins[next] = bin;
          counts[next++] = dense[neuron][bin];
        }
      }
      offsets[neuron + 1] = next;
    }
    return new SpikeCounts(offsets, bins, counts);
  }

  /** The counts of several trials of this number of bins, one after the other, as those of one trial. */
  static SpikeCounts concatenate(List<SpikeCounts> trials, int length) {
    if (trials.size() == 1) {
      return trials.getFirst();
    }
    int size = trials.stream().mapToInt(trial -> trial.bins.length).sum();
    SpikeCounts all = new SpikeCounts(new int[trials.getFirst().offsets.length], new int[size], new double[size]);
    int next = 0;
    for (int neuron = 0; neuron < all.neurons(); neuron++) {
      for (int trial = 0; trial < trials.size(); trial++) {
        SpikeCounts own = trials.get(trial);
        for (int i = own.offsets[neuron]; i < own.offsets[neuron + 1]; i++) {
          all.bins[next] = trial * length + own.bins[i];
          all.counts[next++] = own.counts[i];
        }
      }
      all.offsets[neuron + 1] = next;
    }
    return all;
  }

  int neurons() {
    return offsets.length - 1;
  }

  /** The counts of some neurons, which get new numbers. */
  SpikeCounts select(int[] neurons) {
    int[] starts = new int[neurons.length + 1];
    for (int i = 0; i < neurons.length; i++) {
      starts[i + 1] = starts[i] + offsets[neurons[i] + 1] - offsets[neurons[i]];
    }
    SpikeCounts selected = new SpikeCounts(starts, new int[starts[neurons.length]], new double[starts[neurons.length]]);
    for (int i = 0; i < neurons.length; i++) {
      System.arraycopy(bins, offsets[neurons[i]], selected.bins, starts[i], starts[i + 1] - starts[i]);
      System.arraycopy(counts, offsets[neurons[i]], selected.counts, starts[i], starts[i + 1] - starts[i]);
    }
    return selected;
  }

  /** The sum of the counts of a neuron. */
  double sum(int neuron) {
    double sum = 0;
    for (int i = offsets[neuron]; i < offsets[neuron + 1]; i++) {
      sum += counts[i];
    }
    return sum;
  }

  /** The square of each count. */
  SpikeCounts squared() {
    return new SpikeCounts(offsets, bins, Arrays.stream(counts).map(count -> count * count).toArray());
  }

  /** Adds the counts, multiplied by a factor, to those in {@code dense[neuron][bin]}. */
  void addTo(double[][] dense, double factor) {
    addTo(dense, _ -> factor);
  }

  /** The same with a factor for each neuron. */
  void addTo(double[][] dense, IntToDoubleFunction ofNeuron) {
    for (int neuron = 0; neuron < neurons(); neuron++) {
      addTo(dense[neuron], neuron, ofNeuron.applyAsDouble(neuron));
    }
  }

  /** The same for one neuron. */
  void addTo(double[] dense, int neuron, double factor) {
    for (int i = offsets[neuron]; i < offsets[neuron + 1]; i++) {
      dense[bins[i]] += factor * counts[i];
    }
  }
}
