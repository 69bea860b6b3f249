package io.entrain.comparison;

import io.entrain.attributes.Indices;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.perturbation.Estimate;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Statistics of single neurons and of pairs. One value for each neuron, except for the pairs; NaN if it is not defined, as that of single
 * spikes if the activity was recorded in bins. Counts are those of the trials in which a neuron was observed throughout.
 *
 * @param intervalCv coefficient of variation of the intervals between spikes within trials; for neurons with at least 10 intervals
 * @param fano Fano factor: variance of the number of spikes over the trials of a task, divided by its mean; averaged over tasks. Needs
 *     whole numbers of spikes, which rates do not give
 * @param countCorrelations for each pair of neurons, the correlation over trials of their numbers of spikes, after subtraction of the mean
 *     of each task. For at most 300 neurons, which are evenly spaced
 */
public record SpikeStatistics(double[] ratesHz, double[] intervalCv, double[] fano, double[] countCorrelations) {
  private static final int MIN_INTERVALS = 10;
  private static final int MIN_COMMON_TRIALS = 10;
  private static final int MAX_IN_PAIRS = 300;
  private static final double MS_PER_SECOND = 1000;

  static SpikeStatistics of(SpikeTrains spikes) {
    double[][] counts = new double[spikes.neurons()][spikes.trials().size()];
    double[] rates = new double[spikes.neurons()];
    for (int trial = 0; trial < spikes.trials().size(); trial++) {
      Trial own = spikes.trials().get(trial);
      for (int spike = 0; spike < own.neurons().length; spike++) {
        counts[own.neurons()[spike]][trial] += own.count(spike);
      }
    }
    Parallel.forEach(rates.length, neuron -> {
      double total = 0;
      double observedMs = 0;
      for (int index = 0; index < counts[neuron].length; index++) {
        Trial trial = spikes.trials().get(index);
        total += counts[neuron][index];
        observedMs += trial.observedDurationMs(neuron, spikes.periodMs());
        if (!trial.observes(neuron, 0, spikes.periodMs())) {
          counts[neuron][index] = Double.NaN;
        }
      }
      rates[neuron] = MS_PER_SECOND * total / observedMs;
    });
    int[] tasks = spikes.trials().stream().mapToInt(Trial::task).toArray();
    double[] unknown = Vectors.of(rates.length, _ -> Double.NaN);
    boolean counted = Arrays.stream(counts).allMatch(CountResiduals::areWhole);
    List<int[]> ofTasks = IntStream.range(0, spikes.tasks())
        .mapToObj(task -> Indices.where(tasks.length, trial -> tasks[trial] == task)).toList();
    double[] fano = counted ? Arrays.stream(counts).mapToDouble(ofNeuron -> fano(ofNeuron, ofTasks)).toArray() : unknown;
    return new SpikeStatistics(rates, spikes.binned() ? unknown : intervalCv(spikes), fano, countCorrelations(counts, ofTasks));
  }

  /** The statistics of several sessions. Pairs are those within sessions, thinned to about as many as one large session has. */
  static SpikeStatistics join(NeuronSets sessions, List<SpikeStatistics> parts) {
    double[] pairs = parts.stream().flatMapToDouble(part -> Arrays.stream(part.countCorrelations)).toArray();
    int step = 1 + pairs.length / (MAX_IN_PAIRS * MAX_IN_PAIRS);
    return new SpikeStatistics(
        sessions.join(parts, SpikeStatistics::ratesHz), sessions.join(parts, SpikeStatistics::intervalCv),
        sessions.join(parts, SpikeStatistics::fano), Vectors.of(pairs.length / step, i -> pairs[i * step]));
  }

  private static double[] intervalCv(SpikeTrains spikes) {
    int[] intervals = new int[spikes.neurons()];
    double[] sum = new double[spikes.neurons()];
    double[] squares = new double[spikes.neurons()];
    double[] last = new double[spikes.neurons()];
    for (Trial trial : spikes.trials()) {
      Arrays.fill(last, Double.NaN);
      for (int spike = 0; spike < trial.neurons().length; spike++) {
        int neuron = trial.neurons()[spike];
        double interval = trial.timesMs()[spike] - last[neuron];
        last[neuron] = trial.timesMs()[spike];
        if (!Double.isNaN(interval)) {
          intervals[neuron]++;
          sum[neuron] += interval;
          squares[neuron] += interval * interval;
        }
      }
    }
    double[] cv = new double[spikes.neurons()];
    for (int neuron = 0; neuron < cv.length; neuron++) {
      double mean = sum[neuron] / intervals[neuron];
      double variance = (squares[neuron] - sum[neuron] * mean) / (intervals[neuron] - 1);
      cv[neuron] = intervals[neuron] < MIN_INTERVALS ? Double.NaN : Math.sqrt(Math.max(0, variance)) / mean;
    }
    return cv;
  }

  private static double fano(double[] counts, List<int[]> trialsOfTasks) {
    return Estimate.of(trialsOfTasks.stream().mapToDouble(trials -> {
      double[] own = Vectors.defined(Vectors.select(counts, trials));
      return own.length < 2 ? Double.NaN : Vectors.scatter(own) / (own.length - 1) / Vectors.mean(own);
    }).toArray()).mean();
  }

  private static double[] countCorrelations(double[][] counts, List<int[]> trialsOfTasks) {
    double[][] normalised =
        Arrays.stream(counts).map(ofNeuron -> normalised(ofNeuron, trialsOfTasks)).filter(ofNeuron -> ofNeuron.length > 0)
            .toArray(double[][]::new);
    return Vectors.defined(ofPairs(normalised));
  }

  /** The correlation of each pair of some evenly spaced neurons. {@code normalised}: their fluctuations, with a square sum of 1. */
  static double[] ofPairs(double[][] normalised) {
    double[][] rows =
        Arrays.stream(Vectors.evenlySpaced(normalised.length, MAX_IN_PAIRS)).mapToObj(i -> normalised[i]).toArray(double[][]::new);
    return Parallel.map(rows.length, i -> {
      double[] products = Vectors.dots(rows, i, rows[i]);
      Arrays.setAll(products, j -> Double.isNaN(products[j]) ? correlation(rows[i], rows[j]) : products[j]);
      return products;
    }).stream().flatMapToDouble(Arrays::stream).toArray();
  }

  /** The correlation of normalised counts in the trials in which both neurons were observed; NaN if these are too few. */
  private static double correlation(double[] one, double[] other) {
    double product = 0;
    double ofOne = 0;
    double ofOther = 0;
    int common = 0;
    for (int trial = 0; trial < one.length; trial++) {
      if (!Double.isNaN(one[trial] + other[trial])) {
        product += one[trial] * other[trial];
        ofOne += one[trial] * one[trial];
        ofOther += other[trial] * other[trial];
        common++;
      }
    }
    return common < MIN_COMMON_TRIALS ? Double.NaN : product / Math.sqrt(ofOne * ofOther);
  }

  /** The counts without the mean of each task, with square sum 1; empty if they do not vary. */
  private static double[] normalised(double[] counts, List<int[]> trialsOfTasks) {
    double[] deviations = counts.clone();
    for (int[] trials : trialsOfTasks) {
      double[] own = Vectors.defined(Vectors.select(counts, trials));
      double mean = Arrays.stream(own).reduce(0, Double::sum) / own.length;
      for (int trial : trials) {
        deviations[trial] -= mean;
      }
    }
    double[] known = Vectors.defined(deviations);
    double norm = Math.sqrt(Vectors.dot(known, known));
    return norm < 1e-9 ? new double[0] : Vectors.divided(deviations, norm);
  }
}
