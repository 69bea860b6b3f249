package io.entrain.fit.calibration;

import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.data.RateTable;
import java.util.DoubleSummaryStatistics;
import java.util.List;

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

  /** {@code [condition][neuron][bin]}; 0 stands for a missing target. */
  private final double[][][] ratesHz;

  /** Interpolates the rates linearly, and averages them in each bin. {@code afterMs}: their time after the centres of their rows. */
  BinnedTargets(RateTable targets, double rowMs, double afterMs) {
    neurons = targets.neurons();
    int rows = targets.bins();
    bins = (int) Math.max(MIN_BINS, Math.round(rows * rowMs / SCORE_BIN_MS));
    binMs = rows * rowMs / bins;
    ratesHz = new double[targets.conditions()][neurons][bins];
    for (int sample = 0; sample < bins * SAMPLES_PER_BIN; sample++) {
      double timeMs = (sample + 0.5) * binMs / SAMPLES_PER_BIN;
      double row = Math.clamp((timeMs - afterMs) / rowMs - 0.5, 0, rows - 1);
      int before = (int) Math.floor(row);
      int after = (int) Math.ceil(row);
      double fraction = row % 1;
      for (int condition = 0; condition < ratesHz.length; condition++) {
        for (int neuron = 0; neuron < neurons; neuron++) {
          double rateHz = (1 - fraction) * targets.hz(condition, before, neuron) + fraction * targets.hz(condition, after, neuron);
          ratesHz[condition][neuron][sample / SAMPLES_PER_BIN] += rateHz / SAMPLES_PER_BIN;
        }
      }
    }
  }

  /** The sum of the mean rates of all neurons. */
  double totalHz() {
    DoubleSummaryStatistics rates = new DoubleSummaryStatistics();
    for (double[][] condition : ratesHz) {
      for (double rateHz : Vectors.concatenate(condition, neurons)) {
        rates.accept(rateHz);
      }
    }
    return rates.getSum() / ratesHz.length / bins;
  }

  /** The variance over time, which is what the score refers to: averaged over conditions, and summed over neurons. */
  double varianceOverTime() {
    DoubleSummaryStatistics variances = new DoubleSummaryStatistics();
    for (double[][] condition : ratesHz) {
      for (double[] timeCourse : condition) {
        variances.accept(variance(timeCourse, MIN_MODULATION));
      }
    }
    return variances.getSum() / ratesHz.length;
  }

  /** The variance over time and conditions, summed over neurons, with an added modulation by this fraction of each mean rate. */
  double totalVariance(double modulation) {
    double[] variances = new double[neurons];
    double[][] timeCourses = new double[ratesHz.length][];
    for (int neuron = 0; neuron < neurons; neuron++) {
      for (int condition = 0; condition < ratesHz.length; condition++) {
        timeCourses[condition] = ratesHz[condition][neuron];
      }
      variances[neuron] = variance(Vectors.concatenate(timeCourses, timeCourses.length), modulation);
    }
    return Vectors.sum(variances);
  }

  private static double variance(double[] timeCourse, double modulation) {
    double meanHz = Vectors.mean(timeCourse);
    return Vectors.variance(timeCourse) + modulation * modulation * meanHz * meanHz;
  }

  /** The mean squared error of each neuron in simulated trials. Their noise cancels in the product of the errors of two halves of them. */
  double[] squaredErrors(SpikeTrains simulated) {
    double[] errors = new double[neurons];
    for (int task = 0; task < ratesHz.length; task++) {
      SpikeTrains trials = simulated.ofTask(task);
      double[][] first = psthHz(trials.half(0).trials());
      double[][] second = psthHz(trials.half(1).trials());
      for (int i = 0; i < neurons; i++) {
        for (int bin = 0; bin < bins; bin++) {
          double wanted = ratesHz[task][i][bin];
          errors[i] += wanted > 0 ? (first[i][bin] - wanted) * (second[i][bin] - wanted) / bins / ratesHz.length : 0;
        }
      }
    }
    return errors;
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
