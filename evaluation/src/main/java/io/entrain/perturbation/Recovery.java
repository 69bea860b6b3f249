package io.entrain.perturbation;

import io.entrain.linalg.Vectors;
import io.entrain.parallel.Parallel;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How much of the difference between the conditions the recorded neurons have with a perturbation: 1 is all that they have without it, and
 * 0 is none. Activity is projected on the coding direction of each condition, its deviation from the mean over the conditions, which comes
 * from other trials. A change that all conditions share has no effect. Numbers are NaN where the conditions do not differ.
 *
 * @param course the fraction in each bin
 * @param atEnd the fraction in the last 200 ms of the trial, as far as they follow the perturbation; NaN if it lasts to the end
 */
public record Recovery(List<Estimate> course, Estimate atEnd) {
  private static final Estimate UNDEFINED = new Estimate(Double.NaN, Double.NaN);

  /**
   * Measures the recovery. Trials are {@code [task][trial]}.
   *
   * @param other trials without the perturbation, and with other noise than the pairs of {@code alone} and {@code changed}
   * @param neurons the number of neurons, the first ones, whose activity counts, whether they are perturbed or not
   */
  static Recovery of(
      TimeBins bins, List<List<TrialResponse>> other, List<List<TrialResponse>> alone, List<List<TrialResponse>> changed, int neurons) {
    double[][] without = new double[bins.count()][];
    double[][] with = new double[bins.count()][];
    Parallel.forEach(bins.count(), bin -> {
      double[][] directions = codingDirections(other, bin, neurons);
      without[bin] = project(alone, bin, directions);
      with[bin] = project(changed, bin, directions);
    });
    return new Recovery(
        IntStream.range(0, bins.count()).mapToObj(bin -> fraction(with, without, bin, bin + 1)).toList(),
        fraction(with, without, firstOfEnd(bins), bins.count()));
  }

  /** The fraction at the end alone, for perturbed trials that may be too few for a standard error. It must be defined. */
  static double meanAtEnd(
      TimeBins bins, List<List<TrialResponse>> other, List<List<TrialResponse>> alone, List<List<TrialResponse>> changed, int neurons) {
    double part = 0;
    double whole = 0;
    for (int bin = firstOfEnd(bins); bin < bins.count(); bin++) {
      double[][] directions = codingDirections(other, bin, neurons);
      part += Vectors.mean(project(changed, bin, directions));
      whole += Vectors.mean(project(alone, bin, directions));
    }
    return part / whole;
  }

  private static int firstOfEnd(TimeBins bins) {
    return Math.max(bins.beginOfEnd(), bins.after());
  }

  /** Whether the perturbation ends before the trial does, and the conditions would then differ. */
  public boolean isDefined() {
    return !Double.isNaN(atEnd.mean());
  }

  private static double[][] codingDirections(List<List<TrialResponse>> tasks, int bin, int neurons) {
    double[][] sums = new double[tasks.size()][neurons];
    double[] mean = new double[neurons];
    for (int task = 0; task < sums.length; task++) {
      for (TrialResponse trial : tasks.get(task)) {
        for (int neuron = 0; neuron < neurons; neuron++) {
          sums[task][neuron] += trial.counts()[bin][neuron];
        }
      }
      Vectors.addScaled(mean, sums[task], 1.0 / sums.length);
    }
    Arrays.stream(sums).forEach(sum -> Vectors.addScaled(sum, mean, -1));
    return sums;
  }

  /** The projection of each trial, summed over the tasks. */
  private static double[] project(List<List<TrialResponse>> tasks, int bin, double[][] directions) {
    double[] projections = new double[tasks.getFirst().size()];
    for (int task = 0; task < directions.length; task++) {
      for (int trial = 0; trial < projections.length; trial++) {
        short[] counts = tasks.get(task).get(trial).counts()[bin];
        for (int neuron = 0; neuron < directions[task].length; neuron++) {
          projections[trial] += directions[task][neuron] * counts[neuron];
        }
      }
    }
    return projections;
  }

  /** The ratio of the means over trials in some bins, with its standard error by the delta method. */
  private static Estimate fraction(double[][] with, double[][] without, int from, int to) {
    double[] parts = new double[with[0].length];
    double[] wholes = new double[parts.length];
    for (int bin = from; bin < to; bin++) {
      Vectors.addScaled(parts, with[bin], 1);
      Vectors.addScaled(wholes, without[bin], 1);
    }
    Estimate whole = Estimate.of(wholes);
    if (whole.mean() <= 0 || !whole.isBeyondErrors()) {
      return UNDEFINED;
    }
    double ratio = Vectors.mean(parts) / whole.mean();
    Vectors.addScaled(parts, wholes, -ratio);
    return new Estimate(ratio, Estimate.of(parts).error() / whole.mean());
  }
}
