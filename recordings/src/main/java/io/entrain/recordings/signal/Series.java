package io.entrain.recordings.signal;

import static io.entrain.recordings.signal.Track.seconds;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One channel of a track as a function of time, with the gaps in which it is not known. */
abstract sealed class Series permits SmoothSeries, HeldSeries {
  /** A gap is bridged if it is no longer than this time, or than a few of the usual intervals. */
  static final double MAX_GAP_S = 0.1;
  private static final double MAX_GAP_INTERVALS = 2.5;

  /** Files often have their times in whole milliseconds. */
  private static final double ROUNDING_S = 0.001;

  /** Why a series is not known. */
  enum Cause {
    /** The time is before all rows, or after them. */
    OUTSIDE,
    /** There are no rows at this time. */
    NO_ROWS,
    /** The rows have no numbers. */
    LOST
  }

  record Gap(double fromS, double toS, Cause cause) {
    String text() {
      if (fromS == Double.NEGATIVE_INFINITY) {
        return toS == Double.POSITIVE_INFINITY ? "it has no values" : "its values begin at " + seconds(toS);
      }
      return toS == Double.POSITIVE_INFINITY
          ? "its values end at " + seconds(fromS)
          : "it has a gap from " + seconds(fromS) + " to " + seconds(toS);
    }
  }

  /** In the order of time. */
  private final List<Gap> gaps = new ArrayList<>();

  static boolean isBridged(double lengthS, double intervalS) {
    return lengthS <= Math.max(MAX_GAP_S, MAX_GAP_INTERVALS * intervalS) + ROUNDING_S;
  }

  final void addGap(double fromS, double toS, Cause cause) {
    gaps.add(new Gap(fromS, toS, cause));
  }

  /** The index of the first gap that ends after a time. */
  private int nextGap(double timeS) {
    int low = 0;
    int high = gaps.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (gaps.get(middle).toS > timeS) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  /** The first gap in a window; empty if the series covers it. */
  final Optional<Gap> gap(double fromS, double toS) {
    int next = nextGap(fromS + slackS());
    return next < gaps.size() && gaps.get(next).fromS < toS - slackS() ? Optional.of(gaps.get(next)) : Optional.empty();
  }

  /** The value in each step of a window without a gap. Where a gap begins in a margin, the last value holds. */
  final double[] steps(double fromS, int steps) {
    int next = nextGap(fromS + slackS());
    return steps(
        fromS, steps, next == 0 ? Double.NEGATIVE_INFINITY : gaps.get(next - 1).toS,
        next == gaps.size() ? Double.POSITIVE_INFINITY : gaps.get(next).fromS);
  }

  /** The same from the values between two times only. */
  abstract double[] steps(double fromS, int steps, double knownFromS, double knownToS);

  /** How far a window may reach into a gap. */
  abstract double slackS();
}
