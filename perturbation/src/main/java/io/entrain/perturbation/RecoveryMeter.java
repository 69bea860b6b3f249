package io.entrain.perturbation;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.perturbation.Recovery.Absence;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Measures a {@link Recovery}. Activity is projected on the coding direction of each condition, its deviation from the mean over the
 * conditions, which comes from other trials. A change that all conditions share has no effect. Trials are {@code [task][trial]}.
 *
 * <p>There is no final value if the stimulus follows the perturbation, or if the number of spikes that a feed-forward neuron has left
 * depends on the condition; for pulses, by more than half.
 */
final class RecoveryMeter {
  /** The conditions differ as long as their squared distance has this fraction of its largest value after the perturbation. */
  private static final double MIN_DIFFERENCE = 0.1;

  private final TimeBins bins;

  /** {@code [bin][task][neuron]} */
  private final double[][][] directions;

  /** The projections of the trials without the perturbation, {@code [bin][trial]}. */
  private final double[][] without;

  /** The bin after the last one in which the recovery is measured; 0 if the conditions do not differ. */
  private final int end;
  private final Optional<Absence> absence;

  /** Perturbed trials, whose undisturbed partners begin with this trial of each task. */
  record Draw(int firstTrial, List<List<TrialResponse>> changed) {}

  /**
   * @param other trials without the perturbation, and with other noise than the pairs
   * @param alone the trials of the pairs without the perturbation
   * @param neurons the number of neurons, the first ones, whose activity counts, whether they are perturbed or not
   * @param restored whether inputs tell the condition after the perturbation
   */
  RecoveryMeter(TimeBins bins, List<List<TrialResponse>> other, List<List<TrialResponse>> alone, int neurons, boolean restored) {
    this.bins = bins;
    directions = Parallel.map(bins.count(), bin -> codingDirections(other, bin, neurons)).toArray(double[][][]::new);
    without = project(alone);
    end = lastDifference();
    if (alone.size() == 1 || bins.after() == bins.count()) {
      absence = Optional.of(Absence.NOT_APPLICABLE);
    } else {
      absence = restored ? Optional.of(Absence.RESTORED_BY_INPUTS) : Optional.of(Absence.NO_DIFFERENCE).filter(_ -> end == 0);
    }
  }

  boolean isDefined() {
    return absence.isEmpty();
  }

  /** The recovery of trials that are paired with all undisturbed ones. Its error is that over these pairs. */
  Recovery of(List<List<TrialResponse>> changed) {
    double[][] with = project(changed);
    return recovery((from, to) -> fraction(sums(with, from, to), sums(without, from, to)), List.of());
  }

  /** The mean recovery of several random sets of neurons. Its error is that over the draws, which have different trials. */
  Recovery ofDraws(List<Draw> draws) {
    List<double[][]> with = draws.stream().map(draw -> project(draw.changed)).toList();
    InBins<double[]> fractions = (from, to) -> {
      double[] wholes = sums(without, from, to);
      double[] ofDraws = new double[draws.size()];
      for (int draw = 0; draw < ofDraws.length; draw++) {
        double[] parts = sums(with.get(draw), from, to);
        double[] partners = Arrays.copyOfRange(wholes, draws.get(draw).firstTrial, draws.get(draw).firstTrial + parts.length);
        ofDraws[draw] = 1 + (Vectors.mean(parts) - Vectors.mean(partners)) / Vectors.mean(wholes);
      }
      return ofDraws;
    };
    return recovery((from, to) -> Estimate.of(fractions.in(from, to)), Arrays.stream(fractions.in(begin(end), end)).boxed().toList());
  }

  /** A measure of the bins from {@code from} to {@code to - 1}. */
  private interface InBins<T> {
    T in(int from, int to);
  }

  private Recovery recovery(InBins<Estimate> fraction, List<Double> draws) {
    int last = end == 0 ? bins.after() : end;
    List<Estimate> course =
        IntStream.range(0, bins.count()).mapToObj(bin -> bin < last && differs(bin, bin + 1) ? fraction.in(bin, bin + 1) : Estimate.UNKNOWN)
            .toList();
    return isDefined()
        ? new Recovery(course, fraction.in(begin(end), end), bins.edgeMs(begin(end)), bins.edgeMs(end), draws, absence)
        : new Recovery(course, Estimate.UNKNOWN, Double.NaN, Double.NaN, List.of(), absence);
  }

  private int lastDifference() {
    double[] distances = new double[bins.count() + 1];
    for (int to = bins.after() + 1; to <= bins.count(); to++) {
      distances[to] = Vectors.mean(sums(without, begin(to), to)) / (to - begin(to));
    }
    double least = MIN_DIFFERENCE * Arrays.stream(distances).max().orElseThrow();
    return IntStream.rangeClosed(bins.after() + 1, bins.count()).filter(to -> distances[to] >= least && differs(begin(to), to)).max()
        .orElse(0);
  }

  /** The first bin of a period in which the recovery may be measured. */
  private int begin(int to) {
    return Math.max(bins.beginOfEnd(to), bins.after());
  }

  private boolean differs(int from, int to) {
    Estimate whole = Estimate.of(sums(without, from, to));
    return whole.mean() > 0 && whole.isBeyondErrors();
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

  /** The projection of each trial, summed over the tasks, {@code [bin][trial]}. */
  private double[][] project(List<List<TrialResponse>> tasks) {
    double[][] projections = new double[bins.count()][tasks.getFirst().size()];
    Parallel.forEach(bins.count(), bin -> {
      for (int task = 0; task < tasks.size(); task++) {
        for (int trial = 0; trial < projections[bin].length; trial++) {
          short[] counts = tasks.get(task).get(trial).counts()[bin];
          for (int neuron = 0; neuron < directions[bin][task].length; neuron++) {
            projections[bin][trial] += directions[bin][task][neuron] * counts[neuron];
          }
        }
      }
    });
    return projections;
  }

  private static double[] sums(double[][] projections, int from, int to) {
    double[] sums = new double[projections[0].length];
    for (int bin = from; bin < to; bin++) {
      Vectors.addScaled(sums, projections[bin], 1);
    }
    return sums;
  }

  /** The ratio of the means over trials, with its standard error by the delta method. */
  private static Estimate fraction(double[] parts, double[] wholes) {
    double whole = Vectors.mean(wholes);
    double ratio = Vectors.mean(parts) / whole;
    Vectors.addScaled(parts, wholes, -ratio);
    return new Estimate(ratio, Estimate.of(parts).error() / whole);
  }
}
