package io.entrain.perturbation;

import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * A mean over trials, or over pairs of trials.
 *
 * @param mean the mean; NaN if there are no values
 * @param error its standard error; NaN if there are fewer than two values
 */
public record Estimate(double mean, double error) {
  public static final Estimate UNKNOWN = new Estimate(Double.NaN, Double.NaN);

  private static final double ERRORS = 3;

  /** The mean of values, of which some may be NaN. */
  public static Estimate of(double[] values) {
    // A scan has many thousands of short lists, so these loops use no streams. Their sums are compensated like those of a stream.
    DoubleSummaryStatistics defined = new DoubleSummaryStatistics();
    for (double value : values) {
      if (!Double.isNaN(value)) {
        defined.accept(value);
      }
    }
    long count = defined.getCount();
    if (count == 0) {
      return UNKNOWN; // the NaN of 0 / 0 has other bits on other processors
    }
    double mean = defined.getSum() / count;
    DoubleSummaryStatistics squares = new DoubleSummaryStatistics();
    for (double value : values) {
      if (!Double.isNaN(value)) {
        squares.accept((value - mean) * (value - mean));
      }
    }
    return new Estimate(mean, count < 2 ? Double.NaN : Math.sqrt(squares.getSum() / (count - 1) / count));
  }

  public static double[] means(Collection<Estimate> estimates) {
    return estimates.stream().mapToDouble(Estimate::mean).toArray();
  }

  public static double[] errors(Collection<Estimate> estimates) {
    return estimates.stream().mapToDouble(Estimate::error).toArray();
  }

  /** The mean of independent estimates. */
  public static Estimate average(List<Estimate> estimates) {
    double squares = estimates.stream().mapToDouble(each -> each.error * each.error).sum();
    return new Estimate(Vectors.mean(estimates, Estimate::mean), Math.sqrt(squares) / estimates.size());
  }

  /** The same with weights. */
  public static Estimate average(List<Estimate> estimates, int[] weights) {
    double total = Arrays.stream(weights).sum();
    double mean = 0;
    double variance = 0;
    for (int i = 0; i < weights.length; i++) {
      double share = weights[i] / total;
      mean += share * estimates.get(i).mean;
      variance += share * share * estimates.get(i).error * estimates.get(i).error;
    }
    return new Estimate(mean, Math.sqrt(variance));
  }

  /** Whether the mean is more than three standard errors from 0. */
  public boolean isBeyondErrors() {
    return Math.abs(mean) > ERRORS * error;
  }
}
