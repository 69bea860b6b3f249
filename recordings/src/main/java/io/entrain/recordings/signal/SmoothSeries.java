package io.entrain.recordings.signal;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.SignalLayout;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;

/** Samples of a continuous quantity. A step has the mean of its samples; if they are rarer than the steps, they are interpolated. */
final class SmoothSeries extends Series {
  /** Rounded angles may span a little more than a turn. */
  static final double MAX_TURNS = 1.001;

  /** The samples that are not lost. */
  private final double[] timesS;
  private final double[] values;

  private final double intervalS;
  private final double turn;

  /** Where the turn begins in which the angles lie; NaN if they span several turns, or are no angles. */
  private final double lowest;

  /** {@code turn}: that of an angle, which takes the short way between two samples; otherwise 0. */
  SmoothSeries(Track track, int channel, double turn) {
    double[] all = track.channels().get(channel);
    int[] known = Indices.where(all.length, row -> Track.isKnown(all[row]));
    timesS = known.length == all.length ? track.timesS() : Vectors.select(track.timesS(), known);
    values = known.length == all.length ? all : Vectors.select(all, known);
    intervalS = track.intervalS();
    DoubleSummaryStatistics range = Arrays.stream(values).summaryStatistics();
    this.turn = range.getMax() - range.getMin() > 2 * MAX_TURNS * turn ? 0 : turn; // the angle of a wheel adds up its turns
    lowest = turn > 0 && range.getMax() - range.getMin() <= MAX_TURNS * turn
        ? (Math.rint(2 * (range.getMin() + range.getMax()) / turn) - 2) * turn / 4
        : Double.NaN;
    if (known.length == 0) {
      addGap(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY, all.length == 0 ? Cause.OUTSIDE : Cause.LOST);
    } else {
      findGaps(track.timesS(), known);
    }
  }

  /** A few lost samples at either end are bridged, too. */
  private void findGaps(double[] rowsS, int[] known) {
    boolean begins = isBridged(timesS[0] - rowsS[0], 0);
    addGap(Double.NEGATIVE_INFINITY, begins ? rowsS[0] : timesS[0], begins ? Cause.OUTSIDE : Cause.LOST);
    for (int i = 1; i < timesS.length; i++) {
      if (!isBridged(timesS[i] - timesS[i - 1], intervalS)) {
        addGap(timesS[i - 1], timesS[i], known[i] - known[i - 1] > 1 ? Cause.LOST : Cause.NO_ROWS);
      }
    }
    double lastS = timesS[timesS.length - 1];
    boolean ends = isBridged(rowsS[rowsS.length - 1] - lastS, 0);
    addGap(ends ? rowsS[rowsS.length - 1] : lastS, Double.POSITIVE_INFINITY, ends ? Cause.OUTSIDE : Cause.LOST);
  }

  @Override
  double slackS() {
    return intervalS + 1e-6;
  }

  @Override
  double[] steps(double fromS, int steps, double knownFromS, double knownToS) {
    int first = Track.firstFrom(timesS, knownFromS);
    int end = Track.firstFrom(timesS, Math.nextUp(knownToS));
    int leastSamples = intervalS < 0.999 * SignalLayout.STEP_S ? 1 : 2;
    double[] result = new double[steps];
    int next = Math.clamp(Track.firstFrom(timesS, fromS + SignalLayout.timeS(-1)), first, end);
    for (int step = -1; step < steps; step++) {
      int own = next;
      while (next < end && SignalLayout.step(timesS[next] - fromS) <= step) {
        next++;
      }
      if (step >= 0) {
        double centreS = fromS + SignalLayout.timeS(step);
        int after = own < next && timesS[own] <= centreS ? next : own;
        result[step] = next - own >= leastSamples
            ? mean(own, next)
            : interpolated(Math.max(first, after - 1), Math.min(after, end - 1), centreS);
      }
    }
    return result;
  }

  private double mean(int from, int to) {
    double sum = 0;
    for (int sample = from; sample < to; sample++) {
      sum += near(values[sample], values[from]);
    }
    return inTurn(sum / (to - from));
  }

  private double interpolated(int before, int after, double timeS) {
    double share = after == before ? 0 : (timeS - timesS[before]) / (timesS[after] - timesS[before]);
    return inTurn((1 - share) * values[before] + share * near(values[after], values[before]));
  }

  /** The same angle within half a turn of another one. */
  private double near(double value, double other) {
    return turn == 0 ? value : value - turn * Math.rint((value - other) / turn);
  }

  private double inTurn(double value) {
    return Double.isNaN(lowest) ? value : near(value, lowest + turn / 2);
  }
}
