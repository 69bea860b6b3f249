package io.entrain.training.experiment;

import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.SignalLayout;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A set of functions of the signals of a trial. Each is a predictor of a regression, and the rate of an input neuron.
 *
 * @param signal the index of the signal that they follow; -1 for the time
 * @param columns one channel of the signals, or two whose combinations count
 * @param knots for each of them, the values that lie evenly on the axis of the splines
 * @param intervals of the quadratic B-splines along each axis, of which there are two more than intervals
 * @param aheadS the signal is read so much later; below 0, it is a delayed copy
 * @param conditions the number of conditions that have their own copies of the functions; 1 if all share them
 * @param scale multiplies all of them, usually so that the largest value in the training trials is 1
 * @param lags the cosines of a filter; null for the other kinds
 */
public record SignalFeatures(
    Kind kind, int signal, List<Integer> columns, List<List<Double>> knots, int intervals, double aheadS, int conditions, double scale,
    @Nullable Lags lags) {

  /** Events that are longer ago are not told apart, but only counted. */
  private static final double MEMORY_S = 1.8;

  /** The splines of the time since an event are four times as wide at this time as at the event. */
  private static final double WIDENING_S = 0.6;

  /** What the functions follow. */
  public enum Kind {
    /** The time in the window. */
    TIME,
    /** The value of a time series (tuning curves). */
    VALUE,
    /** The times since all earlier events. */
    HISTORY,
    /** The number of events in the last step. */
    EVENT,
    /** The events, or the value of a time series, at a range of lags. */
    FILTER,
    /** The square of the distance of a time series from its middle knot, at a range of lags. */
    SQUARE_FILTER,
    /** The value of a time series times the scale, which may be negative, where this product is positive. */
    RECTIFIED
  }

  /** Features that are no filter. */
  public SignalFeatures(
      Kind kind, int signal, List<Integer> columns, List<List<Double>> knots, int intervals, double aheadS, int conditions, double scale) {
    this(kind, signal, columns, knots, intervals, aheadS, conditions, scale, null);
  }

  /** One sign of a channel with this range of values. */
  public static SignalFeatures rectified(int signal, int column, double lowest, double highest, double scale) {
    return new SignalFeatures(Kind.RECTIFIED, signal, List.of(column), List.of(List.of(lowest, highest)), 0, 0, 1, scale);
  }

  /** The lags, if these features are a filter. */
  public Optional<Lags> filter() {
    return Optional.ofNullable(lags);
  }

  /** The number of functions of one condition. */
  private int ofCondition() {
    int splines = intervals + 2;
    return lags != null
        ? lags.size()
        : kind == Kind.EVENT || kind == Kind.RECTIFIED ? 1 : columns.size() == 2 ? splines * splines : splines;
  }

  public int size() {
    return conditions * ofCondition();
  }

  public SignalFeatures with(double otherAheadS, int otherConditions, double otherScale) {
    return new SignalFeatures(kind, signal, columns, knots, intervals, otherAheadS, otherConditions, otherScale, lags);
  }

  /** This filter with other cosines, and without a scale. */
  public SignalFeatures with(Lags other) {
    return new SignalFeatures(kind, signal, columns, knots, intervals, aheadS, conditions, 1, other);
  }

  /** Adds the functions at ascending times after the beginning of the window to {@code rows}, from the column {@code first} on. */
  public void addTo(double[][] rows, int first, double[] timesS, SignalLayout layout, float[] trial, int condition) {
    int at = first + (conditions > 1 ? condition : 0) * ofCondition();
    int width = layout.width();
    int lastStep = layout.steps() - 1;
    if (lags != null) {
      addFilter(rows, at, timesS, lags, Vectors.of(lastStep + 1, step -> filtered(trial[step * width + columns.getFirst()])));
      return;
    }
    if (kind == Kind.HISTORY) {
      int column = columns.getFirst();
      int[] steps = IntStream.rangeClosed(0, lastStep).filter(step -> trial[step * width + column] != 0).toArray();
      addHistory(rows, at, timesS, steps, IntStream.of(steps).mapToDouble(step -> trial[step * width + column]).toArray());
      return;
    }
    double[] across = new double[intervals + 2];
    for (int row = 0; row < rows.length; row++) {
      int step = Math.clamp(SignalLayout.step(timesS[row] + aheadS), 0, lastStep);
      if (kind == Kind.TIME) {
        addSplines(rows[row], at, timesS[row] / layout.timing().lengthS(), scale);
      } else if (kind == Kind.EVENT) {
        // The first row of the inputs lasts for the whole lead-in, which would multiply its events.
        rows[row][at] += row == 0 ? 0 : scale * trial[(step - 1) * width + columns.getFirst()];
      } else if (kind == Kind.RECTIFIED) {
        rows[row][at] += Math.max(0, scale * trial[step * width + columns.getFirst()]);
      } else if (columns.size() == 1) {
        addSplines(rows[row], at, place(0, trial[step * width + columns.getFirst()]), scale);
      } else {
        int from = addSplines(across, 0, place(0, trial[step * width + columns.getFirst()]), scale);
        double second = place(1, trial[step * width + columns.getLast()]);
        for (int spline = from; spline < from + 3; spline++) {
          addSplines(rows[row], at + spline * across.length, second, across[spline]);
          across[spline] = 0;
        }
      }
    }
  }

  /** What a filter reads of a value. Events have no knots, and count as they are. */
  private double filtered(double value) {
    if (knots.isEmpty()) {
      return value;
    }
    double place = Math.clamp(place(0, value), 0, 1);
    return kind == Kind.SQUARE_FILTER ? (2 * place - 1) * (2 * place - 1) : place;
  }

  /** A cosine gives a weighted sum of events, and a weighted mean of a time series. */
  private void addFilter(double[][] rows, int at, double[] timesS, Lags cosines, double[] values) {
    double[] heights = cosines.heights();
    double[] scaled = Vectors.divided(heights, (knots.isEmpty() ? 1 : Vectors.sum(heights)) / scale);
    for (int row = 0; row < rows.length; row++) {
      cosines.addConvolutions(rows[row], at, values, SignalLayout.step(timesS[row]), scaled);
    }
  }

  private void addHistory(double[][] rows, int at, double[] timesS, int[] steps, double[] counts) {
    int recent = 0;
    double earlier = 0;
    for (int row = 0; row < rows.length; row++) {
      while (recent < steps.length && SignalLayout.timeS(steps[recent]) < timesS[row] - MEMORY_S) {
        earlier += counts[recent++];
      }
      addSplines(rows[row], at, 1, scale * earlier);
      for (int event = recent; event < steps.length && SignalLayout.timeS(steps[event]) < timesS[row]; event++) {
        double agoS = timesS[row] - SignalLayout.timeS(steps[event]);
        addSplines(rows[row], at, agoS / (agoS + WIDENING_S) * (MEMORY_S + WIDENING_S) / MEMORY_S, scale * counts[event]);
      }
    }
  }

  /** Where a value lies on an axis, from 0 to 1. */
  private double place(int axis, double value) {
    List<Double> own = knots.get(axis);
    int upper = 1;
    while (upper < own.size() - 1 && own.get(upper) < value) {
      upper++;
    }
    return (upper - 1 + (value - own.get(upper - 1)) / (own.get(upper) - own.get(upper - 1))) / (own.size() - 1);
  }

  /** Adds the three splines that are not 0 at a place from 0 to 1, whose sum is {@code height}. Returns the number of the first one. */
  private int addSplines(double[] row, int at, double place, double height) {
    double position = Math.clamp(place, 0, 1) * intervals;
    int interval = Math.min((int) position, intervals - 1);
    double within = position - interval;
    row[at + interval] += height * (1 - within) * (1 - within) / 2;
    row[at + interval + 1] += height * (0.5 + within * (1 - within));
    row[at + interval + 2] += height * within * within / 2;
    return interval;
  }
}
