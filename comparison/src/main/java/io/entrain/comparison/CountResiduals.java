package io.entrain.comparison;

import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * How the spike counts of some neurons deviate from the mean of their task, in consecutive windows of each trial. Windows in which a neuron
 * was not observed do not count, nor do tasks with a single trial.
 *
 * @param residuals the deviations
 * @param means the mean count of each neuron; 0 if no window counts
 * @param variances the variance of its counts from trial to trial
 * @param fano their ratio; NaN if the neuron is silent, or if the counts are no whole numbers
 * @param degreesOfFreedom the number of all windows, less that of the subtracted means
 */
public record CountResiduals(FactorAnalysis residuals, double[] means, double[] variances, double[] fano, int degreesOfFreedom) {
  private static final double WINDOW_MS = 400;

  /** Files store counts as rates in single precision. */
  private static final double ROUNDING = 1e-2;

  /** The length of the windows for a recording: about {@value #WINDOW_MS} ms, in whole bins. */
  public static double windowMs(SpikeTrains recorded) {
    return inWholeBins(WINDOW_MS, recorded);
  }

  /** The nearest window that has whole bins of a recording, and fits into its trials. */
  public static double inWholeBins(double windowMs, SpikeTrains recorded) {
    double wholeBinsMs = recorded.binned() ? Math.max(1, Math.rint(windowMs / recorded.binMs())) * recorded.binMs() : windowMs;
    return Math.min(recorded.periodMs(), wholeBinsMs);
  }

  /** Counts in as many windows as fit into a period. */
  public static CountResiduals of(SpikeTrains spikes, int[] neurons, double periodMs, double windowMs) {
    int windows = Math.max(1, (int) (periodMs / windowMs + 1e-9));
    List<List<Trial>> tasks = spikes.trials().stream().collect(Collectors.groupingBy(Trial::task, TreeMap::new, Collectors.toList()))
        .values().stream().filter(trials -> trials.size() > 1).toList();
    List<Trial> trials = tasks.stream().flatMap(List::stream).toList();
    double[][] all = counts(trials, spikes.neurons(), windows, windowMs);
    double[][] rows = Arrays.stream(neurons).mapToObj(neuron -> all[neuron]).toArray(double[][]::new);
    double[] means = new double[rows.length];
    double[] variances = new double[rows.length];
    double[] fano = new double[rows.length];
    Parallel.forEach(rows.length, i -> {
      boolean whole = areWhole(rows[i]);
      Total counted = new Total();
      int first = 0;
      for (int window = 0; window < windows; window++) {
        for (List<Trial> task : tasks) {
          centre(rows[i], first, first + task.size(), counted);
          first += task.size();
        }
      }
      means[i] = counted.spikes / Math.max(1, counted.windows);
      variances[i] = Vectors.dot(rows[i], rows[i]) / Math.max(1, counted.windows);
      fano[i] = whole ? variances[i] / means[i] : Double.NaN;
    });
    return new CountResiduals(FactorAnalysis.of(rows), means, variances, fano, windows * (trials.size() - tasks.size()));
  }

  /** Whether all counts are whole numbers or NaN. */
  static boolean areWhole(double[] counts) {
    for (double count : counts) {
      if (Math.abs(count - Math.rint(count)) >= ROUNDING) {
        return false;
      }
    }
    return true;
  }

  /** Returns {@code [neuron][window * trials + trial]}, with NaN where a neuron was not observed. */
  private static double[][] counts(List<Trial> trials, int neurons, int windows, double windowMs) {
    double[][] counts = new double[neurons][windows * trials.size()];
    for (int index = 0; index < trials.size(); index++) {
      Trial trial = trials.get(index);
      for (int spike = 0; spike < trial.neurons().length; spike++) {
        int window = (int) (trial.timesMs()[spike] / windowMs);
        if (window < windows) {
          counts[trial.neurons()[spike]][window * trials.size() + index] += trial.count(spike);
        }
      }
      for (int neuron = 0; neuron < neurons && !trial.isComplete(); neuron++) {
        for (int window = 0; window < windows; window++) {
          if (!trial.observes(neuron, window * windowMs, (window + 1) * windowMs)) {
            counts[neuron][window * trials.size() + index] = Double.NaN;
          }
        }
      }
    }
    return counts;
  }

  /** The windows of a neuron that count, and their spikes. */
  private static final class Total {
    private int windows;
    private double spikes;
  }

  /** Subtracts the mean of a range of counts, and makes up for its degree of freedom. Those that count are added to the total. */
  private static void centre(double[] counts, int from, int to, Total counted) {
    int size = 0;
    double sum = 0;
    for (int i = from; i < to; i++) {
      if (!Double.isNaN(counts[i])) {
        size++;
        sum += counts[i];
      }
    }
    double mean = sum / size;
    double scale = Math.sqrt(size / (size - 1.0));
    for (int i = from; i < to; i++) {
      counts[i] = size < 2 || Double.isNaN(counts[i]) ? 0 : (counts[i] - mean) * scale;
    }
    if (size > 1) {
      counted.windows += size;
      counted.spikes += sum;
    }
  }

  int samples() {
    return residuals.standardised()[0].length;
  }

  /** The fraction of the variance along some orthonormal axes, beyond that which independent neurons would have there. */
  double sharedVariance(double[][] axes) {
    return Arrays.stream(axes).mapToDouble(residuals::sharedVariance).sum() / means.length;
  }
}
