package io.entrain.training.metrics;

import java.math.BigDecimal;

/**
 * {@link ExplainedVariance} of the neurons of a part of the network, as sums that do not depend on how the network is divided. They are
 * exact decimal numbers, because currents may have any unit.
 *
 * @param response sum of the variances of the network's responses over time, without the noise of trials
 * @param shares distribution of the shares E of single neurons, which have no lower limit, as {@code E / (2 - E)}
 */
public record ExplainedSum(BigDecimal error, BigDecimal variance, BigDecimal response, CorrelationDistribution shares) {
  /** The sum over no neurons. */
  public static final ExplainedSum NONE = new ExplainedSum(BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO, CorrelationDistribution.NONE);

  /** The sum over these neurons. {@code responses}: variance of the response of each. */
  static ExplainedSum of(ExplainedVariance neurons, double[] responses) {
    BigDecimal error = BigDecimal.ZERO;
    BigDecimal variance = BigDecimal.ZERO;
    BigDecimal response = BigDecimal.ZERO;
    for (int i = 0; i < neurons.errors().length; i++) {
      if (Double.isFinite(neurons.errors()[i])) {
        error = error.add(BigDecimal.valueOf(neurons.errors()[i]));
        variance = variance.add(BigDecimal.valueOf(neurons.variances()[i]));
        response = response.add(BigDecimal.valueOf(responses[i]));
      }
    }
    double[] shares = neurons.shares();
    for (int i = 0; i < shares.length; i++) {
      // Noise may raise the share of a neuron above 1.
      double share = Math.min(shares[i], 1);
      shares[i] = share / (2 - share);
    }
    return new ExplainedSum(error, variance, response, CorrelationDistribution.of(shares));
  }

  /** The sum over the neurons of both. */
  public ExplainedSum plus(ExplainedSum other) {
    return new ExplainedSum(error.add(other.error), variance.add(other.variance), response.add(other.response), shares.plus(other.shares));
  }

  /** The share of all neurons together, and quartiles of those of single neurons, exact to 0.004 if they are positive. */
  Validation.Measure summary() {
    Validation.Measure quartiles = shares.summary();
    return new Validation.Measure(
        share(), share(quartiles.lowerQuartile()), share(quartiles.median()), share(quartiles.upperQuartile()));
  }

  /** The explained share of the variance of all neurons together; NaN if there is none. */
  public double share() {
    return variance.signum() > 0 ? 1 - error.doubleValue() / variance.doubleValue() : Double.NaN;
  }

  /** How much the responses vary, in parts of the variance of the expected ones; NaN if these do not vary. */
  public double responseShare() {
    return variance.signum() > 0 ? response.doubleValue() / variance.doubleValue() : Double.NaN;
  }

  private static double share(double stored) {
    return 2 * stored / (1 + stored);
  }
}
