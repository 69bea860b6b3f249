package io.entrain.conversion;

import io.entrain.conversion.SilentRuns.Run;
import io.entrain.files.SafeText;
import io.entrain.session.Note;
import io.entrain.session.Recording;
import io.entrain.session.SpikeRecording;
import io.entrain.session.reading.Silence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The activity in the windows of the trials, without the time in which units were not observed although the file does not say so: gaps in
 * all units, and units that drift in or out or were recorded in other sessions. The user must confirm such gaps.
 */
final class Observation {
  private static final int MAX_NAMED = 10;
  /** Fewer units are not pooled to find gaps in the whole recording. */
  private static final int MIN_POOLED = 3;
  /** A gap reaches into the trial beside it, or applies to a further unit, if so many spikes are missing there. */
  private static final double MIN_MISSING_SPIKES = 10;
  /** Far shorter than a bin, and longer than a rounding error, s. */
  private static final double MARGIN_S = 1e-6;

  private final Recording recording;
  private final TrialPlan plan;
  private final double binWidthS;
  private final Silence silence;
  private final ConditionColumns conditions;
  /** From when and until when a unit was observed in each trial, s, {@code [2 * trial + end]}; only for units that have gaps. */
  private final Map<Integer, double[]> bounds = new HashMap<>();
  /**
   * The silence that stays although it could be a gap: its trials, the units unless it is that of all, and the conditions that go with it.
   */
  private final BitSet doubtfulTrials = new BitSet();
  private final BitSet doubtfulUnits = new BitSet();
  private final Set<String> doubtfulConditions = new TreeSet<>();
  private final BitSet emptyTrials = new BitSet();
  private final List<Note> notes = new ArrayList<>();

  /** Looks for gaps in the trials that a plan uses, unless the settings say that silence is real. */
  Observation(Recording recording, TrialPlan plan, ConversionSettings settings) {
    this.recording = recording;
    this.plan = plan;
    binWidthS = settings.binWidthS();
    silence = settings.silence();
    conditions = new ConditionColumns(recording.trials().table(), plan.choice().kept());
    if (silence != Silence.KEEP) {
      findGaps();
    }
  }

  private void findGaps() {
    boolean ordered = recording instanceof SpikeRecording || recording.hasOneClock();
    int[] trials = Arrays.stream(plan.choice().kept()).boxed().sorted(Comparator.comparingDouble(trial -> ordered ? fromS(trial) : trial))
        .mapToInt(Integer::intValue).toArray();
    int[] all = IntStream.range(0, recording.units().rows()).toArray();
    double[][] counts = Arrays.stream(all).mapToObj(unit -> counts(unit, trials)).toArray(double[][]::new);
    if (all.length >= MIN_POOLED) {
      double[] pooled = new double[plan.task().length];
      Arrays.setAll(
          pooled,
          trial -> Arrays.stream(counts).mapToDouble(own -> own[trial]).filter(count -> count >= 0).reduce(Double::sum).orElse(Double.NaN));
      emptyTrials.or(excludeSilence(all, trials, pooled));
    }
    if (!emptyTrials.isEmpty()) {
      silence.requireStated("no unit fires in " + emptyTrials.cardinality() + " trials, as in a gap of the recording");
    }
    int[] active = Arrays.stream(trials).filter(trial -> !emptyTrials.get(trial)).toArray();
    List<BitSet> gaps = Arrays.stream(all).mapToObj(unit -> excludeSilence(new int[] {unit}, active, counts[unit])).toList();
    List<BitSet> sessions = shared(gaps);
    List<String> lost = new ArrayList<>();
    for (int unit : all) {
      if (!gaps.get(unit).isEmpty() || excludeShared(unit, counts[unit], sessions)) {
        lost.add(recording.units().textOr("id", unit, Integer.toString(unit + 1)));
      }
    }
    if (!doubtfulTrials.isEmpty()) {
      notes.add(keptSilence());
    }
    if (!lost.isEmpty()) {
      String finding =
          "lost-units: %d units have no spike in many consecutive trials, as after drift or in pooled sessions: %s"
              .formatted(lost.size(), SafeText.list(lost, MAX_NAMED, SafeText::printable));
      silence.requireStated(finding);
      notes.add(Note.finding(finding + ". They count as not observed there"));
    }
  }

  private Note keptSilence() {
    String who = doubtfulUnits.isEmpty()
        ? "no unit fires"
        : "the units " + SafeText.list(
            doubtfulUnits.stream().boxed().toList(), MAX_NAMED,
            unit -> SafeText.printable(recording.units().textOr("id", unit, Integer.toString(unit + 1)))) + " do not fire";
    return Note.finding(
        "silence: " + who + " in some or all of " + doubtfulTrials.cardinality()
            + " trials. This silence is kept as data, because it "
            + (doubtfulConditions.isEmpty()
                ? "is short or recurs"
                : "goes with " + SafeText.printableWords(String.join(", ", doubtfulConditions)))
            + ". If nothing was recorded there: --drop-silence. If it is real, --keep-silence turns this note off");
  }

  /** The gaps that several units have in common, as those of one session do; the most frequent first. */
  private static List<BitSet> shared(List<BitSet> gaps) {
    return gaps.stream().filter(gap -> !gap.isEmpty()).collect(Collectors.groupingBy(gap -> gap, LinkedHashMap::new, Collectors.counting()))
        .entrySet().stream().filter(gap -> gap.getValue() >= MIN_POOLED).sorted(Map.Entry.<BitSet, Long>comparingByValue().reversed())
        .map(Map.Entry::getKey).toList();
  }

  /** A unit that fires too little to show a gap by itself gets that of other units, if it is silent there. Returns whether it did. */
  private boolean excludeShared(int unit, double[] counts, List<BitSet> gaps) {
    for (BitSet gap : gaps) {
      double mean = IntStream.range(0, counts.length).filter(trial -> !gap.get(trial) && counts[trial] >= 0)
          .mapToDouble(trial -> counts[trial]).average().orElse(0);
      if (gap.stream().allMatch(trial -> counts[trial] == 0) && mean * gap.cardinality() >= MIN_MISSING_SPIKES) {
        gap.stream().forEach(trial -> restrict(new int[] {unit}, trial, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY));
        return true;
      }
    }
    return false;
  }

  /** The spikes of a unit in the window of each trial; NaN if it was not observed, or if the trial is not among these. */
  private double[] counts(int unit, int[] trials) {
    double[] counts = new double[plan.task().length];
    Arrays.fill(counts, Double.NaN);
    for (int trial : trials) {
      double[] bins = new double[1];
      recording.count(trial, unit, fromS(trial), lengthS(), bins);
      if (Double.isNaN(bins[0])) {
        bins = new double[plan.rows()];
        recording.count(trial, unit, fromS(trial), binWidthS, bins);
      }
      counts[trial] = Arrays.stream(bins).filter(count -> count >= 0).reduce(Double::sum).orElse(Double.NaN);
    }
    return counts;
  }

  /** Takes the long silences of some units as gaps, and returns the trials in them. */
  private BitSet excludeSilence(int[] units, int[] candidates, double[] ofTrial) {
    int[] trials = Arrays.stream(candidates).filter(trial -> ofTrial[trial] >= 0).toArray();
    double[] counts = Arrays.stream(trials).mapToDouble(trial -> ofTrial[trial]).toArray();
    int[] tasks = Arrays.stream(trials).map(trial -> plan.task()[trial]).toArray();
    double spikesPerSecond = Arrays.stream(counts).filter(count -> count > 0).average().orElse(0) / lengthS();
    BitSet silent = new BitSet();
    for (Run run : SilentRuns.find(counts, tasks, units.length > 1, i -> nextSpikeS(units, fromS(trials[i - 1])) < fromS(trials[i]))) {
      if (!isGap(run, trials, units)) {
        continue;
      }
      IntStream.range(run.from(), run.to()).forEach(i -> {
        silent.set(trials[i]);
        restrict(units, trials[i], Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY);
      });
      double lastS = lastSpikeS(units, fromS(trials[run.from()]));
      if (run.from() > 0 && (fromS(trials[run.from() - 1]) + lengthS() - lastS) * spikesPerSecond >= MIN_MISSING_SPIKES) {
        restrict(units, trials[run.from() - 1], Double.NEGATIVE_INFINITY, lastS);
      }
      double nextS = nextSpikeS(units, fromS(trials[run.to() - 1]));
      if (run.to() < trials.length && (nextS - fromS(trials[run.to()])) * spikesPerSecond >= MIN_MISSING_SPIKES) {
        restrict(units, trials[run.to()], nextS, Double.POSITIVE_INFINITY);
      }
    }
    return silent;
  }

  /** Whether a silence looks like a gap, or is one by the user's word. Otherwise it is noted. */
  private boolean isGap(Run run, int[] trials, int[] units) {
    BitSet own = new BitSet();
    Arrays.stream(trials, run.from(), run.to()).forEach(own::set);
    Optional<String> condition = conditions.goingWith(own);
    if (silence == Silence.DROP || run.certain() && condition.isEmpty()) {
      return true;
    }
    condition.filter(_ -> run.length() > 1).ifPresent(doubtfulConditions::add);
    if (units.length == 1 && (!doubtfulUnits.isEmpty() || doubtfulTrials.isEmpty())) {
      doubtfulUnits.set(units[0]);
    }
    doubtfulTrials.or(own);
    return false;
  }

  /** The first spike of any of the units after a time; NaN if there is none, or if single spikes are not known. */
  private double nextSpikeS(int[] units, double timeS) {
    return recording instanceof SpikeRecording spikes
        ? Arrays.stream(units).filter(unit -> spikes.first(unit, timeS) < spikes.offsets()[unit + 1])
            .mapToDouble(unit -> spikes.times()[spikes.first(unit, timeS)]).min().orElse(Double.NaN)
        : Double.NaN;
  }

  /** The same for the last spike before a time. */
  private double lastSpikeS(int[] units, double timeS) {
    return recording instanceof SpikeRecording spikes
        ? Arrays.stream(units).filter(unit -> spikes.first(unit, timeS) > spikes.offsets()[unit])
            .mapToDouble(unit -> spikes.times()[spikes.first(unit, timeS) - 1]).max().orElse(Double.NaN)
        : Double.NaN;
  }

  private void restrict(int[] units, int trial, double fromS, double toS) {
    for (int unit : units) {
      double[] own = bounds.computeIfAbsent(
          unit,
          _ -> IntStream.range(0, 2 * plan.task().length).mapToDouble(i -> i % 2 == 0 ? -Double.MAX_VALUE : Double.MAX_VALUE).toArray());
      own[2 * trial] = Math.max(own[2 * trial], fromS);
      own[2 * trial + 1] = Math.min(own[2 * trial + 1], toS);
    }
  }

  private double fromS(int trial) {
    return plan.zeroS()[trial] + plan.window().fromS();
  }

  private double lengthS() {
    return plan.rows() * binWidthS;
  }

  /**
   * How many of the bins before or after the windows have data. If no unit fires in any trial from some bin on, although many spikes would
   * be expected there, the file ends there. Smoothing must not take that for silence.
   *
   * @param reach the number of bins that smoothing needs
   */
  int binsWithData(TrialPlan used, int reach, boolean after) {
    IntToDoubleFunction spikes = bin -> Arrays.stream(used.choice().kept()).mapToDouble(trial -> {
      double[] count = new double[1];
      double fromS = fromS(trial) + (after ? plan.rows() + bin - 1 : -bin) * binWidthS;
      return IntStream.range(0, recording.units().rows()).mapToDouble(unit -> {
        count(trial, unit, fromS, count);
        return count[0];
      }).filter(own -> own > 0).sum();
    }).sum();
    int bins = reach;
    while (bins > 0 && spikes.applyAsDouble(bins) == 0) {
      bins--;
    }
    int inside = bins;
    return IntStream.range(0, reach - bins).mapToDouble(i -> spikes.applyAsDouble(inside - i)).sum() >= MIN_MISSING_SPIKES ? bins : reach;
  }

  /** The trials in which no unit was observed. */
  BitSet emptyTrials() {
    return emptyTrials;
  }

  /** What the user should know of the gaps, one line each. */
  List<Note> notes() {
    return notes;
  }

  /** Writes the spikes of a unit in a trial into bins, as {@link Recording#count} counts them, with NaN in its gaps. */
  void count(int trial, int unit, double fromS, double[] bins) {
    count(trial, unit, fromS, binWidthS, bins);
  }

  /** The same in bins of another width. */
  void count(int trial, int unit, double fromS, double widthS, double[] bins) {
    Arrays.fill(bins, 0);
    recording.count(trial, unit, fromS, widthS, bins);
    double[] own = bounds.get(unit);
    for (int bin = 0; own != null && bin < bins.length; bin++) {
      if (fromS + bin * widthS < own[2 * trial] - MARGIN_S || fromS + (bin + 1) * widthS > own[2 * trial + 1] + MARGIN_S) {
        bins[bin] = Double.NaN;
      }
    }
  }
}
