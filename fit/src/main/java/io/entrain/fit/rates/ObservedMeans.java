package io.entrain.fit.rates;

import io.entrain.comparison.SpikeTrains.Trial;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The spectrum of the mean response of a neuron that was not observed throughout all trials, and its noise. Each row is the mean of the
 * trials in which the neuron was observed then.
 */
final class ObservedMeans {
  private final int neuron;
  /** For each row: number of trials, and mean number of spikes. */
  private final int[] trials;
  private final double[] means;
  private final double[][] cosines;
  private final double[] noise;

  private ObservedMeans(int neuron, double[][] cosines) {
    this.neuron = neuron;
    this.cosines = cosines;
    trials = new int[cosines.length];
    means = new double[cosines.length];
    noise = new double[cosines[0].length];
  }

  /** What is done with the counts of a neuron in the rows {@code from} to {@code to - 1} of a trial. */
  private interface RowVisitor {
    void visit(ObservedMeans neuron, double[] counts, int from, int to);
  }

  /** Those of all such neurons in the trials of a task. {@code cosines}: {@code [row][frequency]}. */
  static List<ObservedMeans> of(List<Trial> trials, int neurons, int rows, double rowMs, double[][] cosines) {
    List<Trial> incomplete = trials.stream().filter(trial -> !trial.isComplete()).toList();
    List<ObservedMeans> partial = IntStream.range(0, neurons)
        .filter(neuron -> incomplete.stream().anyMatch(trial -> !trial.observes(neuron, 0, rows * rowMs)))
        .mapToObj(neuron -> new ObservedMeans(neuron, cosines)).toList();
    if (!partial.isEmpty()) {
      visit(trials, partial, new double[neurons][rows], rowMs, ObservedMeans::addToMeans);
      visit(trials, partial, new double[neurons][rows], rowMs, ObservedMeans::addToNoise);
    }
    return partial;
  }

  private static void visit(List<Trial> trials, List<ObservedMeans> partial, double[][] counts, double rowMs, RowVisitor visitor) {
    int rows = counts[0].length;
    for (Trial trial : trials) {
      partial.forEach(own -> Arrays.fill(counts[own.neuron], 0));
      for (int spike = 0; spike < trial.timesMs().length; spike++) {
        counts[trial.neurons()[spike]][Math.min(rows - 1, (int) (trial.timesMs()[spike] / rowMs))] += trial.count(spike);
      }
      partial
          .forEach(own -> visitor.visit(own, counts[own.neuron], trial.firstBin(own.neuron, rowMs), trial.endBin(own.neuron, rowMs, rows)));
    }
  }

  private void addToMeans(double[] counts, int from, int to) {
    for (int row = from; row < to; row++) {
      trials[row]++;
      means[row] += (counts[row] - means[row]) / trials[row];
    }
  }

  /** The squared deviations of k trials, divided by k (k - 1), add up to the variance of their mean. */
  private void addToNoise(double[] counts, int from, int to) {
    double[] coefficients = new double[from < to ? noise.length : 0];
    for (int row = from; row < to; row++) {
      double deviation = trials[row] > 1 ? (counts[row] - means[row]) / Math.sqrt(trials[row] * (trials[row] - 1.0)) : 0;
      for (int f = 0; f < coefficients.length; f++) {
        coefficients[f] += deviation * cosines[row][f];
      }
    }
    for (int f = 0; f < coefficients.length; f++) {
      noise[f] += coefficients[f] * coefficients[f];
    }
  }

  /** Replaces the coefficients of this neuron, {@code [frequency][neuron]}. Rows without any trial get the mean of the others. */
  void writeTo(double[][] meanCoefficients, double[][] noiseOfCoefficients) {
    double usual = IntStream.range(0, means.length).filter(row -> trials[row] > 0).mapToDouble(row -> means[row]).average().orElse(0);
    for (int f = 0; f < noise.length; f++) {
      double sum = 0;
      for (int row = 0; row < means.length; row++) {
        sum += (trials[row] > 0 ? means[row] : usual) * cosines[row][f];
      }
      meanCoefficients[f][neuron] = sum;
      noiseOfCoefficients[f][neuron] = noise[f];
    }
  }
}
