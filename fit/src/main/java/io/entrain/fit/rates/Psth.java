package io.entrain.fit.rates;

import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.List;

/**
 * Peri-stimulus time histograms of all neurons in all tasks. Tables in this package have the axes {@code [task * rows + row][neuron]}.
 *
 * @param rows the number of time bins of a task
 * @param spikes the number of spikes, summed over the trials
 * @param trials the number of trials in which the neuron was observed
 */
record Psth(int rows, double rowMs, double[][] spikes, double[][] trials) {
  /** The Gaussian is cut at this many standard deviations. */
  private static final double EXTENT = 3;

  static Psth of(List<Trial> trials, int tasks, int neurons, int rows, double rowMs) {
    Psth psth = new Psth(rows, rowMs, new double[tasks * rows][neurons], new double[tasks * rows][neurons]);
    trials.forEach(psth::add);
    for (int row = 0; row < psth.trials.length; row++) {
      if (row % rows > 0) {
        Vectors.addScaled(psth.trials[row], psth.trials[row - 1], 1);
      }
    }
    return psth;
  }

  /** Counts the spikes. The numbers of trials only get marks where observations begin and end, which the caller accumulates. */
  private void add(Trial trial) {
    int offset = trial.task() * rows;
    for (int neuron = 0; neuron < neurons(); neuron++) {
      int first = trial.firstBin(neuron, rowMs);
      int end = trial.endBin(neuron, rowMs, rows);
      if (first < end) {
        trials[offset + first][neuron]++;
        if (end < rows) {
          trials[offset + end][neuron]--;
        }
      }
    }
    for (int spike = 0; spike < trial.neurons().length; spike++) {
      int neuron = trial.neurons()[spike];
      int row = (int) (trial.timesMs()[spike] / rowMs);
      if (row >= trial.firstBin(neuron, rowMs) && row < trial.endBin(neuron, rowMs, rows)) {
        spikes[offset + row][neuron] += trial.count(spike);
      }
    }
  }

  int neurons() {
    return spikes[0].length;
  }

  int tasks() {
    return spikes.length / rows;
  }

  /** The rate in a row in which the neuron was observed. */
  double rateHz(int row, int neuron) {
    return 1000 * spikes[row][neuron] / (trials[row][neuron] * rowMs);
  }

  /** The mean rate of each neuron over all trials; 0 if it was never observed. */
  double[] meanRatesHz() {
    double[] sums = new double[neurons()];
    double[] observed = new double[neurons()];
    for (int row = 0; row < spikes.length; row++) {
      Vectors.addScaled(sums, spikes[row], 1000 / rowMs);
      Vectors.addScaled(observed, trials[row], 1);
    }
    Arrays.setAll(sums, neuron -> sums[neuron] / Math.max(1, observed[neuron]));
    return sums;
  }

  /**
   * The rates, smoothed by a Gaussian that is cut at the ends of the trial. Rows count by their number of trials, and where there are none,
   * a neuron has its mean rate.
   *
   * @param widthMs the standard deviation; 0: no smoothing
   */
  double[][] smoothedHz(double widthMs) {
    double[] meansHz = meanRatesHz();
    int reach = (int) Math.min(rows - 1, Math.ceil(EXTENT * widthMs / rowMs));
    double[] kernel = Vectors.of(reach + 1, lag -> lag == 0 ? 1 : StrictMath.exp(-0.5 * StrictMath.pow(lag * rowMs / widthMs, 2)));
    double[][] ratesHz = new double[spikes.length][neurons()];
    for (int row = 0; row < ratesHz.length; row++) {
      double[] sums = ratesHz[row];
      double[] weights = new double[sums.length];
      for (int lag = -Math.min(reach, row % rows); lag <= Math.min(reach, rows - 1 - row % rows); lag++) {
        Vectors.addScaled(sums, spikes[row + lag], kernel[Math.abs(lag)] * 1000 / rowMs);
        Vectors.addScaled(weights, trials[row + lag], kernel[Math.abs(lag)]);
      }
      for (int neuron = 0; neuron < sums.length; neuron++) {
        sums[neuron] = weights[neuron] > 0 ? sums[neuron] / weights[neuron] : meansHz[neuron];
      }
    }
    return ratesHz;
  }
}
