package io.entrain.recordings.conversion;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import java.util.Arrays;
import java.util.BitSet;
import java.util.DoubleSummaryStatistics;

/**
 * Where the windows of the trials lie in the session, which decides whether two trials share activity. All times are NaN if they are not
 * known, and no windows overlap then.
 *
 * @param zeroS the time of the event of each trial, s
 * @param fromS the beginning of the activity that its window reads, s
 * @param toS the end of this activity, s
 */
public record TrialWindows(double[] zeroS, double[] fromS, double[] toS) {
  /** How much windows may overlap because of rounding, s. */
  static final double ROUNDING_S = 1e-6;
  /** Beginnings that count from an event of their own trial do not differ by this many windows. */
  private static final double MIN_SESSION_WINDOWS = 3;

  /** If the windows follow each other by less than this part of their length, the trials are nearly the same. */
  private static final double MIN_SPACING = 0.05;

  public static TrialWindows around(double[] zeroS, Window window) {
    return new TrialWindows(
        zeroS, Arrays.stream(zeroS).map(time -> time + window.fromS()).toArray(),
        Arrays.stream(zeroS).map(time -> time + window.toS()).toArray());
  }

  /** The windows of aligned trials. Only those that are kept count. */
  static TrialWindows of(TrialTimes times) {
    Recording recording = times.recording();
    double[] zeroS = times.zeroS();
    Window window = times.window();
    if (recording.hasOneClock()) {
      TrialWindows exact = around(zeroS, window);
      // A bin of the source that lies across a border gives some of its spikes to both sides.
      return recording instanceof BinnedRecording binned
          ? new TrialWindows(
              zeroS, Arrays.stream(exact.fromS).map(binned::binStartS).toArray(), Arrays.stream(exact.toS).map(binned::binEndS).toArray())
          : exact;
    }
    // Trials that were cut out beforehand can overlap as well, which only the times in their table show.
    Trials trials = recording.trials();
    double[] startsS = new Trials(trials.table(), trials.secondsPerUnit()).event(Trials.START);
    double[] usedS = Vectors.select(startsS, times.choice().kept());
    if (Arrays.stream(usedS).distinct().count() == usedS.length && spanASession(usedS, window, MIN_SESSION_WINDOWS)) {
      double[] ownS = trials.event(Trials.START);
      return around(Vectors.of(zeroS.length, trial -> zeroS[trial] - ownS[trial] + startsS[trial]), window);
    }
    return around(recording instanceof SpikeRecording ? zeroS : Arrays.stream(zeroS).map(_ -> Double.NaN).toArray(), window);
  }

  /** Whether times of trials are far enough apart to be on the clock of a session, and cover at least this many windows. */
  public static boolean spanASession(double[] timesS, Window window, double windows) {
    DoubleSummaryStatistics range = Arrays.stream(timesS).summaryStatistics();
    double least = Math.max(windows, MIN_SPACING * (timesS.length - 1));
    return range.getMax() - range.getMin() >= least * window.lengthS();
  }

  /** Sorts trials by time. */
  int[] inOrder(int[] trials) {
    return Indices.sortedBy(trials, trial -> zeroS[trial]);
  }

  boolean overlap(int earlier, int later) {
    return fromS[later] < toS[earlier] - ROUNDING_S;
  }

  /** The trials that must be left out so that no two folds share activity: the later one of each such pair. */
  public BitSet atBorders(int[] trials, int[] fold) {
    BitSet dropped = new BitSet();
    int last = -1;
    for (int trial : inOrder(trials)) {
      if (last >= 0 && fold[last] != fold[trial] && overlap(last, trial)) {
        dropped.set(trial);
      } else {
        last = trial;
      }
    }
    return dropped;
  }

  /** For each of these trials, the time around its event up to the nearest windows of other folds; unlimited where there are none. */
  Window[] untilOtherFolds(int[] trials, int[] fold) {
    int[] order = inOrder(trials);
    Window[] free = new Window[zeroS.length];
    for (int first = 0, end = 0; first < order.length; first = end) {
      while (end < order.length && fold[order[end]] == fold[order[first]]) {
        end++;
      }
      double beforeS = first == 0 ? Double.NEGATIVE_INFINITY : toS[order[first - 1]];
      double afterS = end == order.length ? Double.POSITIVE_INFINITY : fromS[order[end]];
      for (int trial : Arrays.copyOfRange(order, first, end)) {
        free[trial] = Double.isNaN(zeroS[trial])
            ? new Window(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY)
            : new Window(beforeS - zeroS[trial] - ROUNDING_S, afterS - zeroS[trial] + ROUNDING_S);
      }
    }
    return free;
  }
}
