package io.entrain.fit.signals;

import io.entrain.engine.linalg.Vectors;
import io.entrain.input.TransferFunction;

/** A transfer function as tables in both directions, for the millions of values of single trials. */
public final class RateCurve {
  private static final int POINTS = 256;
  private static final double LOWEST_HZ = 0.05;

  /** The tables end at the rate with this input, in units of the threshold above rest. */
  private static final double HIGHEST_INPUT = 8;

  private final double lowestLog = StrictMath.log(LOWEST_HZ);
  private final double highestLog;
  private final double[] inputs;
  private final double[] ratesHz;
  private final double[] logSlopes;

  public RateCurve(TransferFunction cell) {
    double highestHz = cell.rateAboveRest(HIGHEST_INPUT);
    highestLog = StrictMath.log(highestHz);
    inputs = Vectors.of(
        POINTS, i -> cell.meanInput(Math.min(highestHz, StrictMath.exp(lowestLog + (highestLog - lowestLog) * i / (POINTS - 1)))));
    ratesHz = Vectors.of(POINTS, i -> cell.rate(inputs[0] + (inputs[POINTS - 1] - inputs[0]) * i / (POINTS - 1)));
    double inputStep = (inputs[POINTS - 1] - inputs[0]) / (POINTS - 1);
    logSlopes = Vectors.of(POINTS, i -> {
      int lower = Math.max(0, i - 1);
      int upper = Math.min(POINTS - 1, i + 1);
      return StrictMath.log(Math.max(LOWEST_HZ, ratesHz[upper]) / Math.max(LOWEST_HZ, ratesHz[lower])) / ((upper - lower) * inputStep);
    });
  }

  /** The mean input for a rate, of which this is the natural logarithm in Hz. */
  double input(double logRate) {
    return interpolate(inputs, (logRate - lowestLog) / (highestLog - lowestLog));
  }

  public double rateHz(double input) {
    return interpolate(ratesHz, share(input));
  }

  /** The derivative of the logarithm of the rate. Beyond the tables it is that at their end, so that a regression finds its way back. */
  double logSlope(double input) {
    return interpolate(logSlopes, share(input));
  }

  private double share(double input) {
    return (input - inputs[0]) / (inputs[POINTS - 1] - inputs[0]);
  }

  private static double interpolate(double[] table, double share) {
    double position = Math.clamp(share, 0, 1) * (POINTS - 1);
    int lower = Math.min((int) position, POINTS - 2);
    return table[lower] + (position - lower) * (table[lower + 1] - table[lower]);
  }
}
