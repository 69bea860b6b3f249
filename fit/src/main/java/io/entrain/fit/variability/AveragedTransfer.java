package io.entrain.fit.variability;

import io.entrain.engine.linalg.Roots;
import io.entrain.input.TransferFunction;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/**
 * The transfer function of a cell, averaged over trials whose input is normally distributed.
 *
 * @param deviation the standard deviation of the input
 */
record AveragedTransfer(TransferFunction cell, double deviation) {
  /** With larger currents, a cell would be silent in many trials and burst in a few. */
  private static final double MAX_DEVIATION = 0.6;

  /** Averages are sums over whole standard deviations up to this one, which is accurate for smooth functions (trapezoidal rule). */
  private static final int REACH = 5;

  private static final double[] DENSITIES =
      IntStream.rangeClosed(-REACH, REACH).mapToDouble(z -> StrictMath.exp(-0.5 * z * z) / Math.sqrt(2 * Math.PI)).toArray();

  private static final double SLOPE_RANGE = 0.02;
  private static final double TOLERANCE = 1e-4;

  /** The distance of the inputs between which {@link #compensated} interpolates. */
  private static final double GRID = 0.1;

  /** The transfer function with which the rate at an input keeps its mean and has this variance, Hz², as far as that is permitted. */
  static AveragedTransfer withVariance(TransferFunction cell, double input, double variance) {
    double meanHz = cell.rate(input);
    return new AveragedTransfer(cell, variance <= 0 ? 0 : Roots.ofIncreasing(deviation -> {
      AveragedTransfer tried = new AveragedTransfer(cell, deviation);
      return Math.sqrt(tried.average(input + tried.shift(input), hz -> (hz - meanHz) * (hz - meanHz))) - Math.sqrt(variance);
    }, 0, MAX_DEVIATION * cell.unit(), TOLERANCE * cell.unit()));
  }

  /** The slope of the mean rate, Hz for each unit of current, where it equals the rate of the cell at this input. */
  double slope(double input) {
    double shifted = input + shift(input);
    double range = SLOPE_RANGE * cell.unit();
    return (average(shifted + range, hz -> hz) - average(shifted - range, hz -> hz)) / (2 * range);
  }

  /** The mean inputs that give the same mean rates as these inputs give without variation. NaN stays. */
  double[] compensated(double[] inputs) {
    double grid = GRID * cell.unit();
    Map<Double, Double> shifts = new HashMap<>();
    return Arrays.stream(inputs).map(input -> {
      if (Double.isNaN(input)) {
        return input;
      }
      double point = Math.floor(input / grid);
      double below = shifts.computeIfAbsent(point, at -> shift(at * grid));
      double above = shifts.computeIfAbsent(point + 1, at -> shift(at * grid));
      return input + below + (above - below) * (input / grid - point);
    }).toArray();
  }

  private double shift(double input) {
    double wantedHz = cell.rate(input);
    return Roots.ofIncreasing(shift -> average(input + shift, hz -> hz) - wantedHz, -REACH * deviation, deviation, TOLERANCE * cell.unit());
  }

  private double average(double meanInput, DoubleUnaryOperator ofRate) {
    double sum = 0;
    for (int z = -REACH; z <= REACH; z++) {
      sum += DENSITIES[z + REACH] * ofRate.applyAsDouble(cell.rate(meanInput + z * deviation));
    }
    return sum;
  }
}
