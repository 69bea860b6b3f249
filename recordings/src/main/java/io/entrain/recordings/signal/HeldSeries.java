package io.entrain.recordings.signal;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.SignalLayout;
import java.util.stream.IntStream;

/** A value that stays until the next row. A step has its mean over time. */
final class HeldSeries extends Series {
  /** When each row that is not lost begins, and its value. */
  private final double[] timesS;
  private final double[] values;

  HeldSeries(Track track, int channel) {
    double[] all = track.channels().get(channel);
    int[] known = Indices.where(all.length, row -> Track.isKnown(all[row]));
    timesS = Vectors.of(known.length, i -> track.beginningS(known[i]));
    values = Vectors.select(all, known);
    if (known.length == 0) {
      addGap(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY, Cause.LOST);
      return;
    }
    addGap(Double.NEGATIVE_INFINITY, timesS[0], Cause.NO_ROWS);
    boolean sampled = track.isSampled() || repeatsItself(track, all);
    double endS = sampled ? track.beginningS(all.length - 1) + track.intervalS() : Double.POSITIVE_INFINITY;
    for (int i = 0; i < known.length; i++) {
      boolean last = i + 1 == known.length;
      double nextS = last ? endS : timesS[i + 1];
      boolean lost = known[i] + 1 < (last ? all.length : known[i + 1]);
      if (lost && !isBridged(nextS - track.beginningS(known[i] + 1), 0)) {
        addGap(track.beginningS(known[i] + 1), nextS, Cause.LOST);
      }
    }
    if (sampled) {
      addGap(endS, Double.POSITIVE_INFINITY, Cause.OUTSIDE);
    }
  }

  /** Frequent rows that mostly repeat their value are samples, which end with the recording. The last of a list of changes stays. */
  private static boolean repeatsItself(Track track, double[] all) {
    return track.intervalS() <= MAX_GAP_S
        && 2 * IntStream.range(1, all.length).filter(row -> all[row] == all[row - 1]).count() > all.length;
  }

  @Override
  double slackS() {
    return SignalLayout.STEP_S / 2;
  }

  @Override
  double[] steps(double fromS, int steps, double knownFromS, double knownToS) {
    int end = Track.firstFrom(timesS, knownToS);
    int first = Math.min(Track.firstFrom(timesS, knownFromS), end - 1);
    double[] result = new double[steps];
    int row = Math.clamp(Track.firstFrom(timesS, fromS + SignalLayout.timeS(-1)) - 1L, first, end - 1);
    for (double at = 0; at < steps; row++) {
      double until = row + 1 == end ? steps : Math.min(steps, place(timesS[row + 1] - fromS));
      while (at < until) {
        double next = Math.min(until, Math.floor(at) + 1);
        result[(int) at] += (next - at) * values[row];
        at = next;
      }
    }
    return result;
  }

  /** A time after the beginning of the window in steps, without the rounding error that would blur an edge between two of them. */
  private static double place(double timeS) {
    return Math.rint(1e6 * timeS / SignalLayout.STEP_S) / 1e6 + SignalLayout.MARGIN;
  }
}
