package io.entrain.fit.variability;

import io.entrain.attributes.Indices;
import io.entrain.comparison.CountResiduals;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.input.TimeCourse;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The median Fano factor of a recording against the length of the counting window. It rises for as long as the fluctuations of the rates
 * last, so it shows their time course.
 *
 * <p>The factors in windows T from 20 ms to the whole trial are fitted by a + b T v(T), where v is the variance of the mean of a trial
 * current in a window.
 */
record FanoCurve(double[] windowsMs, double[] medians) {
  private static final double[] WINDOWS_MS = {20, 50, 100, 200, 400, 1000, 2000, 4000, 10_000};
  private static final double[] TIME_CONSTANTS_MS = {30, 40, 50, 70, 100, 140, 200, 280, 400, 560, 800, 1100, 1600, 3000};
  private static final double[] CONSTANT_SHARES = {0, 0.002, 0.005, 0.01, 0.02, 0.035, 0.05, 0.1, 0.2, 0.3, 0.5, 0.7, 0.9};

  /** The time course of a recording whose curve does not rise, or has too few points. */
  private static final TimeCourse TYPICAL = new TimeCourse(0.02, 100);

  /** The cells of a network do not fire more regularly. Windows with a lower Fano factor, as in resampled counts, are left out. */
  private static final double MIN_FANO = 0.85;

  private static final int MIN_WINDOWS = 3;
  private static final int MAX_NEURONS = 400;
  private static final double MIN_RATE_HZ = 1;

  /** The windows for a recording, in whole bins. The last one is the whole trial. */
  static double[] windowsMs(SpikeTrains trials) {
    DoubleStream parts = Arrays.stream(WINDOWS_MS).map(window -> CountResiduals.inWholeBins(window, trials))
        .filter(window -> window <= trials.periodMs() / 2);
    return DoubleStream.concat(parts, DoubleStream.of(trials.periodMs())).distinct().toArray();
  }

  /** The Fano factors of a sample of the active neurons of a session, in each window. */
  static List<double[]> measure(SpikeTrains trials, double[] windowsMs) {
    SpikeTrains sample = trials.everyNth(Math.ceilDiv(trials.neurons(), MAX_NEURONS));
    int[] neurons = IntStream.range(0, sample.neurons()).toArray();
    return Arrays.stream(windowsMs).map(window -> CountResiduals.inWholeBins(window, trials)).mapToObj(window -> {
      CountResiduals counts = CountResiduals.of(sample, neurons, sample.periodMs(), window);
      return Arrays.stream(neurons).filter(i -> 1000 * counts.means()[i] > MIN_RATE_HZ * window)
          .mapToDouble(i -> counts.variances()[i] / counts.means()[i]).toArray();
    }).toList();
  }

  /** The curve of all sessions together, from the results of {@link #measure}. */
  static FanoCurve of(double[] windowsMs, List<List<double[]>> sessions) {
    double[] medians = Vectors
        .of(windowsMs.length, i -> Quantiles.of(sessions.stream().flatMapToDouble(own -> Arrays.stream(own.get(i))).toArray()).median());
    int[] known = Indices.where(medians.length, i -> medians[i] > MIN_FANO);
    return new FanoCurve(
        Vectors.select(windowsMs, known), Vectors.select(medians, known));
  }

  /** The time course that fits the curve best. */
  TimeCourse timeCourse() {
    return Arrays.stream(TIME_CONSTANTS_MS).boxed()
        .flatMap(tauMs -> Arrays.stream(CONSTANT_SHARES).mapToObj(share -> new TimeCourse(share, tauMs)))
        .filter(course -> windowsMs.length >= MIN_WINDOWS && Double.isFinite(squaredError(course)))
        .min(Comparator.comparingDouble(this::squaredError)).orElse(TYPICAL);
  }

  /** Fits F(T) = a + b T v(T), where v is the variance that is left in a window. Returns the relative error; NaN unless b is positive. */
  private double squaredError(TimeCourse course) {
    double[] weights = Arrays.stream(medians).map(fano -> 1 / fano).toArray();
    double[] rise = Vectors.of(medians.length, i -> windowsMs[i] * course.varianceInWindow(windowsMs[i]) * weights[i]);
    double[] orthogonal = weights.clone();
    Vectors.addScaled(orthogonal, rise, -Vectors.dot(weights, rise) / Vectors.dot(rise, rise));
    double intercept = Math.max(MIN_FANO, Vectors.sum(orthogonal) / Vectors.dot(orthogonal, orthogonal));
    double[] residuals = Arrays.stream(weights).map(weight -> 1 - intercept * weight).toArray();
    double slope = Vectors.dot(residuals, rise) / Vectors.dot(rise, rise);
    Vectors.addScaled(residuals, rise, -slope);
    return slope > 0 ? Vectors.dot(residuals, residuals) : Double.NaN;
  }
}
