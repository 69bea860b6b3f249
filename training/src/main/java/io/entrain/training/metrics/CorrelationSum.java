package io.entrain.training.metrics;

/**
 * Sum of the correlations of neurons with their targets, in fixed point, so that it does not depend on the order of summation or on how the
 * network is divided.
 *
 * @param units sum, in units of 2^-40
 * @param neurons number of neurons with a correlation
 * @param nanNeurons number of neurons without a correlation
 */
public record CorrelationSum(long units, int neurons, int nanNeurons) {
  /** The sum over no neurons. */
  public static final CorrelationSum NONE = new CorrelationSum(0, 0, 0);

  private static final double UNITS_PER_ONE = 0x1p40;

  /** Returns the sum over the neurons {@code from .. to-1}; NaN marks a neuron without a correlation. */
  public static CorrelationSum of(double[] correlations, int from, int to) {
    long units = 0;
    int count = 0;
    for (int neuron = from; neuron < to; neuron++) {
      double correlation = correlations[neuron];
      if (!Double.isNaN(correlation)) {
        units += Math.round(correlation * UNITS_PER_ONE);
        count++;
      }
    }
    return new CorrelationSum(units, count, to - from - count);
  }

  /** Returns the sum over the neurons of both. */
  public CorrelationSum plus(CorrelationSum other) {
    return new CorrelationSum(units + other.units, neurons + other.neurons, nanNeurons + other.nanNeurons);
  }

  /** Mean over the neurons that have a correlation; NaN if there are none. */
  public double mean() {
    return neurons == 0 ? Double.NaN : units / UNITS_PER_ONE / neurons;
  }
}
