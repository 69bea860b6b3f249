package io.entrain.fit.calibration;

import io.entrain.comparison.SpikeTrains;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The rates to be learned in the bins in which fits are scored, so that a pilot run measures what the score will measure. */
final class BinnedTargets {
  private static final double SCORE_BIN_MS = 50;
  private static final int MIN_BINS = 3;
  private static final int SAMPLES_PER_BIN = 10;

  /** Responses count as at least this fraction of the mean rate, so that constant rates have a finite relative error. */
  private static final double MIN_MODULATION = 0.03;

  private final int neurons;
  private final int bins;
  private final double binMs;

  /** {@code [task][neuron][bin]}; 0 stands for a missing target. */
  private final double[][][] ratesHz;

  /**
   * @param targetHz the rates of each task, {@code [row * neurons + neuron]}
   * @param afterMs their time after the centres of their rows
   */
  BinnedTargets(List<float[]> targetHz, int neurons, double rowMs, double afterMs) {
    this.neurons = neurons;
    int rows = targetHz.getFirst().length / neurons;
    bins = (int) Math.max(MIN_BINS, Math.round(rows * rowMs / SCORE_BIN_MS));
    binMs = rows * rowMs / bins;
    ratesHz = new double[targetHz.size()][neurons][bins];
    for (int sample = 0; sample < bins * SAMPLES_PER_BIN; sample++) {
      double row = Math.clamp(((sample + 0.5) * binMs / SAMPLES_PER_BIN - afterMs) / rowMs - 0.5, 0, rows - 1);
      int before = (int) Math.floor(row) * neurons;
      int after = (int) Math.ceil(row) * neurons;
      double part = row % 1;
      for (int task = 0; task < ratesHz.length; task++) {
        float[] table = targetHz.get(task);
        for (int i = 0; i < neurons; i++) {
          ratesHz[task][i][sample / SAMPLES_PER_BIN] += ((1 - part) * table[before + i] + part * table[after + i]) / SAMPLES_PER_BIN;
        }
      }
    }
  }

  /** The sum of the mean rates of all neurons. */
  double totalHz() {
    return Arrays.stream(ratesHz).flatMap(Arrays::stream).flatMapToDouble(Arrays::stream).sum() / ratesHz.length / bins;
  }

  /** The variance over time, which is what the score refers to: averaged over tasks, and summed over neurons. */
  double varianceOverTime() {
    return Arrays.stream(ratesHz).flatMap(Arrays::stream).mapToDouble(series -> variance(series, MIN_MODULATION)).sum() / ratesHz.length;
  }

  /** The variance over time and tasks, summed over neurons, with an added modulation by this fraction of each mean rate. */
  double totalVariance(double modulation) {
    return IntStream.range(0, neurons)
        .mapToDouble(i -> variance(Arrays.stream(ratesHz).flatMapToDouble(task -> Arrays.stream(task[i])).toArray(), modulation)).sum();
  }

  private static double variance(double[] series, double modulation) {
    double mean = Arrays.stream(series).sum() / series.length;
    return Arrays.stream(series).map(rate -> (rate - mean) * (rate - mean)).sum() / series.length + modulation * modulation * mean * mean;
  }

  /** The mean squared error of each neuron in simulated trials. Their noise cancels in the product of the errors of two halves of them. */
  double[] squaredErrors(SpikeTrains simulated) {
    double[] errors = new double[neurons];
    for (int task = 0; task < ratesHz.length; task++) {
      int own = task;
      List<SpikeTrains.Trial> trials = simulated.select(trial -> trial.task() == own).trials();
      double[][] first = psthHz(half(trials, 0));
      double[][] second = psthHz(half(trials, 1));
      for (int i = 0; i < neurons; i++) {
        for (int bin = 0; bin < bins; bin++) {
          double wanted = ratesHz[task][i][bin];
          errors[i] += wanted > 0 ? (first[i][bin] - wanted) * (second[i][bin] - wanted) / bins / ratesHz.length : 0;
        }
      }
    }
    return errors;
  }

  private static List<SpikeTrains.Trial> half(List<SpikeTrains.Trial> trials, int parity) {
    return IntStream.range(0, trials.size()).filter(i -> i % 2 == parity).mapToObj(trials::get).toList();
  }

  private double[][] psthHz(List<SpikeTrains.Trial> trials) {
    double[][] psth = new double[neurons][bins];
    for (SpikeTrains.Trial trial : trials) {
      for (int spike = 0; spike < trial.neurons().length; spike++) {
        psth[trial.neurons()[spike]][Math.min(bins - 1, (int) (trial.timesMs()[spike] / binMs))] += 1000 / binMs / trials.size();
      }
    }
    return psth;
  }
}
