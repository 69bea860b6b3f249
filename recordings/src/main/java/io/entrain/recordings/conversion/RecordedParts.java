package io.entrain.recordings.conversion;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the windows at whose beginning or end nothing seems to have been recorded: trials of unequal length whose ends the file does not
 * state, bins that are filled up with zeros, and windows that reach beyond what was kept of a trial, or beyond the session.
 */
final class RecordedParts {
  /** Rounded spike times leave a silence of up to this length at the ends of a window, s. */
  static final double RESOLUTION_S = 0.005;

  /** A simulation is silent for a while after its beginning, s. */
  private static final double MIN_BEYOND_SESSION_S = 0.25;
  /** With fewer trials, it is not known how long a real silence can be. */
  private static final int MIN_TRIALS = 5;

  /** The time from one event to the next is divided into so many bins to find a pause, in which at least so many spikes are missing. */
  private static final int PAUSE_BINS = 100;
  private static final double MIN_MISSING_SPIKES = 5;
  private static final double SHARE_WITH_PAUSE = 0.9;

  /** Times that differ by less are the same, s. */
  private static final double SAME_S = 1e-3;
  /** Less than this in a bin is a rounding error. */
  private static final double NO_SPIKE = 1e-9;

  /**
   * A trial that was recorded in a part of its window.
   *
   * @param recorded on the clock of the recording, s
   * @param certain whether the session itself begins or ends there
   */
  record Part(int trial, Window recorded, boolean certain) {}

  private final TrialTimes times;
  private final Recording recording;
  private final Timing timing;
  private final int[] trials;
  private final int[] tasks;
  private final double[][] counts;

  /** Whether the activity goes on between the trials, and whether the bounds of the trials are only those of all activity. */
  private final boolean continuous;
  private final boolean padded;

  /** {@code trials}: in order of time. */
  private RecordedParts(TrialPlan plan, int[] trials) {
    this.trials = trials;
    times = plan.times();
    recording = times.recording();
    timing = times.timing();
    tasks = Vectors.select(plan.task(), trials);
    counts = Arrays.stream(trials).mapToObj(trial -> pooled(trial, times.fromS(trial), timing.binWidthS(), timing.rows()))
        .toArray(double[][]::new);
    boolean byTrial = recording instanceof SpikeRecording spikes ? spikes.isListedByTrial() : !recording.hasOneClock();
    continuous = !byTrial && !hasPauses();
    padded = byTrial && haveOneLength();
  }

  static List<Part> find(TrialPlan plan, int[] trials) {
    if (trials.length == 0) {
      return List.of();
    }
    RecordedParts search = new RecordedParts(plan, trials);
    List<Part> parts = new ArrayList<>(search.parts(true));
    parts.addAll(search.parts(false));
    return parts;
  }

  /** The spikes of all units in some bins; NaN where none was observed. */
  private double[] pooled(int trial, double fromS, double widthS, int bins) {
    double[] sums = new double[bins];
    Arrays.fill(sums, Double.NaN);
    double[] own = new double[bins];
    for (int unit = 0; unit < recording.units().rows(); unit++) {
      Arrays.fill(own, 0);
      recording.count(trial, unit, fromS, widthS, own);
      for (int bin = 0; bin < bins; bin++) {
        if (!Double.isNaN(own[bin])) {
          sums[bin] = (Double.isNaN(sums[bin]) ? 0 : sums[bin]) + (own[bin] > NO_SPIKE ? own[bin] : 0);
        }
      }
    }
    return sums;
  }

  /** Whether all units fall silent between nearly all consecutive trials. */
  private boolean hasPauses() {
    long without = IntStream.range(1, trials.length).filter(i -> !hasPause(trials[i - 1], trials[i]))
        .limit((long) ((1 - SHARE_WITH_PAUSE) * trials.length) + 1).count();
    return without <= (1 - SHARE_WITH_PAUSE) * trials.length;
  }

  private boolean hasPause(int trial, int next) {
    double[] zeroS = times.zeroS();
    if (zeroS[next] <= zeroS[trial]) {
      return false;
    }
    double[] bins = pooled(trial, zeroS[trial], (zeroS[next] - zeroS[trial]) / PAUSE_BINS, PAUSE_BINS);
    int[] run = SingleTrials.longestRun(PAUSE_BINS, bin -> !(bins[bin] > 0));
    int silent = run[1] - run[0];
    return Arrays.stream(bins).filter(count -> count > 0).sum() * silent >= MIN_MISSING_SPIKES * (PAUSE_BINS - silent);
  }

  /** Spikes that are listed by trial count as observed beyond the trials only if their file does not state where these end. */
  private boolean haveOneLength() {
    double[] startsS = recording.trials().event(Trials.START);
    double[] stopsS = recording.trials().event(Trials.STOP);
    DoubleSummaryStatistics lengths = Arrays.stream(trials).mapToDouble(trial -> stopsS[trial] - startsS[trial]).summaryStatistics();
    return lengths.getMax() - lengths.getMin() < SAME_S
        && (!(recording instanceof SpikeRecording spikes) || spikes.isObserved(stopsS[trials[0]] + SAME_S, stopsS[trials[0]] + 2 * SAME_S));
  }

  /** The beginnings of the windows are searched as their ends are, in reversed time. */
  private List<Part> parts(boolean atEnd) {
    int rows = timing.rows();
    double widthS = timing.binWidthS();
    double[] boundsS = recording.trials().event(atEnd ? Trials.STOP : Trials.START);
    // The clock of spikes that are listed by trial shows 0 at a beginning that is real.
    boolean boundsMadeUp = padded && (atEnd || !(recording instanceof SpikeRecording));
    double edgeS = atEnd ? recording.lastS() : recording.firstS();
    boolean hasEdge = recording instanceof SpikeRecording && recording.hasOneClock() && trials.length >= MIN_TRIALS;
    boolean[] beyondSession = new boolean[trials.length];
    int[] recorded = new int[trials.length];
    for (int i = 0; i < trials.length; i++) {
      int trial = trials[i];
      beyondSession[i] = hasEdge && (atEnd ? times.toS(trial) - edgeS : edgeS - times.fromS(trial)) > MIN_BEYOND_SESSION_S;
      double statedS = atEnd ? boundsS[trial] - times.fromS(trial) : times.toS(trial) - boundsS[trial];
      if (!beyondSession[i] && !boundsMadeUp) {
        recorded[i] = Double.isNaN(statedS) ? continuous ? rows : 0 : Math.clamp((long) ((statedS + SAME_S) / widthS), 0, rows);
      }
    }
    double[][] oriented = atEnd
        ? counts
        : Arrays.stream(counts).map(own -> Vectors.of(rows, row -> own[rows - 1 - row])).toArray(double[][]::new);
    // An array is filled up to its longest trial, so zeros that all trials have are data.
    boolean common = times.haveOneAxis();
    int[] found = new EndSilence(oriented, tasks, recorded).recordedRows(common, (int) (RESOLUTION_S / widthS));
    return Arrays.stream(Indices.where(trials.length, i -> found[i] < rows)).mapToObj(i -> {
      Window part = atEnd
          ? new Window(-Double.MAX_VALUE, times.fromS(trials[i]) + found[i] * widthS)
          : new Window(times.toS(trials[i]) - found[i] * widthS, Double.MAX_VALUE);
      return new Part(trials[i], part, beyondSession[i]);
    }).toList();
  }
}
