package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.BitSets;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import io.entrain.recordings.ConvertedRecording.Timing;
import io.entrain.recordings.conversion.ConversionSettings.Window;
import io.entrain.recordings.conversion.SilentRuns.Run;
import io.entrain.recordings.session.Recording;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.reading.Silence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The activity in the windows of the trials, without the time in which units were not observed although the file does not say so: gaps in
 * all units, trials that are shorter than their window, and units that drift in or out or were recorded in other sessions. The user must
 * confirm such gaps.
 */
final class Observation {
  /** Fewer units are not pooled to find gaps in the whole recording. */
  private static final int MIN_POOLED = 3;

  /** A gap reaches into the trial beside it, or applies to a further unit, if so many spikes are missing there. */
  private static final double MIN_MISSING_SPIKES = 10;

  /** Far shorter than a bin, and longer than a rounding error, s. */
  private static final double MARGIN_S = 1e-6;

  private static final int MAX_CONDITIONS = 10;

  /** These words name what was recorded, not what was done to the animal. */
  private static final Set<String> SESSION_WORDS =
      Set.of("session", "recording", "day", "date", "file", "probe", "insertion", "penetration", "animal", "mouse", "subject");

  private final Recording recording;
  private final TrialTimes times;
  private final Timing timing;
  private final int[] task;
  private final Silence silence;

  /** From when and until when a unit was observed in a trial, s, {@code [unit][trial]}; null where it has no gap. */
  private final @Nullable Window[][] bounds;

  private final BitSet emptyTrials = new BitSet();
  private final List<String> notes = new ArrayList<>();
  private List<RecordedParts.Part> parts = List.of();

  /** Looks for gaps in the trials that a plan uses, unless the user says that silence is real. */
  Observation(TrialPlan plan, Silence silence) {
    this.silence = silence;
    times = plan.times();
    task = plan.task();
    timing = times.timing();
    recording = times.recording();
    bounds = new Window[recording.units().rows()][task.length];
    if (silence != Silence.KEEP) {
      findGaps(times.inOrder(), Indices.all(bounds.length));
      findShortTrials(plan);
    }
  }

  private void findShortTrials(TrialPlan plan) {
    parts = RecordedParts.find(plan, Indices.where(times.inOrder(), trial -> !emptyTrials.get(trial)));
    if (parts.isEmpty()) {
      return;
    }
    Window common = commonTime();
    List<String> ends = new ArrayList<>();
    if (common.fromS() > times.window().fromS()) {
      ends.add(String.format(Locale.ROOT, "before a time as late as %.2f s", common.fromS()));
    }
    if (common.toS() < times.window().toS()) {
      ends.add(String.format(Locale.ROOT, "after a time as early as %.2f s", common.toS()));
    }
    String finding = "silent-ends: in %d of %d trials, no unit fires %s, as if they were shorter than the window"
        .formatted(parts.stream().mapToInt(RecordedParts.Part::trial).distinct().count(), plan.used().length, String.join(" or ", ends));
    if (!parts.stream().allMatch(RecordedParts.Part::certain)) {
      silence.requireStated(finding);
    }
    notes.add(finding + ". This time counts as not observed. If the silence is real: --keep-silence");
    int[] units = Indices.all(bounds.length);
    parts.forEach(part -> restrict(part.trial(), part.recorded().fromS(), part.recorded().toS(), units));
  }

  /** The time around the event in which all trials were recorded, s. */
  private Window commonTime() {
    return new Window(
        parts.stream().mapToDouble(part -> part.recorded().fromS() - times.zeroS()[part.trial()]).reduce(times.window().fromS(), Math::max),
        parts.stream().mapToDouble(part -> part.recorded().toS() - times.zeroS()[part.trial()]).reduce(times.window().toS(), Math::min));
  }

  /** The window up to the end of the shortest trial, if trials were found to end in it. The end of the session does not count. */
  Optional<Window> untilShortestTrial() {
    return parts.stream().filter(part -> !part.certain() && part.recorded().toS() < times.toS(part.trial()))
        .map(part -> Math.max(1, Math.round((part.recorded().toS() - times.fromS(part.trial())) / timing.binWidthS()))).min(Long::compare)
        .map(rows -> new Window(timing.startS(), timing.timeS(rows.intValue())));
  }

  /** Whether some trials count as not observed at an end of their window. */
  boolean hasShortTrials() {
    return !parts.isEmpty();
  }

  private void findGaps(int[] trials, int[] units) {
    double[][] counts = Arrays.stream(units).mapToObj(unit -> counts(unit, trials)).toArray(double[][]::new);
    if (units.length >= MIN_POOLED) {
      double[] pooled = Vectors.of(task.length, trial -> sumOfObserved(Arrays.stream(counts).mapToDouble(own -> own[trial])));
      emptyTrials.or(excludeSilence(units, trials, pooled));
    }
    if (!emptyTrials.isEmpty()) {
      silence.requireStated("no unit fires in " + emptyTrials.cardinality() + " trials, as in a gap of the recording");
    }
    int[] active = Indices.where(trials, trial -> !emptyTrials.get(trial));
    List<BitSet> gaps = Arrays.stream(units).mapToObj(unit -> excludeSilence(new int[] {unit}, active, counts[unit])).toList();
    List<BitSet> sessions = shared(gaps);
    List<String> lost = new ArrayList<>();
    for (int unit : units) {
      if (!gaps.get(unit).isEmpty() || excludeShared(unit, counts[unit], sessions)) {
        lost.add(recording.units().id(unit));
      }
    }
    if (!lost.isEmpty()) {
      String finding = "lost-units: %d units have no spike in many consecutive trials, as after drift or in pooled sessions: %s"
          .formatted(lost.size(), SafeText.list(lost, Conversion.MAX_NAMED, SafeText::printable));
      silence.requireStated(finding);
      notes.add(finding + ". They count as not observed there");
    }
  }

  /** NaN if none of the counts was observed. */
  private static double sumOfObserved(DoubleStream counts) {
    return counts.filter(count -> count >= 0).reduce(Double::sum).orElse(Double.NaN);
  }

  /** The gaps that several units have in common, as those of one session do; the most frequent first. */
  private static List<BitSet> shared(List<BitSet> gaps) {
    return gaps.stream().distinct().filter(gap -> !gap.isEmpty() && Collections.frequency(gaps, gap) >= MIN_POOLED)
        .sorted(Comparator.comparingInt(gap -> -Collections.frequency(gaps, gap))).toList();
  }

  /** A unit that fires too little to show a gap by itself gets that of other units, if it is silent there. Returns whether it did. */
  private boolean excludeShared(int unit, double[] counts, List<BitSet> gaps) {
    for (BitSet gap : gaps) {
      double mean = IntStream.range(0, counts.length).filter(trial -> !gap.get(trial) && counts[trial] >= 0)
          .mapToDouble(trial -> counts[trial]).average().orElse(0);
      if (gap.stream().allMatch(trial -> counts[trial] == 0) && mean * gap.cardinality() >= MIN_MISSING_SPIKES) {
        gap.stream().forEach(trial -> restrict(trial, Double.MAX_VALUE, -Double.MAX_VALUE, unit));
        return true;
      }
    }
    return false;
  }

  /** The spikes of a unit in the window of each trial; NaN if it was not observed, or if the trial is not among these. */
  private double[] counts(int unit, int[] trials) {
    double[] counts = new double[task.length];
    Arrays.fill(counts, Double.NaN);
    for (int trial : trials) {
      double[] bins = new double[1];
      count(trial, unit, times.fromS(trial), timing.lengthS(), bins);
      if (Double.isNaN(bins[0])) {
        bins = new double[timing.rows()];
        count(trial, unit, 0, bins);
      }
      counts[trial] = sumOfObserved(Arrays.stream(bins));
    }
    return counts;
  }

  /** Takes the long silences of some units as gaps, and returns the trials in them. */
  private BitSet excludeSilence(int[] units, int[] candidates, double[] ofTrial) {
    int[] trials = Indices.where(candidates, trial -> ofTrial[trial] >= 0);
    double[] counts = Vectors.select(ofTrial, trials);
    double[] fromS = Arrays.stream(trials).mapToDouble(times::fromS).toArray();
    double spikesPerSecond = Arrays.stream(counts).filter(count -> count > 0).average().orElse(0) / timing.lengthS();
    IntPredicate firedBefore = i -> neighboursS(units, fromS[i - 1], 0).min().orElse(Double.NaN) < fromS[i];
    BitSet silent = new BitSet();
    for (Run run : SilentRuns.find(counts, Vectors.select(task, trials), units.length > 1, firedBefore)) {
      BitSet own = BitSets.of(Arrays.stream(trials, run.from(), run.to()));
      if (silence == Silence.DROP || run.certain() && !goesWithCondition(own)) {
        silent.or(own);
        own.stream().forEach(trial -> restrict(trial, Double.MAX_VALUE, -Double.MAX_VALUE, units));
        double lastS = neighboursS(units, fromS[run.from()], -1).max().orElse(Double.NaN);
        if (run.from() > 0 && (fromS[run.from() - 1] + timing.lengthS() - lastS) * spikesPerSecond >= MIN_MISSING_SPIKES) {
          restrict(trials[run.from() - 1], -Double.MAX_VALUE, lastS, units);
        }
        double nextS = neighboursS(units, fromS[run.to() - 1], 0).min().orElse(Double.NaN);
        if (run.to() < trials.length && (nextS - fromS[run.to()]) * spikesPerSecond >= MIN_MISSING_SPIKES) {
          restrict(trials[run.to()], nextS, Double.MAX_VALUE, units);
        }
      }
    }
    return silent;
  }

  /** Whether a column that may be a condition of the experiment has one value in all silent trials, and in at most as many others. */
  private boolean goesWithCondition(BitSet silent) {
    AttributeTable table = recording.trials().table();
    for (String column : table.columns()) {
      List<String> values = Arrays.stream(times.choice().kept()).mapToObj(trial -> table.text(column, trial)).toList();
      List<String> own = silent.stream().mapToObj(trial -> table.text(column, trial)).distinct().toList();
      int different = Set.copyOf(values).size();
      if (different > 1 && different <= MAX_CONDITIONS && Collections.disjoint(Spelling.of(column).words(), SESSION_WORDS)
          && own.size() == 1 && Collections.frequency(values, own.getFirst()) <= 2 * silent.cardinality()) {
        return true;
      }
    }
    return false;
  }

  /** The next spike of each unit after a time ({@code shift} 0), or its last one before (-1); none if single spikes are not known. */
  private DoubleStream neighboursS(int[] units, double borderS, int shift) {
    DoubleStream.Builder found = DoubleStream.builder();
    if (recording instanceof SpikeRecording spikes) {
      for (int unit : units) {
        int spike = spikes.first(unit, borderS) + shift;
        if (spike >= spikes.offsets()[unit] && spike < spikes.offsets()[unit + 1]) {
          found.add(spikes.times()[spike]);
        }
      }
    }
    return found.build();
  }

  private void restrict(int trial, double fromS, double toS, int... units) {
    for (int unit : units) {
      Window old = bounds[unit][trial];
      bounds[unit][trial] = old == null ? new Window(fromS, toS) : new Window(Math.max(old.fromS(), fromS), Math.min(old.toS(), toS));
    }
  }

  /**
   * How many of the bins before or after the windows have data. If no unit fires in any trial from some bin on, although many spikes would
   * be expected there, the file ends there. Smoothing must not take that for silence.
   *
   * @param reach the number of bins that smoothing needs
   */
  int binsWithData(TrialPlan plan, int reach, boolean after) {
    int[] trials = plan.used();
    IntToDoubleFunction spikes = distance -> spikesInRow(trials, after ? plan.times().timing().rows() + distance - 1 : -distance);
    int bins = reach;
    while (silence != Silence.KEEP && bins > 0 && spikes.applyAsDouble(bins) == 0) {
      bins--;
    }
    return IntStream.rangeClosed(2 * bins - reach + 1, bins).mapToDouble(spikes).sum() >= MIN_MISSING_SPIKES ? bins : reach;
  }

  /** The spikes of all units in one row of some trials, which may be outside of the window. */
  private double spikesInRow(int[] trials, int row) {
    double sum = 0;
    double[] count = new double[1];
    for (int trial : trials) {
      for (int unit = 0; unit < bounds.length; unit++) {
        count(trial, unit, row, count);
        sum += count[0] > 0 ? count[0] : 0;
      }
    }
    return sum;
  }

  /** The trials in which no unit was observed. */
  BitSet emptyTrials() {
    return emptyTrials;
  }

  /** What the user should know of the gaps, one line each. */
  List<String> notes() {
    return notes;
  }

  /** Writes the spikes of a unit in a trial into the rows from {@code firstRow} on, as {@link Recording#count} does, with NaN in gaps. */
  void count(int trial, int unit, int firstRow, double[] bins) {
    count(trial, unit, times.fromS(trial) + firstRow * timing.binWidthS(), timing.binWidthS(), bins);
  }

  /** The same in bins of any beginning and width. */
  void count(int trial, int unit, double fromS, double widthS, double[] bins) {
    Arrays.fill(bins, 0);
    recording.count(trial, unit, fromS, widthS, bins);
    Window own = bounds[unit][trial];
    for (int bin = 0; own != null && bin < bins.length; bin++) {
      if (fromS + bin * widthS < own.fromS() - MARGIN_S || fromS + (bin + 1) * widthS > own.toS() + MARGIN_S) {
        bins[bin] = Double.NaN;
      }
    }
  }
}
