package io.entrain.result;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * An axis of a panel. Each renderer chooses the ticks for the room that it has.
 *
 * @param label the quantity and its unit; may be empty
 * @param whole whether only whole numbers make sense as ticks
 * @param names stand in place of the numbers 0, 1 and so on; empty for an axis with numbers
 * @param inverted whether a y axis runs from the top downwards
 */
public record Axis(String label, double lower, double upper, boolean whole, List<String> names, boolean inverted) {

  private static final double MARGIN = 0.06;
  private static final int MAX_NAME_LENGTH = 28;

  /** An axis over exactly this range. */
  public static Axis of(String label, double lower, double upper) {
    return new Axis(label, lower, upper, false, List.of(), false);
  }

  /** An axis with a small margin around the finite values. A single value, or none, gets a range of 1. */
  public static Axis around(String label, double[]... values) {
    DoubleSummaryStatistics range = range(values);
    double lower = range.getMin();
    double upper = range.getMax();
    if (range.getCount() == 0) {
      return of(label, 0, 1);
    }
    double margin = upper - lower <= 1e-9 * Math.max(Math.abs(lower), Math.abs(upper)) ? 0.5 : MARGIN * (upper - lower);
    return of(label, lower - margin, upper + margin);
  }

  /** An axis that starts at 0, for a quantity that cannot be negative. */
  public static Axis fromZero(String label, double[]... values) {
    double highest = range(values).getMax();
    return of(label, 0, highest > 0 ? highest * (1 + MARGIN) : 1);
  }

  /** An axis for rows that are counted from 1, from the top. */
  public static Axis rows(String label, int count) {
    return new Axis(label, 0.5, count + 0.5, true, List.of(), true);
  }

  /** An axis with a place for each name, from the top or the left. */
  public static Axis named(String label, List<String> names) {
    return new Axis(label, -0.5, names.size() - 0.5, true, names, true);
  }

  /** Names from users, without the middle of those that would take the room of the panel. */
  public static List<String> shortened(List<String> names) {
    return names.stream().map(name -> Words.shortened(name, MAX_NAME_LENGTH)).toList();
  }

  public Axis withWholeTicks() {
    return new Axis(label, lower, upper, true, names, inverted);
  }

  private static DoubleSummaryStatistics range(double[]... values) {
    return Arrays.stream(values).flatMapToDouble(Arrays::stream).filter(Double::isFinite).summaryStatistics();
  }
}
