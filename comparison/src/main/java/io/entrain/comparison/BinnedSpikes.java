package io.entrain.comparison;

import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.recordings.TrialOverlap;
import io.entrain.training.TrialBatch;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Numbers of spikes in bins, summed over trials, and how much they change from one trial to the next. A series is a neuron in a task,
 * number {@code task * neurons + neuron}. Variances are over the bins.
 *
 * <p>The noise in the mean over trials is estimated from these changes, not from the differences between all trials. So neurons that slowly
 * change during a session, or are lost, do not count as noisy.
 *
 * <p>Trials that overlap have their common spikes in different bins. So only the noise of the mean over the bins depends on the overlap.
 *
 * <p>Antithetic trials have less noise in their mean than these changes suggest. It cancels in the product of two independent halves.
 *
 * <p>Each bin counts only the trials in which the neuron was observed then. A series has as many trials as its poorest bin, and the sums
 * and changes of the other bins are scaled to this number.
 *
 * <p>With overlap, the noise of the mean over the bins is multiplied by rho / (1 - f), where a spike lies in rho trials of the task, and
 * successive trials share the fraction f of their window.
 */
final class BinnedSpikes {
  private final SpikeTrains spikes;
  private final int neurons;
  private final int bins;
  private final double binMs;
  private final int[] trials;
  /** Number of trials in which each bin of a series was observed. */
  private final int[][] observed;
  private final double[][] sums;
  private final double[][] last;

  /** The sums of every second trial. Only simulated trials are halved, which never overlap. */
  private final double[][] halfSums;
  /** For each task, the factor by which overlap makes the noise of the mean over bins larger than the changes show. */
  private final double[] overlapFactors;
  /** For each series, sum of the mean square of the changes between successive trials, and of their variance. */
  private final double[] squaresOfChanges;
  private final double[] variancesOfChanges;

  /** Counts the spikes of the first {@code neurons} neurons in {@code bins} bins of {@code binMs}. */
  BinnedSpikes(SpikeTrains spikes, int neurons, int tasks, int bins, double binMs) {
    this(spikes, neurons, tasks, bins, binMs, true);
  }

  private BinnedSpikes(SpikeTrains spikes, int neurons, int tasks, int bins, double binMs, boolean withNoise) {
    this.spikes = spikes;
    this.neurons = neurons;
    this.bins = bins;
    this.binMs = binMs;
    observed = Parallel.map(tasks, task -> spikes.ofTask(task).observedTrials(bins, binMs)).stream()
        .flatMap(ofTask -> Arrays.stream(ofTask, 0, neurons)).toArray(int[][]::new);
    trials = Arrays.stream(observed).mapToInt(ofBins -> Arrays.stream(ofBins).min().orElse(0)).toArray();
    sums = new double[tasks * neurons][bins];
    last = new double[tasks * neurons][bins];
    Arrays.stream(last).forEach(ofBins -> Arrays.fill(ofBins, Double.NaN));
    squaresOfChanges = new double[tasks * neurons];
    variancesOfChanges = new double[tasks * neurons];
    halfSums = new double[withNoise ? tasks * neurons : 0][bins];
    overlapFactors = Vectors.of(withNoise ? tasks : 0, task -> overlapFactor(spikes.ofTask(task).overlap()));
    Parallel.forEach(tasks, task -> {
      double[][] counts = new double[neurons][bins];
      List<Trial> own = spikes.ofTask(task).trials();
      for (int index = 0; index < own.size(); index++) {
        Trial trial = own.get(index);
        count(trial, counts);
        addTo(sums, trial, counts);
        if (withNoise) {
          addChanges(trial, counts);
        }
        if (withNoise && index % 2 == 1) {
          addTo(halfSums, trial, counts);
        }
      }
    });
    for (int series = 0; series < sums.length; series++) {
      for (int bin = 0; bin < bins; bin++) {
        sums[series][bin] *= (double) trials[series] / Math.max(1, observed[series][bin]);
      }
    }
  }

  /** A spike that lies in several trials counts in their mean as often, and cancels in the change between two of them. */
  private static double overlapFactor(TrialOverlap overlap) {
    double shared = IntStream.range(1, overlap.trials()).mapToDouble(trial -> overlap.share(trial - 1, trial)).average().orElse(0);
    return overlap.repetitions(overlap.order()) / (1 - shared);
  }

  /** The {@link #sum} and the number of {@link #trials} of each series. */
  record Sums(double[][] counts, int[] trials) {}

  /** Counts like the constructor, but does not estimate the noise, which takes most of the time in narrow bins. */
  static Sums sums(SpikeTrains spikes, int neurons, int tasks, int bins, double binMs) {
    BinnedSpikes binned = new BinnedSpikes(spikes, neurons, tasks, bins, binMs, false);
    return new Sums(binned.sums, binned.trials);
  }

  /** Fills {@code counts} with those of each neuron and bin in a trial. */
  void count(Trial trial, double[][] counts) {
    for (double[] ofNeuron : counts) {
      Arrays.fill(ofNeuron, 0);
    }
    for (int spike = 0; spike < trial.neurons().length; spike++) {
      if (trial.neurons()[spike] < neurons) {
        add(trial.timesMs()[spike], trial.count(spike), counts[trial.neurons()[spike]]);
      }
    }
  }

  private void addTo(double[][] totals, Trial trial, double[][] counts) {
    for (int neuron = 0; neuron < neurons; neuron++) {
      double[] sum = totals[trial.task() * neurons + neuron];
      double[] ofNeuron = counts[neuron];
      int end = trial.endBin(neuron, binMs, bins);
      for (int bin = trial.firstBin(neuron, binMs); bin < end; bin++) {
        sum[bin] += ofNeuron[bin];
      }
    }
  }

  private void addChanges(Trial trial, double[][] counts) {
    double[] changes = new double[bins];
    for (int neuron = 0; neuron < neurons; neuron++) {
      int series = trial.task() * neurons + neuron;
      int end = trial.endBin(neuron, binMs, bins);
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
  private void add(double timeMs, double count, double[] counts) {
    double from = (timeMs - spikes.binMs() / 2) / binMs;
    double to = (timeMs + spikes.binMs() / 2) / binMs;
    int bin = (int) from;
    if (to <= bin + 1) {
      if (bin < bins) {
        counts[bin] += count;
      }
      return;
    }
    for (; bin < Math.min(to, bins); bin++) {
      counts[bin] += count * (Math.min(to, bin + 1) - Math.max(from, bin)) / (to - from);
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

  /** The trials that were counted. */
  SpikeTrains spikes() {
    return spikes;
  }

  int bins() {
    return bins;
  }

  /** The series with several trials. */
  IntStream repeatedSeries() {
    return IntStream.range(0, sums.length).filter(this::repeated);
  }

  /** Number of spikes in each bin, on average over the trials. */
  double[] mean(int series) {
    return Vectors.divided(sums[series], trials[series]);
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

  /**
   * What each trial of a task adds to twice the mean product of the response of each neuron with a time course, {@code [neuron][trial]}.
   * The squares of the terms of all trials add up to the variance of this product. The first trial of an antithetic pair has both terms.
   */
  double[][] influences(int task, double[][] courses) {
    List<Trial> own = spikes.ofTask(task).trials();
    double[][] terms = new double[neurons][own.size()];
    double[][] counts = new double[neurons][bins];
    for (int index = 0; index < own.size(); index++) {
      Trial trial = own.get(index);
      boolean secondOfPair = spikes.antithetic() && index / TrialBatch.PAIR_DISTANCE % 2 == 1;
      int first = secondOfPair ? index - TrialBatch.PAIR_DISTANCE : index;
      count(trial, counts);
      for (int neuron = 0; neuron < neurons; neuron++) {
        int series = task * neurons + neuron;
        for (int bin = trial.firstBin(neuron, binMs); repeated(series) && bin < trial.endBin(neuron, binMs, bins); bin++) {
          double inBin = observed[series][bin];
          double deviation = (counts[neuron][bin] - sums[series][bin] / trials[series]) / Math.sqrt(inBin * (inBin - 1));
          terms[neuron][first] += 2 * deviation * courses[neuron][bin] / bins;
        }
      }
    }
    return terms;
  }

  /** A sample of the noise in the {@link #mean} of simulated trials, from the difference of their halves; 0 for a single trial. */
  double[] noiseSample(int series) {
    double all = trials(series);
    int inHalf = trials(series) / 2;
    double scale = inHalf == 0 ? 0 : 1 / Math.sqrt(inHalf * (all - inHalf));
    return Vectors.of(bins, bin -> scale * (halfSums[series][bin] - inHalf / all * sums[series][bin]));
  }

  /** Variance of the mean over the trials. */
  double variance(int series) {
    return variance(sums[series]) / ((double) trials(series) * trials(series));
  }

  /** Variance of the mean over infinitely many trials, without bias; it may be negative. NaN if there is only one trial. */
  double signalVariance(int series) {
    double noise = noiseOfMean(variancesOfChanges, series);
    double ofMeanOverBins = noiseOfMean(squaresOfChanges, series) - noise;
    return variance(series) - noise + (overlapFactors[series / neurons] - 1) * ofMeanOverBins;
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
    if (spikes.antithetic()) {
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
