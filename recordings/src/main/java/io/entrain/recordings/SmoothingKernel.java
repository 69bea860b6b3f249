package io.entrain.recordings;

import java.util.Arrays;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * A kernel that smooths rates over time.
 *
 * @param widthS standard deviation (Gaussian), whole width (box) or time constant (exponential), s; 0: no smoothing
 */
public record SmoothingKernel(Shape shape, double widthS) {
  public static final SmoothingKernel NONE = new SmoothingKernel(Shape.BOX, 0);

  /** A Gaussian has no end; the rest beyond this many standard deviations or time constants is cut. */
  private static final double EXTENT = 4;

  /** Shapes of kernels. */
  public enum Shape {
    GAUSS,
    BOX,
    /** Uses only the past. */
    EXP
  }

  /** The number of bins before and after a bin that contribute to it. */
  public int reach(double binWidthS) {
    double extentS = shape == Shape.BOX ? widthS / 2 : EXTENT * widthS;
    return (int) Math.ceil(extentS / binWidthS - 1e-9);
  }

  /**
   * Smooths a series. Bins without data (NaN) are left out of the average.
   *
   * @param padded the series, with {@link #reach} more bins at both ends
   * @return the smoothed series, without these bins
   */
  public double[] smooth(double[] padded, double binWidthS) {
    return forPaddedSeries(binWidthS).apply(padded);
  }

  /** Smooths many series as {@link #smooth} does, with weights that are computed once. */
  public UnaryOperator<double[]> forPaddedSeries(double binWidthS) {
    double[] weights = weights(binWidthS, reach(binWidthS));
    return padded -> {
      double[] sums = new double[padded.length - weights.length + 1];
      double[] totals = new double[sums.length];
      for (int bin = 0; bin < padded.length; bin++) {
        if (!Double.isNaN(padded[bin])) {
          spread(padded[bin], bin, weights, sums, totals);
        }
      }
      for (int i = 0; i < sums.length; i++) {
        sums[i] /= totals[i];
      }
      return sums;
    };
  }

  /** Adds the value of a padded bin to the weighted sums that include it, and its weights to their totals. */
  private static void spread(double value, int bin, double[] weights, double[] sums, double[] totals) {
    int end = Math.min(sums.length, bin + 1);
    for (int i = Math.max(0, bin - weights.length + 1); i < end; i++) {
      sums[i] += weights[bin - i] * value;
      totals[i] += weights[bin - i];
    }
  }

  /** Smooths a series of which nothing is known before its beginning and after its end: there, the kernel is cut. */
  public double[] smoothWithin(double[] series, double binWidthS) {
    int reach = reach(binWidthS);
    double[] padded = new double[series.length + 2 * reach];
    Arrays.fill(padded, Double.NaN);
    System.arraycopy(series, 0, padded, reach, series.length);
    return smooth(padded, binWidthS);
  }

  /**
   * Smooths many series of this length, without NaN, as {@link #smoothWithin} does. Bins with 0 take no time, which suits the spikes of
   * single trials.
   */
  public UnaryOperator<double[]> forSparseSeries(int bins, double binWidthS) {
    double[] weights = weights(binWidthS, reach(binWidthS));
    double[] ones = new double[bins];
    Arrays.fill(ones, 1);
    double[] totals = convolve(ones, weights);
    return series -> {
      double[] smoothed = convolve(series, weights);
      for (int i = 0; i < bins; i++) {
        smoothed[i] /= totals[i];
      }
      return smoothed;
    };
  }

  private static double[] convolve(double[] series, double[] weights) {
    int reach = weights.length / 2;
    double[] sums = new double[series.length];
    for (int bin = 0; bin < series.length; bin++) {
      int end = series[bin] == 0 ? 0 : Math.min(series.length, bin + reach + 1);
      for (int i = Math.max(0, bin - reach); i < end; i++) {
        sums[i] += weights[bin - i + reach] * series[bin];
      }
    }
    return sums;
  }

  private double[] weights(double binWidthS, int reach) {
    double[] weights = new double[2 * reach + 1];
    for (int k = 0; k < weights.length; k++) {
      double distance = (k - reach) * binWidthS;
      weights[k] = widthS == 0 ? 1 : switch (shape) {
        case GAUSS -> StrictMath.exp(-distance * distance / (2 * widthS * widthS));
        case BOX -> Math.clamp((widthS / 2 - Math.abs(distance)) / binWidthS + 0.5, 0, 1);
        case EXP -> distance > 0 ? 0 : StrictMath.exp(distance / widthS);
      };
    }
    return weights;
  }

  /** Reads what {@link #toString} has written; no smoothing if it is something else. */
  public static SmoothingKernel parse(String text) {
    for (Shape shape : Shape.values()) {
      String name = shape.name().toLowerCase(Locale.ROOT) + ":";
      if (text.startsWith(name) && text.endsWith("ms")) {
        return new SmoothingKernel(shape, Double.parseDouble(text.substring(name.length(), text.length() - 2)) / 1000);
      }
    }
    return NONE;
  }

  @Override
  public String toString() {
    return widthS == 0 ? "none" : String.format(Locale.ROOT, "%s:%sms", shape.name().toLowerCase(Locale.ROOT), widthS * 1000);
  }
}
