package io.entrain.recordings.session;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * When each unit was observed. At other times, it is not known whether it fired.
 *
 * @param bounds beginning and end of the intervals of each unit, ascending and apart from each other, s; without units: all were observed
 *     always. Not copied
 */
public record ObservedTimes(double[][] bounds) {
  /** All units were observed always. */
  public static final ObservedTimes ALWAYS = new ObservedTimes(new double[0][]);

  /** How much of a bin may be outside of an interval because of rounding, s. */
  private static final double ROUNDING_S = 1e-6;

  /**
   * Intervals in any order. Those that touch are joined.
   *
   * @param intervals for each unit, the beginning and end of each interval, s
   */
  public static ObservedTimes of(double[][][] intervals) {
    return new ObservedTimes(Arrays.stream(intervals).map(ObservedTimes::joined).toArray(double[][]::new));
  }

  /** The same intervals for all units. */
  public static ObservedTimes ofAll(int units, double[][] intervals) {
    return new ObservedTimes(Collections.nCopies(units, joined(intervals)).toArray(double[][]::new));
  }

  private static double[] joined(double[][] intervals) {
    double[] bounds = new double[2 * intervals.length];
    int count = 0;
    for (double[] interval : Arrays.stream(intervals).filter(interval -> interval[0] < interval[1])
        .sorted(Comparator.comparingDouble(interval -> interval[0])).toList()) {
      if (count > 0 && interval[0] <= bounds[count - 1] + ROUNDING_S) {
        bounds[count - 1] = Math.max(bounds[count - 1], interval[1]);
      } else {
        bounds[count++] = interval[0];
        bounds[count++] = interval[1];
      }
    }
    return Arrays.copyOf(bounds, count);
  }

  public boolean isAlways() {
    return bounds.length == 0;
  }

  /** All other times. There must be units. */
  public ObservedTimes complement() {
    return new ObservedTimes(Arrays.stream(bounds).map(own -> {
      double[] others = new double[own.length + 2];
      System.arraycopy(own, 0, others, 1, own.length);
      others[0] = Double.NEGATIVE_INFINITY;
      others[others.length - 1] = Double.POSITIVE_INFINITY;
      return others;
    }).toArray(double[][]::new));
  }

  /** The times that are in both. */
  ObservedTimes intersection(ObservedTimes other) {
    if (isAlways() || other.isAlways()) {
      return isAlways() ? other : this;
    }
    return new ObservedTimes(
        IntStream.range(0, bounds.length).mapToObj(unit -> intersection(bounds[unit], other.bounds[unit])).toArray(double[][]::new));
  }

  private static double[] intersection(double[] one, double[] other) {
    DoubleStream.Builder common = DoubleStream.builder();
    int i = 0;
    int j = 0;
    while (i < one.length && j < other.length) {
      double from = Math.max(one[i], other[j]);
      double to = Math.min(one[i + 1], other[j + 1]);
      if (from < to) {
        common.add(from).add(to);
      }
      if (one[i + 1] < other[j + 1]) {
        i += 2;
      } else {
        j += 2;
      }
    }
    return common.build().toArray();
  }

  /** The same intervals, so much later, s. */
  ObservedTimes shifted(double offsetS) {
    return new ObservedTimes(
        Arrays.stream(bounds).map(own -> Arrays.stream(own).map(time -> time + offsetS).toArray()).toArray(double[][]::new));
  }

  /** Whether a unit was observed during the whole time. */
  public boolean contains(int unit, double fromS, double toS) {
    if (isAlways()) {
      return true;
    }
    int next = next(unit, fromS);
    return next % 2 == 1 && toS <= bounds[unit][next] + ROUNDING_S;
  }

  /** Whether a unit was observed during a part of the time. */
  boolean overlaps(int unit, double fromS, double toS) {
    if (isAlways()) {
      return true;
    }
    int next = next(unit, fromS);
    return next % 2 == 1 || next < bounds[unit].length && bounds[unit][next] < toS - ROUNDING_S;
  }

  /** For how long a unit was observed between two times, s. */
  public double durationS(int unit, double fromS, double toS) {
    double[] window = {fromS, toS};
    double[] own = isAlways() ? window : intersection(bounds[unit], window);
    return IntStream.range(0, own.length / 2).mapToDouble(i -> own[2 * i + 1] - own[2 * i]).sum();
  }

  /** Index of the first bound of a unit after a time. It is odd if the time is in an interval. */
  private int next(int unit, double timeS) {
    int at = Arrays.binarySearch(bounds[unit], timeS + ROUNDING_S);
    return at < 0 ? -at - 1 : at + 1;
  }
}
