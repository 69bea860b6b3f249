package io.entrain.comparison;

import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.linalg.Vectors;
import io.entrain.random.DrawSequence;
import io.entrain.random.RandomStream;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How the spike counts of some neurons deviate from the mean of their task, in consecutive windows of each trial.
 *
 * @param standardised the deviations, {@code [neuron][sample]}; those of a neuron have a square sum of 1, unless all are 0
 * @param fano the Fano factor of each neuron; NaN if it is silent, or if the counts are no whole numbers
 */
record CountResiduals(double[][] standardised, double[] fano) {
  private static final int ITERATIONS = 40;

  /** Files store counts as rates in single precision. */
  private static final double ROUNDING = 1e-2;

  /** Tasks with a single trial are left out. */
  static CountResiduals of(SpikeTrains spikes, int[] neurons, int windows, double windowMs) {
    List<List<Trial>> tasks = spikes.trials().stream().collect(Collectors.groupingBy(Trial::task, TreeMap::new, Collectors.toList()))
        .values().stream().filter(trials -> trials.size() > 1).toList();
    double[][] all = counts(tasks.stream().flatMap(List::stream).toList(), spikes.neurons(), windows, windowMs);
    CountResiduals result = new CountResiduals(new double[neurons.length][], new double[neurons.length]);
    for (int i = 0; i < neurons.length; i++) {
      double[] counts = all[neurons[i]];
      boolean whole = Arrays.stream(counts).allMatch(count -> Math.abs(count - Math.rint(count)) < ROUNDING);
      double total = Arrays.stream(counts).sum();
      int first = 0;
      for (int window = 0; window < windows; window++) {
        for (List<Trial> task : tasks) {
          centre(counts, first, task.size());
          first += task.size();
        }
      }
      result.fano[i] = whole ? Vectors.dot(counts, counts) / total : Double.NaN;
      result.standardised[i] = normalised(counts);
    }
    return result;
  }

  /** Returns {@code [neuron][window * trials + trial]}. */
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
    }
    return counts;
  }

  /** Subtracts the mean of some values, and makes up for the degree of freedom that it takes. */
  private static void centre(double[] values, int first, int count) {
    double mean = Arrays.stream(values, first, first + count).sum() / count;
    for (int i = first; i < first + count; i++) {
      values[i] = (values[i] - mean) * Math.sqrt(count / (count - 1.0));
    }
  }

  private static double[] normalised(double[] values) {
    double norm = Math.sqrt(Vectors.dot(values, values));
    return Arrays.stream(values).map(value -> norm > 1e-9 ? value / norm : 0).toArray();
  }

  int samples() {
    return standardised[0].length;
  }

  /** The noise correlation of each pair of at most this number of evenly spaced neurons. */
  double[] noiseCorrelations(int maxNeurons) {
    int count = Math.min(maxNeurons, standardised.length);
    List<double[]> rows = IntStream.range(0, count).mapToObj(i -> standardised[(int) ((long) i * standardised.length / count)]).toList();
    return IntStream.range(0, count).boxed()
        .flatMapToDouble(i -> IntStream.range(0, i).mapToDouble(j -> Vectors.dot(rows.get(i), rows.get(j)))).toArray();
  }

  /** An orthonormal basis of the leading principal components. Subspace iteration finds it without the matrix of all correlations. */
  double[][] leadingAxes(int count) {
    double[][] axes = new double[count][];
    DrawSequence draws = RandomStream.of(0, "shared-axes").sequence(0, 0);
    Arrays.setAll(axes, _ -> Arrays.stream(standardised).mapToDouble(_ -> draws.nextNormal()).toArray());
    for (int iteration = 0; iteration < ITERATIONS; iteration++) {
      for (int k = 0; k < count; k++) {
        double[] scores = project(axes[k]);
        double[] next = Arrays.stream(standardised).mapToDouble(row -> Vectors.dot(row, scores)).toArray();
        for (int earlier = 0; earlier < k; earlier++) {
          Vectors.addScaled(next, axes[earlier], -Vectors.dot(next, axes[earlier]));
        }
        axes[k] = normalised(next);
      }
    }
    return axes;
  }

  private double[] project(double[] axis) {
    double[] scores = new double[samples()];
    for (int neuron = 0; neuron < axis.length; neuron++) {
      Vectors.addScaled(scores, standardised[neuron], axis[neuron]);
    }
    return scores;
  }

  /** The fraction of the variance along some orthonormal axes, beyond that which independent neurons would have there. */
  double sharedVariance(double[][] axes) {
    double excess = 0;
    for (double[] axis : axes) {
      double[] scores = project(axis);
      excess += Vectors.dot(scores, scores);
      for (int neuron = 0; neuron < axis.length; neuron++) {
        excess -= axis[neuron] * axis[neuron] * Vectors.dot(standardised[neuron], standardised[neuron]);
      }
    }
    return excess / standardised.length;
  }
}
