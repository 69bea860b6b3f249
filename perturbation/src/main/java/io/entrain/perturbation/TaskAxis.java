package io.entrain.perturbation;

import io.entrain.engine.linalg.Vectors;
import io.entrain.perturbation.TrialPairs.Pair;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The axis from the mean activity of one task to that of another, in trials without a perturbation. The trials of a task are divided into
 * halves, and each half is projected on the axis of the other one, so that the noise of a trial adds nothing to its distance. Each array
 * has the projections of trials, [trial][bin]; on average, they are 0 in the first task, and the squared distance of both in the second.
 *
 * @param first trials of the first task without the perturbation
 * @param second those of the second task
 * @param changed the trials of the second task with the perturbation
 */
record TaskAxis(double[][] first, double[][] second, double[][] changed) {
  private static final int HALVES = 2;
  private static final int LEAST_TRIALS = 2 * HALVES;

  /** Projects the activity of some neurons. */
  static TaskAxis between(TrialPairs first, TrialPairs second, int[] neurons) {
    int bins = second.bins().count();
    TaskAxis axis = new TaskAxis(new double[first.count()][bins], new double[second.count()][bins], new double[second.count()][bins]);
    for (int bin = 0; bin < bins; bin++) {
      double[][] begin = means(first, bin, neurons);
      double[][] end = means(second, bin, neurons);
      for (int trial = 0; trial < first.count(); trial++) {
        axis.first[trial][bin] = project(first.quiet().get(trial).alone().counts()[bin], neurons, trial % HALVES, begin, end);
      }
      for (int trial = 0; trial < second.count(); trial++) {
        Pair pair = second.quiet().get(trial);
        axis.second[trial][bin] = project(pair.alone().counts()[bin], neurons, trial % HALVES, begin, end);
        axis.changed[trial][bin] = project(pair.changed().counts()[bin], neurons, trial % HALVES, begin, end);
      }
    }
    return axis;
  }

  /** Mean number of spikes in both halves of the trials without a perturbation, [half][neuron]. */
  private static double[][] means(TrialPairs pairs, int bin, int[] neurons) {
    double[][] means = new double[HALVES][neurons.length];
    for (int trial = 0; trial < pairs.count(); trial++) {
      int half = trial % HALVES;
      int trials = (pairs.count() + HALVES - 1 - half) / HALVES;
      short[] counts = pairs.quiet().get(trial).alone().counts()[bin];
      for (int i = 0; i < neurons.length; i++) {
        means[half][i] += counts[neurons[i]] / (double) trials;
      }
    }
    return means;
  }

  /** Projects a trial of one half on the axis of the other half. */
  private static double project(short[] counts, int[] neurons, int half, double[][] begin, double[][] end) {
    int other = 1 - half;
    double projection = 0;
    for (int i = 0; i < neurons.length; i++) {
      projection += (counts[neurons[i]] - begin[half][i]) * (end[other][i] - begin[other][i]);
    }
    return projection;
  }

  /** Whether the tasks differ in these bins. */
  boolean separates(int from, int to) {
    return !Double.isNaN(squaredDistance(from, to));
  }

  /** Squared distance of both tasks in the bins from {@code from} to {@code to - 1}; NaN if it is not beyond its errors. */
  double squaredDistance(int from, int to) {
    double[] one = sums(first, from, to);
    double[] other = sums(second, from, to);
    double distance = Arrays.stream(other).average().orElse(Double.NaN);
    double error = Math.sqrt(squaredError(one, 0) + squaredError(other, distance));
    return distance > 0 && new Estimate(distance, error).isBeyondErrors() ? distance : Double.NaN;
  }

  /** The squared error of the mean of one half. Each half has this mean, so there are two degrees of freedom less than trials. */
  private static double squaredError(double[] values, double mean) {
    double squares = Arrays.stream(values).map(value -> (value - mean) * (value - mean)).sum();
    return values.length < LEAST_TRIALS ? Double.NaN : HALVES * squares / (values.length - HALVES) / values.length;
  }

  /** Mean position of the trials with the perturbation, with the error of its difference to the trials without it. */
  Estimate position(int from, int to) {
    double distance = squaredDistance(from, to);
    double[] with = sums(changed, from, to);
    double[] without = sums(second, from, to);
    return Estimate.of(Vectors.of(with.length, trial -> 1 + (with[trial] - without[trial]) / distance));
  }

  /** Whether each trial of the second task is nearer to the first one. */
  boolean[] nearerToFirst(boolean perturbed, int from, int to) {
    double half = squaredDistance(from, to) / 2;
    double[] values = sums(perturbed ? changed : second, from, to);
    boolean[] nearer = new boolean[values.length];
    IntStream.range(0, nearer.length).forEach(trial -> nearer[trial] = values[trial] < half);
    return nearer;
  }

  private static double[] sums(double[][] projections, int from, int to) {
    return Arrays.stream(projections).mapToDouble(trial -> Arrays.stream(trial, from, to).sum()).toArray();
  }
}
