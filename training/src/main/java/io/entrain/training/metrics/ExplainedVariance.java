package io.entrain.training.metrics;

import io.entrain.engine.linalg.Vectors;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How much of the variance over time of some responses a network explains: {@code 1 - error / variance}. This equals {@code (2 Cov(x, y) -
 * S(x) - D) / S(y)} with the response x of the network and the expected response y, their variances S, and the squared difference D of
 * their means. The noise of trials is in none of them, so the number of trials makes no difference on average. No gain or offset is fitted.
 *
 * @param errors for each response, the mean over time of {@code (x - y)^2}; NaN for responses that do not count
 * @param variances for each response, the variance of y over time
 */
public record ExplainedVariance(double[] errors, double[] variances) {
  /**
   * The square of a sum over trials contains their noise. Returns the square of the mean over infinitely many trials, without bias; it may
   * be negative. NaN if there is only one trial.
   *
   * @param squareOfSum square of the sum over the trials
   * @param sumOfSquares sum of the squares in single trials
   */
  public static double squareWithoutNoise(double squareOfSum, double sumOfSquares, int trials) {
    return trials < 2 ? Double.NaN : (squareOfSum - sumOfSquares) / trials / (trials - 1);
  }

  /** The explained share of each response; NaN if it does not vary or does not count. */
  public double[] shares() {
    return Vectors.of(errors.length, i -> variances[i] > 0 ? 1 - errors[i] / variances[i] : Double.NaN);
  }

  /** The explained share of the variance of all responses together; NaN if there is none. */
  public double share() {
    double error = IntStream.range(0, errors.length).filter(this::counts).mapToDouble(i -> errors[i]).sum();
    double variance = IntStream.range(0, errors.length).filter(this::counts).mapToDouble(i -> variances[i]).sum();
    return variance > 0 ? 1 - error / variance : Double.NaN;
  }

  /** The explained share of one response in all conditions in which it counts. A neuron that light silences does not count there. */
  public static double shareOver(List<ExplainedVariance> conditions, int response) {
    return new ExplainedVariance(
        conditions.stream().mapToDouble(each -> each.errors[response]).toArray(),
        conditions.stream().mapToDouble(each -> each.variances[response]).toArray()).share();
  }

  private boolean counts(int response) {
    return !Double.isNaN(errors[response]);
  }

  public ExplainedVariance select(int[] responses) {
    return new ExplainedVariance(
        Vectors.select(errors, responses), Vectors.select(variances, responses));
  }
}
