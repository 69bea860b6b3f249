package io.entrain.comparison;

import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.linalg.Vectors;
import io.entrain.parallel.Parallel;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Numbers of spikes in bins, summed over trials, and how much they change from one trial to the next. A series is a neuron in a task,
 * number {@code task * neurons + neuron}. Variances are over the bins.
 *
 * <p>The noise in the mean over trials is estimated from these changes, not from the differences between all trials. So neurons that slowly
 * change during a session, or are lost, do not count as noisy.
 *
 * <p>Antithetic trials have less noise in their mean than these changes suggest. It cancels in the product of two independent halves.
 *
 * <p>Each bin counts only the trials in which the neuron was observed then. A series has as many trials as its poorest bin, and the sums
 * and changes of the other bins are scaled to this number.
 */
final class BinnedSpikes {
  private final int neurons;
  private final int[] trials;
  /** Number of trials in which each bin of a series was observed. */
  private final int[][] observed;
  private final double[][] sums;
  private final double[][] last;

  /** The sums of every second trial; null unless the trials are antithetic. */
  private final double @Nullable [][] halfSums;
  /** For each series, sum of the mean square of the changes between successive trials, and of their variance. */
  private final double[] squaresOfChanges;
  private final double[] variancesOfChanges;

  /** Counts the spikes of the first {@code neurons} neurons in {@code bins} bins of {@code binMs}. */
  BinnedSpikes(SpikeTrains spikes, int neurons, int tasks, int bins, double binMs) {
    this(spikes, neurons, tasks, bins, binMs, true);
  }

  private BinnedSpikes(SpikeTrains spikes, int neurons, int tasks, int bins, double binMs, boolean withNoise) {
    this.neurons = neurons;
    observed = Parallel.map(tasks, task -> spikes.ofTask(task).observedTrials(bins, binMs)).stream()
        .flatMap(ofTask -> Arrays.stream(ofTask, 0, neurons)).toArray(int[][]::new);
    trials = Arrays.stream(observed).mapToInt(ofBins -> Arrays.stream(ofBins).min().orElse(0)).toArray();
    sums = new double[tasks * neurons][bins];
    last = new double[tasks * neurons][bins];
    Arrays.stream(last).forEach(ofBins -> Arrays.fill(ofBins, Double.NaN));
    squaresOfChanges = new double[tasks * neurons];
    variancesOfChanges = new double[tasks * neurons];
    halfSums = withNoise && spikes.antithetic() ? new double[tasks * neurons][bins] : null;
    Parallel.forEach(tasks, task -> {
      double[][] counts = new double[neurons][bins];
      List<Trial> own = spikes.ofTask(task).trials();
      for (int index = 0; index < own.size(); index++) {
        Trial trial = own.get(index);
        count(trial, counts, binMs, spikes.binMs());
        addTo(sums, trial, counts, binMs);
        if (withNoise) {
          addChanges(trial, counts, binMs);
        }
        if (halfSums != null && index % 2 == 1) {
          addTo(halfSums, trial, counts, binMs);
        }
      }
    });
    for (int series = 0; series < sums.length; series++) {
      for (int bin = 0; bin < bins; bin++) {
        sums[series][bin] *= (double) trials[series] / Math.max(1, observed[series][bin]);
      }
    }
  }

  /** The {@link #sum} and the number of {@link #trials} of each series. */
  record Sums(double[][] counts, int[] trials) {}

  /** Counts like the constructor, but does not estimate the noise, which takes most of the time in narrow bins. */
  static Sums sums(SpikeTrains spikes, int neurons, int tasks, int bins, double binMs) {
    BinnedSpikes binned = new BinnedSpikes(spikes, neurons, tasks, bins, binMs, false);
    return new Sums(binned.sums, binned.trials);
  }

  /** Fills {@code counts} with those of each neuron and bin in a trial. */
  void count(Trial trial, double[][] counts, double binMs, double recordedBinMs) {
    for (double[] ofNeuron : counts) {
      Arrays.fill(ofNeuron, 0);
    }
    for (int spike = 0; spike < trial.neurons().length; spike++) {
      if (trial.neurons()[spike] < neurons) {
        add(trial.timesMs()[spike], trial.count(spike), recordedBinMs, counts[trial.neurons()[spike]], binMs);
      }
    }
  }

  private void addTo(double[][] totals, Trial trial, double[][] counts, double binMs) {
    for (int neuron = 0; neuron < neurons; neuron++) {
      double[] sum = totals[trial.task() * neurons + neuron];
      double[] ofNeuron = counts[neuron];
      int end = trial.endBin(neuron, binMs, sum.length);
      for (int bin = trial.firstBin(neuron, binMs); bin < end; bin++) {
        sum[bin] += ofNeuron[bin];
      }
    }
  }

  private void addChanges(Trial trial, double[][] counts, double binMs) {
    double[] changes = new double[counts.length == 0 ? 0 : counts[0].length];
    for (int neuron = 0; neuron < neurons; neuron++) {
      int series = trial.task() * neurons + neuron;
      int end = trial.endBin(neuron, binMs, changes.length);
      Arrays.fill(changes, 0);
      for (int bin = trial.firstBin(neuron, binMs); bin < end; bin++) {
        double count = counts[neuron][bin];
        changes[bin] = Double.isNaN(last[series][bin]) ? 0 : (count - last[series][bin]) * scaleOfChanges(series, bin);
        last[series][bin] = count;
      }
      squaresOfChanges[series] += meanProduct(changes, changes);
      variancesOfChanges[series] += variance(changes);
    }
  }

  /** With this factor, the changes in a bin that has more trials than its series give the smaller noise of its mean. */
  private double scaleOfChanges(int series, int bin) {
    double own = observed[series][bin];
    return own == trials[series] ? 1 : Math.sqrt(trials[series] * (trials[series] - 1.0) / (own * (own - 1)));
  }

  /**
   * Adds spikes to bins. Those that were recorded in a longer or shorter bin around {@code timeMs} are divided in proportion to time. No
   * single spike lies on an edge: {@link SpikeTrains#read} has moved it into its bin.
   */
  private static void add(double timeMs, double count, double recordedBinMs, double[] bins, double binMs) {
    double from = (timeMs - recordedBinMs / 2) / binMs;
    double to = (timeMs + recordedBinMs / 2) / binMs;
    int bin = (int) from;
    if (to <= bin + 1) {
      if (bin < bins.length) {
        bins[bin] += count;
      }
      return;
    }
    for (; bin < Math.min(to, bins.length); bin++) {
      bins[bin] += count * (Math.min(to, bin + 1) - Math.max(from, bin)) / (to - from);
    }
  }

  private static double variance(double[] values) {
    return covariance(values, values);
  }

  /** Covariance over the bins. */
  static double covariance(double[] x, double[] y) {
    double meanX = mean(x);
    double meanY = mean(y);
    double sum = 0;
    for (int i = 0; i < x.length; i++) {
      sum += (x[i] - meanX) * (y[i] - meanY);
    }
    return sum / x.length;
  }

  /** Sums differences from the first value, so that the mean of a constant series is exact. */
  private static double mean(double[] values) {
    double sum = 0;
    for (double value : values) {
      sum += value - values[0];
    }
    return values.length == 0 ? 0 : values[0] + sum / values.length;
  }

  /** The correlation of two series; NaN if one of them is constant. */
  static double correlation(double[] x, double[] y) {
    double variances = covariance(x, x) * covariance(y, y);
    return variances > 0 ? covariance(x, y) / Math.sqrt(variances) : Double.NaN;
  }

  private static double meanProduct(double[] x, double[] y) {
    return Vectors.dot(x, y) / x.length;
  }

  int series() {
    return sums.length;
  }

  int trials(int series) {
    return trials[series];
  }

  /** Whether there are several trials, so that the response can be told from noise. */
  boolean repeated(int series) {
    return trials(series) > 1;
  }

  /** Number of spikes in each bin, summed over the trials. */
  double[] sum(int series) {
    return sums[series];
  }

  /** The deviation of a count from the mean of its bin, scaled so that the squares of all trials add up to the variance of this mean. */
  double deviationOfMean(double count, int series, int bin) {
    double own = observed[series][bin];
    return repeated(series) ? (count - sums[series][bin] / trials[series]) / Math.sqrt(own * (own - 1)) : 0;
  }

  /** Variance of the mean over the trials. */
  double variance(int series) {
    return variance(sums[series]) / ((double) trials(series) * trials(series));
  }

  /** Variance of the mean over infinitely many trials, without bias; it may be negative. NaN if there is only one trial. */
  double signalVariance(int series) {
    return variance(series) - noiseOfMean(variancesOfChanges, series);
  }

  /** Mean over the bins of the squared difference between the numbers of spikes that both have in a trial on average, without bias. */
  double squaredDistance(BinnedSpikes other, int series) {
    double product = meanProduct(sums[series], other.sums[series]) / trials(series) / other.trials(series);
    return meanSquare(series) - 2 * product + other.meanSquare(series);
  }

  /** The same for expected numbers of spikes, which are taken as they are. */
  double squaredDistance(double[] expected, int series) {
    return meanSquare(series) - 2 * meanProduct(sums[series], expected) / trials(series) + meanProduct(expected, expected);
  }

  /** Variance of the response that expected numbers of spikes explain, as {@link Responses#explained}; NaN without them. */
  double explained(@Nullable Baseline baseline, int series) {
    return baseline == null ? Double.NaN : signalVariance(series) - squaredDistance(baseline.expected(series), series);
  }

  private double meanSquare(int series) {
    if (halfSums != null) {
      double[] half = halfSums[series];
      int inHalf = trials(series) / 2;
      return (meanProduct(half, sums[series]) - meanProduct(half, half)) / inHalf / (trials(series) - inHalf);
    }
    double squareOfMean = meanProduct(sums[series], sums[series]) / trials(series) / trials(series);
    return squareOfMean - noiseOfMean(squaresOfChanges, series);
  }

  /** A change contains the noise of two trials, the mean an n-th of the noise of one. */
  private double noiseOfMean(double[] changes, int series) {
    double ofTrial = changes[series] / (trials(series) - 1) / 2;
    return ofTrial / trials(series);
  }
}
