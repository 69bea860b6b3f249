package io.entrain.training.metrics;

import java.util.Arrays;

/**
 * Distribution over neurons of a measure between -1 and 1, as sums that do not depend on how the network is divided.
 *
 * @param counts number of neurons in each of {@link #BINS} bins of equal width from -1 to 1
 */
public record CorrelationDistribution(CorrelationSum sum, int[] counts) {
  private static final int BINS = 1000;

  /** The distribution over no neurons. */
  public static final CorrelationDistribution NONE = new CorrelationDistribution(CorrelationSum.NONE, new int[BINS]);

  /** The distribution of these values; NaN marks a neuron without a value. */
  static CorrelationDistribution of(double[] values) {
    int[] counts = new int[BINS];
    for (double value : values) {
      if (!Double.isNaN(value)) {
        counts[Math.clamp((long) ((value + 1) / 2 * BINS), 0, BINS - 1)]++;
      }
    }
    return new CorrelationDistribution(CorrelationSum.of(values, 0, values.length), counts);
  }

  /** The distribution over the neurons of both. */
  public CorrelationDistribution plus(CorrelationDistribution other) {
    int[] both = new int[BINS];
    Arrays.setAll(both, bin -> counts[bin] + other.counts[bin]);
    return new CorrelationDistribution(sum.plus(other.sum), both);
  }

  /** Mean and quartiles; quartiles are exact to the width of a bin, 0.002. */
  Validation.Measure summary() {
    return new Validation.Measure(sum.mean(), quantile(0.25), quantile(0.5), quantile(0.75));
  }

  /** The value below which this fraction of the neurons lies; NaN if there are none. */
  private double quantile(double fraction) {
    double rank = fraction * sum.neurons();
    long below = 0;
    for (int bin = 0; bin < BINS; bin++) {
      if (counts[bin] > 0 && below + counts[bin] >= rank) {
        return (bin + (rank - below) / counts[bin]) * 2 / BINS - 1;
      }
      below += counts[bin];
    }
    return Double.NaN;
  }
}
