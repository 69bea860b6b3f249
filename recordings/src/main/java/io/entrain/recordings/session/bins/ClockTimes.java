package io.entrain.recordings.session.bins;

import io.entrain.engine.linalg.Quantiles;
import io.entrain.recordings.session.spikes.SpikeLabels;
import java.util.Arrays;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The different times that the rows of a table have on each clock, in ascending order. */
final class ClockTimes {
  /** Times that differ by less are the same, s. */
  private static final double SAME_S = 1e-6;
  /** A time may miss the grid by this fraction of a step, because frames jitter and times are rounded. */
  private static final double MAX_JITTER = 0.34;
  /** Without jitter, it misses the grid by at most this fraction. */
  static final double MAX_ROUNDING = 0.05;
  /** Only so many steps are counted across a gap, because the errors of their lengths add up. */
  private static final double MAX_MULTIPLE = 4.5;
  private static final double MIN_ON_GRID = 0.98;

  private final double[][] timesS;

  /** Takes the first {@code rows} rows. */
  ClockTimes(double[] rowTimesS, int rows, SpikeLabels clocks) {
    int[] counts = new int[clocks.values().size()];
    for (int row = 0; row < rows; row++) {
      counts[clocks.code(row)]++;
    }
    timesS = Arrays.stream(counts).mapToObj(double[]::new).toArray(double[][]::new);
    Arrays.fill(counts, 0);
    for (int row = 0; row < rows; row++) {
      int clock = clocks.code(row);
      timesS[clock][counts[clock]++] = rowTimesS[row];
    }
    Arrays.setAll(timesS, clock -> distinct(timesS[clock]));
  }

  private static double[] distinct(double[] timesS) {
    Arrays.sort(timesS);
    int count = 0;
    for (double timeS : timesS) {
      if (count == 0 || !(timeS - timesS[count - 1] < SAME_S)) {
        timesS[count++] = timeS;
      }
    }
    return Arrays.copyOf(timesS, count);
  }

  /** The times of a clock. Not copied. */
  double[] of(int clock) {
    return timesS[clock];
  }

  /** The position of a time among those of its clock. */
  int position(int clock, double timeS) {
    int found = Arrays.binarySearch(timesS[clock], timeS);
    return found < 0 ? -found - 2 : found;
  }

  /** The intervals between successive times of all clocks, s. */
  double[] intervalsS() {
    return Arrays.stream(timesS).flatMapToDouble(own -> IntStream.range(1, own.length).mapToDouble(i -> own[i] - own[i - 1])).toArray();
  }

  /** The step of the grid on which the times lie, s; empty if there is none. Points of the grid may be missing. */
  OptionalDouble stepS() {
    double[] intervalsS = intervalsS();
    if (intervalsS.length == 0 || Arrays.stream(intervalsS).anyMatch(Double::isNaN)) {
      return OptionalDouble.empty();
    }
    Quantiles quantiles = Quantiles.of(intervalsS);
    return DoubleStream.of(0.5, 0.05, 0).map(quantiles::at).map(guessS -> meanNear(guessS, intervalsS))
        .filter(stepS -> isStep(stepS, intervalsS)).findFirst();
  }

  private static double meanNear(double guessS, double[] intervalsS) {
    return Arrays.stream(intervalsS).filter(intervalS -> Math.rint(intervalS / guessS) == 1).average().orElse(guessS);
  }

  /** Either all intervals are multiples of the step, or most are short and nearly all of these are about a multiple. */
  private static boolean isStep(double stepS, double[] intervalsS) {
    int exact = 0;
    int near = 0;
    int shortIntervals = 0;
    for (double intervalS : intervalsS) {
      double steps = intervalS / stepS;
      double error = Math.abs(steps - Math.max(1, Math.rint(steps)));
      exact += error < MAX_ROUNDING ? 1 : 0;
      shortIntervals += steps < MAX_MULTIPLE ? 1 : 0;
      near += steps < MAX_MULTIPLE && error < MAX_JITTER ? 1 : 0;
    }
    return exact == intervalsS.length || 5 * shortIntervals >= intervalsS.length && near >= MIN_ON_GRID * shortIntervals;
  }
}
