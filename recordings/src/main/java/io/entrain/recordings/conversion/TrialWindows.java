package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.JsonFields;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.ConvertedRecording.Session;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.TrialEvents;
import io.entrain.recordings.TrialOverlap;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import java.nio.file.Path;
import java.util.Arrays;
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
    if (areOnOneClock(Vectors.select(startsS, times.choice().kept()), window)) {
      double[] ownS = trials.event(Trials.START);
      return around(Vectors.of(zeroS.length, trial -> zeroS[trial] - ownS[trial] + startsS[trial]), window);
    }
    return around(recording instanceof SpikeRecording ? zeroS : Arrays.stream(zeroS).map(_ -> Double.NaN).toArray(), window);
  }

  /**
   * The windows of the trials that a session of a converted recording uses, in the order in which their activity is stored. They are known
   * if the table of trials has them on the clock of the session.
   *
   * @param file the recording, for messages
   */
  public static TrialWindows stored(Path file, Session recording, SessionPart session) {
    double[] tasks = recording.trials().numbers(ConvertedRecording.TASK);
    int[] used = Indices.sortedBy(Indices.where(session.trials(), trial -> tasks[trial] > 0), trial -> tasks[trial]);
    Timing timing = recording.timing();
    Window window = new Window(timing.startS(), timing.startS() + timing.lengthS());
    TrialWindows unknown = around(Vectors.of(used.length, _ -> Double.NaN), window);
    if (used.length == 0 || !recording.provenanceTree().has("settings")) {
      return unknown;
    }
    JsonFields settings = recording.settings(file);
    AttributeTable table = recording.trials().select(used);
    Trials trials = new Trials(table, TrialEvents.secondsPerUnit(table, settings)[0]);
    double[] eventsS = trials.event(settings.has(TrialEvents.ALIGNMENT) ? settings.text(TrialEvents.ALIGNMENT) : Trials.START);
    double[] startsS = trials.event(Trials.START);
    boolean ownClocks = Arrays.stream(startsS).allMatch(Double::isFinite) && !spanASession(startsS, window, 0);
    return !ownClocks && areOnOneClock(eventsS, window) ? around(eventsS, window) : unknown;
  }

  private static boolean areOnOneClock(double[] timesS, Window window) {
    return Arrays.stream(timesS).distinct().count() == timesS.length && spanASession(timesS, window, MIN_SESSION_WINDOWS);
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

  /** Which of these trials share activity. They get new numbers. */
  public TrialOverlap overlap(int[] trials) {
    return TrialOverlap.of(Vectors.select(fromS, trials), Vectors.select(toS, trials));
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
            : new Window(beforeS - zeroS[trial] - TrialOverlap.ROUNDING_S, afterS - zeroS[trial] + TrialOverlap.ROUNDING_S);
      }
    }
    return free;
  }
}
