package io.entrain.fit.pulses;

import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.data.RateTable;
import java.util.function.IntUnaryOperator;

/**
 * The clock by which hidden neurons run through an interval between two events. It runs while the recorded rates have still to change in
 * this interval, and slows down as they settle. So it stands during a stationary baseline or delay, and runs through a ramp.
 *
 * <pre>speed = min(1, sqrt(remaining / tolerance))</pre>
 *
 * <p>The remaining change is the sum of squares that the rates would lose if they were constant for the rest of the interval, as a fraction
 * of that of the whole trials. All conditions have the same clock.
 */
final class IntervalClock {
  private static final double TOLERANCE = 0.05;

  private IntervalClock() {}

  /**
   * Returns the reading of the clock in each bin since the beginning of an interval, in bins.
   *
   * @param first the first bin of the interval in each condition
   * @param end the bin after its last one
   */
  static double[] readings(RateTable rates, IntUnaryOperator first, IntUnaryOperator end) {
    double tolerated = 0;
    double[] remaining = new double[rates.bins()];
    for (int condition = 0; condition < rates.conditions(); condition++) {
      tolerated += TOLERANCE * remainingSquares(rates, condition, 0, rates.bins())[0];
      Vectors.addScaled(remaining, remainingSquares(rates, condition, first.applyAsInt(condition), end.applyAsInt(condition)), 1);
    }
    double[] readings = new double[rates.bins()];
    for (int bin = 1; bin < readings.length; bin++) {
      double speed = remaining[bin - 1] >= tolerated ? 1 : Math.sqrt(remaining[bin - 1] / tolerated);
      readings[bin] = readings[bin - 1] + speed;
    }
    return readings;
  }

  /** For each bin from {@code first} on, the sum of the squared deviations from the mean rates between it and {@code end} (Welford). */
  private static double[] remainingSquares(RateTable rates, int condition, int first, int end) {
    double[] squares = new double[rates.bins()];
    double[] meansHz = new double[rates.neurons()];
    double sum = 0;
    for (int bin = end - 1; bin >= first; bin--) {
      int count = end - bin;
      for (int neuron = 0; neuron < meansHz.length; neuron++) {
        double deviation = rates.hz(condition, bin, neuron) - meansHz[neuron];
        meansHz[neuron] += deviation / count;
        sum += deviation * deviation * (count - 1) / count;
      }
      squares[bin - first] = sum;
    }
    return squares;
  }
}
