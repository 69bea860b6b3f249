package io.entrain.recordings.conversion;

import static io.entrain.attributes.AttributeTable.cell;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.config.UnknownColumnException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.TrialOverlap;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.session.BinnedRecording;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The window of each trial on the clock of the recording, and which trials have one with data.
 *
 * @param event the column of the trials with the event that they are aligned to
 * @param zeroS the time of this event in each trial, s
 * @param choice later steps drop further trials from it
 * @param notes what the user should know about the trials; later steps add to them
 */
record TrialTimes(Recording recording, String event, double[] zeroS, Window window, Timing timing, Choice choice, List<String> notes) {
  private static final int MAX_ROWS = 100_000;
  private static final int MAX_REASONS = 5;

  /** A few trials at the ends of a session are often not recorded. */
  private static final double MAX_OUTSIDE = 0.1;

  /** A delay of 40 s is this number of days. No event of an experiment comes so early in every trial. */
  private static final double MAX_DAYS_S = 5e-4;

  /**
   * Aligns the trials.
   *
   * @param silent trials to be dropped because they lie in a gap of the recording
   * @throws ConfigException if the event or the window is invalid, or no trial is left
   */
  static TrialTimes of(Recording recording, ConversionSettings settings, BitSet silent) {
    AttributeTable table = recording.trials().table();
    String event = settings.alignment();
    Choice choice = new Choice(table.rows());
    settings.trials().ifPresent(condition -> choice.filter(table, "--keep-trials", condition));
    requireColumn(table, "--align", event);
    double[] zeroS = recording.trials().event(event);
    for (int trial : Indices.where(zeroS.length, each -> !Double.isFinite(zeroS[each]))) {
      String text = table.text(event, trial);
      String noNumber = event + " is " + SafeText.quoted(text) + ", not a number" + (text.contains(",") ? " with a decimal point" : "");
      choice.drop(trial, AttributeTable.isMissing(text) ? "no " + event : noNumber);
    }
    requireSome(choice);
    Window window = settings.window().orElseGet(() -> untilEnd(recording, zeroS, choice.kept(), settings.binWidthS()));
    TrialTimes times = new TrialTimes(recording, event, zeroS, window, timing(window, settings.binWidthS()), choice, new ArrayList<>());
    times.requireClockOfSpikes();
    times.dropUncovered();
    choice.dropIf(silent::get, "no unit fires, as in a gap of the recording (--keep-silence keeps them)");
    times.noteOverlapAndEnd();
    return times;
  }

  static void requireColumn(AttributeTable trials, String option, String name) {
    if (!trials.has(name)) {
      String columns = trials.columns().isEmpty() ? "none" : String.join(", ", trials.columns());
      throw new ConfigException(
          option + " " + name + ": the trials have no such column; they have " + columns, new UnknownColumnException(name));
    }
  }

  static void requireSome(Choice trials) {
    if (trials.kept().length == 0) {
      throw NothingLeft.refusal(noneLeft(trials));
    }
  }

  static String noneLeft(Choice trials) {
    return "no trial is left: "
        + SafeText.list(List.copyOf(trials.dropped().entrySet()), MAX_REASONS, entry -> entry.getValue().size() + " " + entry.getKey());
  }

  /** The window from the event, or from the beginning of a time axis around it, to the end of the shortest trial, in whole bins. */
  private static Window untilEnd(Recording recording, double[] zeroS, int[] trials, double binWidthS) {
    double[] starts = recording.trials().event(Trials.START);
    double[] stops = recording.trials().event(Trials.STOP);
    double fromS = recording instanceof BinnedRecording binned && !binned.hasOneClock() && Arrays.equals(zeroS, binned.zeroS())
        ? binned.firstS()
        : 0;
    // A trial without any data, such as one that is all NaN, has no length, and is left out later.
    double shortest = Arrays.stream(trials).filter(trial -> stops[trial] != starts[trial]).mapToDouble(trial -> stops[trial] - zeroS[trial])
        .min().orElse(Double.NaN);
    double bins = Math.floor((shortest - fromS) / binWidthS + 1e-6);
    if (!(bins >= 1)) {
      String early = "some trials end before the event, or right after it, within one --bin of " + cell(binWidthS) + " s";
      throw new ConfigException(
          "--window: must be given, such as -1s:2s, because " + (Double.isNaN(shortest) ? "the end of the trials is not known" : early));
    }
    return new Window(fromS, fromS + bins * binWidthS);
  }

  private static Timing timing(Window window, double binWidthS) {
    double rows = window.lengthS() / binWidthS;
    String given = "--window " + window.text() + ": ";
    String bins = " bins of " + cell(1000 * binWidthS) + " ms";
    if (rows > MAX_ROWS) {
      throw new ConfigException(given + "has more than " + MAX_ROWS + bins + "; choose a shorter window");
    } else if (!(rows > 0.5) || Math.abs(rows - Math.rint(rows)) > 1e-6) {
      double toS = window.fromS() + Math.max(1, Math.floor(rows)) * binWidthS;
      Window example = new Window(window.fromS(), Math.rint(1e9 * toS) / 1e9);
      throw new ConfigException(given + "must consist of whole" + bins + ", such as " + example.text());
    }
    return new Timing(window.fromS(), binWidthS, (int) Math.rint(rows));
  }

  /** The beginning of the window of a trial, s. */
  double fromS(int trial) {
    return zeroS[trial] + window.fromS();
  }

  double toS(int trial) {
    return zeroS[trial] + window.toS();
  }

  /** Whether the times of different trials can be compared. Those of binned trials cannot, if they were cut out beforehand. */
  boolean haveOneAxis() {
    return recording instanceof SpikeRecording || recording.hasOneClock();
  }

  /** The trials that are kept, in order of time if that is known. */
  int[] inOrder() {
    return Indices.sortedBy(choice.kept(), trial -> haveOneAxis() ? zeroS[trial] : trial);
  }

  /** An event on another clock than the spikes would give every trial the same ones. */
  private void requireClockOfSpikes() {
    int[] order = inOrder();
    if (!haveOneAxis() || order.length < 2) {
      return;
    }
    double firstS = zeroS[order[0]];
    double lastS = zeroS[order[order.length - 1]];
    Trials trials = recording.trials();
    int far = event.equals(Trials.START) ? 0 : trials.farFromTrials(zeroS);
    double[] starts = trials.event(Trials.START);
    double[] delaysS =
        IntStream.range(0, zeroS.length).mapToDouble(trial -> zeroS[trial] - starts[trial]).filter(Double::isFinite).toArray();
    if (firstS == lastS) {
      throw refusal(
          "is %s s in all %d trials, but the spikes have one clock; choose an event on this clock, or give the trials with --trials"
              .formatted(cell(firstS), order.length));
    } else if (delaysS.length > 1 && Arrays.stream(delaysS).allMatch(delay -> delay > TrialOverlap.ROUNDING_S && delay < MAX_DAYS_S)) {
      throw refusal(
          "is only microseconds after the start_time of every trial. Spreadsheets keep times in days: give the cells a time format, "
              + "or multiply them by 86400");
    } else if (2 * far > trials.count()) {
      throw refusal(
          ("is far from the start_time of %d of %d trials, so it is not on the clock of the spikes; if its times have another unit, give "
              + "it with --event-time-unit, such as ms, or 30000Hz for samples at that rate; otherwise choose another event")
              .formatted(far, trials.count()));
    } else if (!TrialWindows.spanASession(Vectors.select(zeroS, order), window, 0)) {
      throw refusal(
          ("lies between %s s and %s s in all %d trials, so that all would have the same spikes in windows of %s s; are its times in s? "
              + "--time-unit or a name such as %s_ms says otherwise")
              .formatted(cell(firstS), cell(lastS), order.length, cell(window.lengthS()), event));
    }
  }

  private ConfigException refusal(String problem) {
    return new ConfigException("--align " + event + ": " + problem);
  }

  /** Drops the trials without data, and refuses if all of them are outside of the recording. */
  private void dropUncovered() {
    int[] kept = choice.kept();
    double firstS = recording.firstS();
    double lastS = recording.lastS();
    IntPredicate covered = trial -> recording.covers(trial, fromS(trial), toS(trial));
    if (recording instanceof SpikeRecording spikes) {
      // If no unit fires in some trial between the first and the last spike, the trials before and after these may be silent, too.
      IntPredicate observed = trial -> spikes.isObserved(fromS(trial), toS(trial));
      boolean intermittent = Arrays.stream(kept).filter(trial -> fromS(trial) > firstS && toS(trial) < lastS).filter(observed).anyMatch(
          trial -> IntStream.range(0, spikes.units().rows())
              .allMatch(unit -> spikes.first(unit, fromS(trial)) == spikes.first(unit, toS(trial))));
      covered = intermittent ? observed : covered;
    }
    int outside = 0;
    for (int trial : Indices.where(kept, covered.negate())) {
      boolean inGap = recording.hasOneClock() && fromS(trial) >= firstS && toS(trial) <= lastS;
      choice.drop(trial, inGap ? "no unit was observed in the window" : "the window is outside of the recording");
      outside += inGap ? 0 : 1;
    }
    if (outside == kept.length) {
      throw new ConfigException(noneLeft(choice) + "; " + ranges(kept));
    } else if (outside > MAX_OUTSIDE * kept.length) {
      notes.add("trials-outside: " + ranges(kept));
    }
  }

  /** Says which times the events of some trials and the activity have, and what may make them agree. */
  private String ranges(int[] trials) {
    if (!recording.hasOneClock()) {
      return recording instanceof BinnedRecording
          ? String.format(Locale.ROOT, "the time axis of each trial goes from %.6g s to %.6g s", recording.firstS(), recording.lastS())
          : "the spikes are listed by trial, on clocks that show 0 at start_time";
    }
    if (Double.isNaN(recording.firstS())) {
      return "no unit has any spike";
    }
    DoubleSummaryStatistics events = Arrays.stream(Vectors.select(zeroS, trials)).summaryStatistics();
    return String.format(
        Locale.ROOT,
        "%s goes from %.2f s to %.2f s, and the activity from %.2f s to %.2f s. If the events have another unit, give it with "
            + "--event-time-unit, such as ms or 30000Hz; if they have another clock, move the activity with --clock-offset",
        event, events.getMin(), events.getMax(), recording.firstS(), recording.lastS());
  }

  private void noteOverlapAndEnd() {
    int[] order = inOrder();
    long overlapping = IntStream.range(1, order.length).filter(i -> fromS(order[i]) < toS(order[i - 1]) - TrialOverlap.ROUNDING_S).count();
    if (overlapping > 0 && haveOneAxis()) {
      notes.add(
          "overlapping-windows: the windows of " + overlapping
              + " trials begin before the previous one ends, so the spikes in both count twice, but never in two folds");
    }
    double lastS = recording.lastS();
    int late = Indices.where(order, trial -> toS(trial) > lastS + 1).length;
    if (late > 0 && recording instanceof SpikeRecording && recording.hasOneClock() && zeroS.length > 1) {
      notes.add("late-windows: the windows of " + late + " trials end more than 1 s after the last spike; was the recording stopped?");
    }
  }
}
