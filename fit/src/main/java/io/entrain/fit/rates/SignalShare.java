package io.entrain.fit.rates;

import java.util.Arrays;

/**
 * The share of signal in the power of each coefficient of a spectrum, for many neurons. A single coefficient of a single neuron says little
 * about it. Therefore the spectrum of the signal is estimated from all neurons, and its strength from all coefficients of a neuron. The
 * less certain this strength is, the closer it is set to that of an average neuron with as much noise.
 *
 * <p>The share of frequency f in neuron i is a_i s_f / (a_i s_f + n_f), with the strength a, the signal s, and the noise n between trials.
 */
final class SignalShare {
  /**
   * Least noise of a frequency, relative to the mean. That of spikes hardly depends on the frequency, but activity that was recorded in
   * longer bins has none at some high frequencies, which would then decide everything.
   */
  private static final double LEAST_NOISE = 0.1;

  private final int first;

  /** Spectra of signal and noise; their sums are 1. */
  private final double[] signal;

  private final double[] noise;

  /** Power of the signal of each neuron, relative to that of its noise. */
  private final double[] strengths;

  /**
   * @param power measured power, {@code [frequency][neuron]}
   * @param noise the part of it that is to be expected by chance
   * @param first the first frequency that contains noise only in part; all those below it count as signal
   */
  SignalShare(double[][] power, double[][] noise, int first) {
    this.first = first;
    int neurons = power[0].length;
    double[] levels = new double[neurons];
    this.noise = new double[power.length];
    double[] excess = new double[power.length];
    for (int f = first; f < power.length; f++) {
      for (int i = 0; i < neurons; i++) {
        levels[i] += noise[f][i];
        this.noise[f] += noise[f][i];
        excess[f] += power[f][i] - noise[f][i];
      }
    }
    divideBySum(this.noise);
    Arrays.setAll(this.noise, f -> f < first ? this.noise[f] : Math.max(this.noise[f], LEAST_NOISE / (power.length - first)));
    signal = smoothed(excess);
    divideBySum(signal);
    strengths = new double[neurons];
    double[] weights = weights();
    for (int f = first; f < power.length; f++) {
      for (int i = 0; i < neurons; i++) {
        strengths[i] += levels[i] > 0 ? weights[f] * (power[f][i] - noise[f][i]) / levels[i] : 0;
      }
    }
    moderate(levels, weights);
  }

  /** Means over neighbouring frequencies, over more of them the higher they are; at least 0. */
  private double[] smoothed(double[] spectrum) {
    double[] result = new double[spectrum.length];
    for (int f = first; f < spectrum.length; f++) {
      int reach = (f - first) / 4;
      int to = Math.min(spectrum.length, f + reach + 1);
      result[f] = Math.max(0, Arrays.stream(spectrum, Math.max(first, f - reach), to).average().orElse(0));
    }
    return result;
  }

  private static void divideBySum(double[] values) {
    double sum = Arrays.stream(values).sum();
    for (int i = 0; i < values.length && sum > 0; i++) {
      values[i] /= sum;
    }
  }

  /** Weights with which coefficients give the strength of a signal with the least error. */
  private double[] weights() {
    double[] weights = new double[signal.length];
    double sum = 0;
    for (int f = first; f < weights.length; f++) {
      weights[f] = noise[f] > 0 ? signal[f] / (noise[f] * noise[f]) : 0;
      sum += weights[f] * signal[f];
    }
    for (int f = first; f < weights.length && sum > 0; f++) {
      weights[f] /= sum;
    }
    return weights;
  }

  /** Moves the strengths towards their mean, as far as chance explains how much they differ. */
  private void moderate(double[] levels, double[] weights) {
    double all = Arrays.stream(levels).sum();
    double mean = 0;
    for (int i = 0; i < strengths.length && all > 0; i++) {
      mean += strengths[i] * levels[i] / all;
    }
    double chance = 0;
    for (int f = first; f < weights.length; f++) {
      chance += weights[f] * weights[f] * noise[f] * (2 * noise[f] + 4 * Math.max(0, mean) * signal[f]);
    }
    double spread = 0;
    for (double strength : strengths) {
      spread += ((strength - mean) * (strength - mean) - chance) / strengths.length;
    }
    double trust = spread > 0 ? spread / (spread + chance) : 0;
    for (int i = 0; i < strengths.length; i++) {
      strengths[i] = Math.max(0, mean + trust * (strengths[i] - mean));
    }
  }

  /** The share of signal, 0 to 1. */
  double of(int frequency, int neuron) {
    double power = strengths[neuron] * signal[frequency];
    return frequency < first ? 1 : power > 0 ? power / (power + noise[frequency]) : 0;
  }
}
