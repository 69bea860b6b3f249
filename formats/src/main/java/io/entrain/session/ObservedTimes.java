package io.entrain.session;

import java.util.Arrays;
import java.util.Comparator;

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

  private static double[] joined(double[][] intervals) {
    double[] bounds = new double[2 * intervals.length];
    int count = 0;
    for (double[] interval : Arrays.stream(intervals).sorted(Comparator.comparingDouble(interval -> interval[0])).toList()) {
      if (count > 0 && interval[0] <= bounds[count - 1] + ROUNDING_S) {
        bounds[count - 1] = Math.max(bounds[count - 1], interval[1]);
      } else {
        bounds[count++] = interval[0];
        bounds[count++] = interval[1];
      }
    }
    return Arrays.copyOf(bounds, count);
  }

  /** Whether a unit was observed during the whole time. */
  public boolean contains(int unit, double fromS, double toS) {
    if (bounds.length == 0) {
      return true;
    }
    double[] own = bounds[unit];
    int after = Arrays.binarySearch(own, fromS + ROUNDING_S);
    after = after < 0 ? -after - 1 : after + 1;
    return after % 2 == 1 && toS <= own[after] + ROUNDING_S;
  }
}
