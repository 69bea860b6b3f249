package io.entrain.perturbation;

import io.entrain.engine.linalg.Vectors;
import io.entrain.perturbation.TrialPairs.Pair;
import java.util.Arrays;
import java.util.List;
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

  /**
   * The activity of some neurons in the trials of a task.
   *
   * @param means their mean numbers of spikes in both halves of the trials without a perturbation, [bin][half][neuron]
   */
  record Activity(TrialPairs pairs, int[] neurons, double[][][] means) {
    static Activity of(TrialPairs pairs, int[] neurons) {
      double[][][] means = new double[pairs.bins().count()][HALVES][neurons.length];
      for (int trial = 0; trial < pairs.count(); trial++) {
        int half = trial % HALVES;
        int trials = (pairs.count() + HALVES - 1 - half) / HALVES;
        for (int bin = 0; bin < means.length; bin++) {
          short[] counts = pairs.quiet().get(trial).alone().counts()[bin];
          double[] mean = means[bin][half];
          for (int i = 0; i < neurons.length; i++) {
            mean[i] += counts[neurons[i]] / (double) trials;
          }
        }
      }
      return new Activity(pairs, neurons, means);
    }
  }

  /** Projects the activity of the same neurons in two tasks. */
  static TaskAxis between(Activity first, Activity second) {
    int bins = first.means.length;
    List<Pair> firstPairs = first.pairs.quiet();
    List<Pair> secondPairs = second.pairs.quiet();
    TaskAxis axis =
        new TaskAxis(new double[firstPairs.size()][bins], new double[secondPairs.size()][bins], new double[secondPairs.size()][bins]);
    for (int bin = 0; bin < bins; bin++) {
      for (int half = 0; half < HALVES; half++) {
        double[] origin = first.means[bin][half];
        double[] direction = Vectors.difference(second.means[bin][1 - half], first.means[bin][1 - half]);
        for (int trial = half; trial < firstPairs.size(); trial += HALVES) {
          axis.first[trial][bin] = project(firstPairs.get(trial).alone().counts()[bin], first.neurons, origin, direction);
        }
        for (int trial = half; trial < secondPairs.size(); trial += HALVES) {
          axis.second[trial][bin] = project(secondPairs.get(trial).alone().counts()[bin], first.neurons, origin, direction);
          axis.changed[trial][bin] = project(secondPairs.get(trial).changed().counts()[bin], first.neurons, origin, direction);
        }
      }
    }
    return axis;
  }

  private static double project(short[] counts, int[] neurons, double[] origin, double[] direction) {
    double projection = 0;
    for (int i = 0; i < neurons.length; i++) {
      projection += (counts[neurons[i]] - origin[i]) * direction[i];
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
