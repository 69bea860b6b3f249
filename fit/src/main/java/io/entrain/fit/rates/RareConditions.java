package io.entrain.fit.rates;

import io.entrain.attributes.Indices;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Estimates the rates of conditions with fewer than two training trials, whose noise is unknown. They have no influence on the others.
 *
 * <pre>rate = mean of the others + max(0, 1 - noise / |d|^2) d</pre>
 *
 * <p>This is a James-Stein estimator. d is the smoothed trial minus the mean of the smoothed PSTHs of the other conditions, and the noise
 * is the squared distance of a smoothed trial of those conditions from its own expectation.
 */
final class RareConditions {
  /** A condition needs this number of training trials to be denoised. */
  static final int MIN_TRIALS = 2;
  private static final double SMOOTHING_MS = 50;
  private static final int MAX_NOISE_TRIALS = 40;

  private final SpikeTrains trials;
  private final int bins;
  private final double binMs;
  private final int[] counts;
  /** The conditions that are not rare. */
  private final int[] repeated;

  RareConditions(SpikeTrains trials, int conditions, int bins, double binMs) {
    this.trials = trials;
    this.bins = bins;
    this.binMs = binMs;
    counts = new int[conditions];
    trials.trials().forEach(trial -> counts[trial.task()]++);
    repeated = Indices.where(conditions, condition -> counts[condition] >= MIN_TRIALS);
  }

  boolean exist() {
    return repeated.length < counts.length;
  }

  /** Estimates all conditions. {@code denoiser} gets the trials of the others as if there were no rare ones. */
  Denoiser.Result estimate(Function<SpikeTrains, Denoiser.Result> denoiser) {
    if (!exist()) {
      return denoiser.apply(trials);
    }
    Psth psth = Psth.of(trials.trials(), counts.length, trials.neurons(), bins, binMs);
    double[][] smoothedHz = psth.smoothedHz(SMOOTHING_MS);
    if (repeated.length == 0) {
      return new Denoiser.Result(smoothedHz, "smoothing of single trials");
    }
    SpikeTrains others = trials.select(trial -> counts[trial.task()] >= MIN_TRIALS);
    Denoiser.Result denoised = denoiser.apply(others.withTasks(condition -> Arrays.binarySearch(repeated, condition)));
    double[][] ratesHz = new double[smoothedHz.length][];
    for (int i = 0; i < repeated.length; i++) {
      System.arraycopy(denoised.ratesHz(), i * bins, ratesHz, repeated[i] * bins, bins);
    }
    double[][] meanHz = meanOfRepeated(ratesHz);
    double[][] smoothedMeanHz = meanOfRepeated(smoothedHz);
    double noise = noise(others.trials(), smoothedHz);
    for (int condition = 0; condition < counts.length; condition++) {
      if (counts[condition] < MIN_TRIALS) {
        double[][] observed = rowsOf(condition, psth.trials());
        double[][] differenceHz = difference(rowsOf(condition, smoothedHz), smoothedMeanHz, observed);
        double power = meanSquare(differenceHz, observed);
        double kept = power > noise ? 1 - noise / power : 0;
        for (int bin = 0; bin < bins; bin++) {
          double[] estimateHz = meanHz[bin].clone();
          Vectors.addScaled(estimateHz, differenceHz[bin], kept);
          ratesHz[condition * bins + bin] = estimateHz;
        }
      }
    }
    return new Denoiser.Result(ratesHz, denoised.method());
  }

  private double[][] rowsOf(int condition, double[][] table) {
    return Arrays.copyOfRange(table, condition * bins, (condition + 1) * bins);
  }

  private double[][] meanOfRepeated(double[][] table) {
    double[][] mean = new double[bins][trials.neurons()];
    for (int condition : repeated) {
      for (int bin = 0; bin < bins; bin++) {
        Vectors.addScaled(mean[bin], table[condition * bins + bin], 1.0 / repeated.length);
      }
    }
    return mean;
  }

  /** The variance of a smoothed trial, from an even sample of these trials, with Bessel's correction. */
  private double noise(List<SpikeTrains.Trial> others, double[][] smoothedHz) {
    double[] variances = new double[Math.min(MAX_NOISE_TRIALS, others.size())];
    for (int i = 0; i < variances.length; i++) {
      SpikeTrains.Trial trial = others.get(i * others.size() / variances.length);
      Psth single = Psth.of(List.of(trial.ofTask(0)), 1, trials.neurons(), bins, binMs);
      double[][] residualHz = difference(single.smoothedHz(SMOOTHING_MS), rowsOf(trial.task(), smoothedHz), single.trials());
      int count = counts[trial.task()];
      variances[i] = meanSquare(residualHz, single.trials()) * count / (count - 1);
    }
    return Vectors.mean(variances);
  }

  /** The difference is 0 where a neuron was not observed. */
  private double[][] difference(double[][] trialHz, double[][] expectedHz, double[][] observed) {
    double[][] differenceHz = new double[bins][trials.neurons()];
    for (int bin = 0; bin < bins; bin++) {
      for (int neuron = 0; neuron < trials.neurons(); neuron++) {
        differenceHz[bin][neuron] = observed[bin][neuron] * (trialHz[bin][neuron] - expectedHz[bin][neuron]);
      }
    }
    return differenceHz;
  }

  private double meanSquare(double[][] differenceHz, double[][] observed) {
    double[] all = Vectors.concatenate(differenceHz, bins);
    return Vectors.dot(all, all) / Math.max(1, Vectors.sum(Vectors.concatenate(observed, bins)));
  }
}
