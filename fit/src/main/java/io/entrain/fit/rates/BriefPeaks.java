package io.entrain.fit.rates;

import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.Vectors;
import java.util.List;

/**
 * Finds out whether responses have peaks that are about as brief as a bin. What one half of the trials shows must recur in the other half,
 * which is held out from it, so noise cancels in these sums over neurons, conditions and bins:
 *
 * <pre>brief = sum h(first) h(second);  all = sum (first - mean) (second - mean);  h(x)[t] = x[t]/2 - (x[t-1] + x[t+1])/4</pre>
 *
 * <p>h is what smoothing over three bins takes from a PSTH. It has 37 % of the variance of a peak in a single bin, 4 % of a Gaussian with a
 * standard deviation of one bin, and 0.3 % with two bins.
 *
 * <p>With such peaks, tiled inputs fire at up to 1000 Hz, and each row is learned as two rows with the same rate, so that the current does
 * not peak at the edge of a bin. Rows stay whole in a recording with stimulations, if a trial has more than 500 of them, or if {@code
 * learn_every} or {@code dt} is set to a value that prevents it.
 *
 * @param chance the variance of {@code brief} if there are no such peaks
 */
record BriefPeaks(double brief, double chance, double all) {
  /** Peaks count from this value of {@code brief / all} on. */
  private static final double MIN_SHARE = 0.04;

  private static final double MIN_STANDARD_ERRORS = 4;

  /** The fourth moment of normal noise is three squared variances, and correlated neighbours double the variance of the sum. */
  private static final double CHANCE_FACTOR = 2.0 / 3;

  /** The sums for trials in this number of bins of {@code binMs}. */
  static BriefPeaks of(SpikeTrains spikes, int bins, double binMs) {
    Psth first = Psth.of(spikes.half(0).trials(), spikes.tasks(), spikes.neurons(), bins, binMs);
    Psth second = Psth.of(spikes.half(1).trials(), spikes.tasks(), spikes.neurons(), bins, binMs);
    double[] meansHz = first.meanRatesHz();
    double[] otherMeansHz = second.meanRatesHz();
    double brief = 0;
    double chance = 0;
    double all = 0;
    for (int condition = 0; condition < spikes.tasks(); condition++) {
      for (int row = condition * bins + 1; row < (condition + 1) * bins - 1; row++) {
        for (int neuron = 0; neuron < spikes.neurons(); neuron++) {
          double firstHz = highPassHz(first, row, neuron);
          double secondHz = highPassHz(second, row, neuron);
          if (Double.isFinite(firstHz + secondHz)) { // both halves have observed the neuron
            double noise = (firstHz - secondHz) * (firstHz - secondHz) / 2;
            brief += firstHz * secondHz;
            chance += CHANCE_FACTOR * noise * noise;
            all += (first.rateHz(row, neuron) - meansHz[neuron]) * (second.rateHz(row, neuron) - otherMeansHz[neuron]);
          }
        }
      }
    }
    return new BriefPeaks(brief, chance, all);
  }

  private static double highPassHz(Psth psth, int row, int neuron) {
    return psth.rateHz(row, neuron) / 2 - (psth.rateHz(row - 1, neuron) + psth.rateHz(row + 1, neuron)) / 4;
  }

  /** Whether the neurons of these populations together have such peaks. */
  static boolean exist(List<BriefPeaks> populations) {
    double brief = Vectors.sum(populations.stream().mapToDouble(BriefPeaks::brief).toArray());
    double chance = Vectors.sum(populations.stream().mapToDouble(BriefPeaks::chance).toArray());
    double all = Vectors.sum(populations.stream().mapToDouble(BriefPeaks::all).toArray());
    return brief > MIN_SHARE * all && brief > MIN_STANDARD_ERRORS * Math.sqrt(chance);
  }
}
