package io.entrain.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.conversion.ConversionSettings.Window;
import io.entrain.experiment.ProgressListener;
import io.entrain.recording.ConvertedRecording;
import io.entrain.recording.ConvertedRecording.Fold;
import io.entrain.recording.ConvertedRecording.Timing;
import io.entrain.recording.PartlyObserved;
import io.entrain.recording.RecordedActivity;
import io.entrain.recording.Stimulation;
import io.entrain.recording.TrialActivity;
import io.entrain.recording.TrialRates;
import io.entrain.recording.TrialSpikes;
import io.entrain.session.BinnedRecording;
import io.entrain.session.Meaning;
import io.entrain.session.Note;
import io.entrain.session.Recording;
import io.entrain.session.SpikeRecording;
import io.entrain.session.TrialSupport;
import io.entrain.session.Trials;
import io.entrain.session.reading.Silence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Computes the targets of all tasks from a recording. */
final class Converter {
  /** Binned trials are kept in bins of this length, if they then have no more than this number of values. */
  private static final double FINEST_BIN_S = 0.005;
  private static final long MAX_FINEST_VALUES = 50_000_000;

  /** Column with the mean rate of a unit in the windows of all trials, Hz. */
  private static final String RATE = "rate";
  private static final String FOLD = "fold";

  private final Recording recording;
  private final ConversionSettings settings;
  private final Observation observation;
  private final TrialPlan plan;
  private final Timing timing;
  private final int reach;
  /** The numbers of bins before and after the window that smoothing may use. */
  private final int before;
  private final int after;
  /** Number of trials, [fold][task]. */
  private final int[][] trialsOfFold;

  /** For each trial that is used, the time around its event that has no window of another fold. */
  private final Window[] ownTimes;
  /** Whether the recording is one of several sessions. */
  private final boolean pooled;

  private Converter(Recording recording, ConversionSettings settings, boolean pooled) {
    this.pooled = pooled;
    this.recording = recording;
    this.settings = settings;
    TrialPlan all = TrialPlan.of(recording, settings);
    this.observation = new Observation(recording, all, settings);
    this.plan = observation.emptyTrials().isEmpty() ? all : TrialPlan.of(recording, settings, observation.emptyTrials());
    this.timing = new Timing(plan.window().fromS(), settings.binWidthS(), plan.rows());
    this.reach = settings.smoothing().reach(settings.binWidthS());
    this.before = settings.silence() == Silence.KEEP ? reach : observation.binsWithData(plan, reach, false);
    this.after = settings.silence() == Silence.KEEP ? reach : observation.binsWithData(plan, reach, true);
    this.trialsOfFold = IntStream.range(0, plan.folds()).mapToObj(plan::trialsOfFold).toArray(int[][]::new);
    this.ownTimes = plan.windows().untilOtherFolds(plan.choice().kept(), plan.fold());
    RepeatedTrials.requireOtherActivity(recording, plan, settings.binWidthS());
  }

  /**
   * Converts a recording.
   *
   * @param provenance files and settings, as JSON, which are stored with the result
   * @throws ConfigException if the settings do not fit the recording, or nothing is left
   */
  static Conversion convert(Recording recording, ConversionSettings settings, String provenance, ProgressListener progress) {
    return new Converter(withTrials(recording, settings), settings, false).convert(provenance, progress);
  }

  /** Prepares the conversion of one of several sessions. */
  static Converter ofSession(Recording recording, ConversionSettings settings) {
    return new Converter(withTrials(recording, settings), settings, true);
  }

  /** What the trials of each task have in common. */
  List<TaskKey> keys() {
    return plan.keys();
  }

  /** A recording without trials counts as one trial. */
  private static Recording withTrials(Recording recording, ConversionSettings settings) {
    if (recording.trials().count() > 0) {
      return recording;
    }
    List<String> columns = List.of(Trials.START, Trials.STOP);
    if (!columns.contains(settings.alignment()) || !columns.containsAll(settings.conditions())) {
      String option = columns.contains(settings.alignment()) ? "--by" : "--align " + settings.alignment();
      throw new ConfigException(option + ": the recording has no trials; give a table of them with --trials FILE");
    }
    double start = recording instanceof BinnedRecording ? recording.firstS() : 0;
    return recording.with(Trials.single(start, recording.lastS()));
  }

  Conversion convert(String provenance, ProgressListener progress) {
    int units = recording.units().rows();
    UnitRates[] rates = new UnitRates[units];
    for (int unit = 0; unit < units; unit++) {
      rates[unit] = new UnitRates(unit, unit == 0 ? null : rates[unit - 1]);
      progress.advanced("converting", unit + 1, units);
    }
    AttributeTable table = recording.units();
    table = (table.has(RATE) ? table.with("recorded_rate", table.numbers(RATE)).without(RATE) : table)
        .with(RATE, Arrays.stream(rates).mapToDouble(unit -> Math.rint(unit.meanHz * 1000) / 1000).toArray());
    if (pooled || Arrays.stream(rates).anyMatch(unit -> unit.observed < 1)) {
      table = table.with(
          TrialRates.OBSERVED, Arrays.stream(rates)
              .mapToDouble(unit -> Math.min(Math.rint(unit.observed * 1000), unit.observed < 1 ? 999 : 1000) / 1000).toArray());
    }
    table = TraceScales.addTo(table, recording, plan);
    Choice choice = new Choice(units);
    for (int unit = 0; unit < units; unit++) {
      if (!(rates[unit].meanHz > 0)) {
        choice.drop(unit, "no spikes in the trials");
      } else if (!rates[unit].isComplete()) {
        choice.drop(unit, "not observed in a part of the window" + (plan.folds() > 1 ? " of a fold" : ""));
      }
    }
    dropNoise(table, choice);
    if (settings.units().isPresent()) {
      choice.keep(table.matching("--keep-units", settings.units().get()), "not " + settings.units().get());
    }
    int[] kept = choice.kept();
    if (kept.length == 0) {
      throw NothingLeft.refusal("no unit is left: " + choice.dropped().keySet() + observedWindow(rates) + foldAdvice(rates));
    }
    requireNamedUnits(table, kept);
    List<Fold> folds = plan.folds() > 1 ? folds(rates, kept, table) : List.of();
    List<float[]> ofAll = tables(kept, (unit, task) -> smoothedHz(rates[unit].all, task, _ -> true, 1));
    int[] used = usedTrials();
    Optional<SpikeWindows> windows =
        recording instanceof SpikeRecording spikes ? Optional.of(windows(spikes, kept, used)) : Optional.empty();
    ConvertedRecording result =
        new ConvertedRecording(
            table.select(kept), trials(), plan.tasks(), timing, ofAll, folds, activity(rates, kept, used, windows),
            stimulations(table.select(kept)), provenance);
    int[] trials = IntStream.range(0, plan.tasks().size()).map(plan::trials).toArray();
    List<Note> notes = new ArrayList<>(Note.findings(plan.notes()));
    notes.addAll(Note.findings(foldNotes()));
    notes.addAll(observation.notes());
    windows.flatMap(this::silence).map(Note::finding).ifPresent(notes::add);
    if (recording instanceof SpikeRecording spikes && settings.silence() != Silence.KEEP) {
      shortTrials(spikes, kept, used).map(Note::finding).ifPresent(notes::add);
    }
    long partly = Arrays.stream(kept).filter(unit -> rates[unit].observed < 1).count();
    if (partly > 0) {
      notes.add(partlyObserved(partly, kept.length));
    }
    return new Conversion(
        result, table, choice, plan.choice(), trials, notes, ActivityChecksum.of(recording, observation, plan, kept, timing));
  }

  /** Leaves out the clusters that were labelled as noise, unless the filter of the user decides by these labels. */
  private void dropNoise(AttributeTable units, Choice choice) {
    List<String> columns = Meaning.QUALITY.all(units.columns());
    Set<String> filtered = Set.copyOf(List.of(settings.units().orElse("").toLowerCase(Locale.ROOT).split("\\W+")));
    if (columns.stream().anyMatch(column -> filtered.contains(column.toLowerCase(Locale.ROOT)))) {
      return;
    }
    for (int unit = 0; unit < units.rows(); unit++) {
      int row = unit;
      columns.stream().filter(column -> !units.text(column, row).isEmpty()).findFirst()
          .filter(column -> units.text(column, row).equalsIgnoreCase("noise"))
          .ifPresent(column -> choice.drop(row, "labelled as noise in " + column));
    }
  }

  private List<Fold> folds(UnitRates[] rates, int[] kept, AttributeTable units) {
    return IntStream.range(0, plan.folds()).mapToObj(fold -> {
      double[] scales = TraceScales.of(units, fold + 1);
      Function<IntPredicate, List<float[]>> ofFolds =
          chosen -> tables(kept, (unit, task) -> smoothedHz(rates[unit].apart, task, chosen, scales[unit]));
      return new Fold(ofFolds.apply(each -> each != fold), ofFolds.apply(each -> each == fold));
    }).toList();
  }

  /** Spikes without a unit may be unsorted ones, or belong to the unit in the merged cell above them. */
  private void requireNamedUnits(AttributeTable table, int[] kept) {
    if (recording instanceof SpikeRecording && table.rows() > 1 && Collections.frequency(table.texts("id"), "") == 1
        && Arrays.stream(kept).anyMatch(unit -> table.text("id", unit).isEmpty())) {
      throw new ConfigException(
          "some spikes have no unit. If cells are merged, unmerge them and name the unit in each row; if these spikes are unsorted, "
              + "--keep-units \"id != ''\" leaves them out");
    }
  }

  private List<String> foldNotes() {
    AttributeTable table = recording.trials().table();
    String column = settings.folds().column();
    List<String> notes = new ArrayList<>(column == null ? List.of() : new FoldColumn(table, column).notes(plan));
    if (table.has(FOLD) && !FOLD.equalsIgnoreCase(column)) {
      notes.add(
          "the column fold of the trials is not used for cross-validation" + (plan.folds() > 1 ? ", and the new folds replace it" : "")
              + "; --fold-column fold uses it");
    }
    return notes;
  }

  /** Names the longest window in which some unit was observed; an empty text if that is all of the present one, or none of it. */
  private String observedWindow(UnitRates[] rates) {
    int[] rows = Arrays.stream(rates).map(unit -> longestRun(unit::hasData)).max(Comparator.comparingInt(run -> run[1] - run[0]))
        .orElse(new int[2]);
    IntFunction<String> time = row -> AttributeTable.cell(Math.rint(1e6 * (timing.startS() + row * timing.binWidthS())) / 1e6) + "s";
    return rows[0] == rows[1] || rows[1] - rows[0] == plan.rows()
        ? ""
        : "; nothing was recorded in the rest of it, so choose --window " + time.apply(rows[0]) + ":" + time.apply(rows[1])
            + ", or --keep-silence if the silence there is real";
  }

  /** Units of pooled sessions are missing from whole folds, unless these are interleaved. */
  private String foldAdvice(UnitRates[] rates) {
    FoldRule rule = settings.folds();
    if (plan.folds() > 1 && rule.equals(FoldRule.DEFAULT) && Arrays.stream(rates).noneMatch(UnitRates::isComplete)) {
      return "; a unit must have been observed in each fold, and --folds 1 makes none";
    }
    return (rule.contiguous() || rule.column() != null) && Arrays.stream(rates).noneMatch(UnitRates::isComplete)
        ? "; a unit must have been observed in each fold, so use interleaved folds in place of "
            + (rule.contiguous() ? "--contiguous" : "--fold-column " + rule.column())
        : "";
  }

  /** The first row of the longest run of rows that pass a test, and the row after its last one. */
  private int[] longestRun(IntPredicate test) {
    int[] longest = new int[2];
    int from = 0;
    for (int row = 0; row < plan.rows(); row++) {
      if (!test.test(row)) {
        from = row + 1;
      } else if (row + 1 - from > longest[1] - longest[0]) {
        longest[0] = from;
        longest[1] = row + 1;
      }
    }
    return longest;
  }

  /** Says that trials end inside the window, if nothing follows their ends but they are too few for {@link TrialSupport}. */
  private Optional<String> shortTrials(SpikeRecording spikes, int[] kept, int[] used) {
    if (!recording.trials().table().has(Trials.STOP)) {
      return Optional.empty();
    }
    double[] stopS = recording.trials().event(Trials.STOP);
    IntToDoubleFunction endS = trial -> plan.zeroS()[trial] + plan.window().toS();
    int[] early = Arrays.stream(used).filter(trial -> stopS[trial] + timing.binWidthS() < endS.applyAsDouble(trial)).toArray();
    boolean silent = Arrays.stream(early).allMatch(
        trial -> Arrays.stream(kept).allMatch(
            unit -> spikes.first(unit, stopS[trial] + timing.binWidthS()) == spikes.first(unit, endS.applyAsDouble(trial))
                && spikes.observed().contains(unit, stopS[trial], endS.applyAsDouble(trial))));
    return early.length > 0 && silent
        ? Optional.of(
            "short-trials: " + early.length + " trials end inside the window, and no unit fires after their end. This counts as "
                + "silence, and makes the rates too low; choose a shorter --window, or leave them out with --keep-trials")
        : Optional.empty();
  }

  /** Says that nothing seems to have been recorded at the beginning or the end of all windows. */
  private Optional<String> silence(SpikeWindows windows) {
    double[] silenceS = windows.silenceS();
    List<String> parts = new ArrayList<>();
    if (silenceS[0] > 0) {
      parts.add(String.format(Locale.ROOT, "before %.2f s", timing.startS() + silenceS[0]));
    }
    if (silenceS[1] > 0) {
      parts.add(String.format(Locale.ROOT, "after %.2f s", timing.startS() + windows.lengthS() - silenceS[1]));
    }
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "no unit fires in any trial " + String.join(" or ", parts)
                + ", as if nothing was recorded there. A network learns this silence; if it is not real, choose a shorter --window");
  }

  /** The trials that are used, task by task. */
  private int[] usedTrials() {
    return IntStream.range(0, plan.tasks().size()).flatMap(
        task -> IntStream.range(0, plan.task().length).filter(trial -> plan.task()[trial] == task)).toArray();
  }

  private SpikeWindows windows(SpikeRecording spikes, int[] kept, int[] trials) {
    double[] starts = Arrays.stream(trials).mapToDouble(trial -> plan.zeroS()[trial] + timing.startS()).toArray();
    return new SpikeWindows(spikes, kept, starts, plan.rows() * timing.binWidthS());
  }

  private List<Stimulation> stimulations(AttributeTable units) {
    return plan.stimulated().stream().map(task -> {
      BitSet neurons = task.trials().stimulated(units);
      if (!pooled) {
        task.trials().requireSome(neurons.cardinality(), units.rows());
      }
      return new Stimulation(task.task(), task.undisturbed(), task.trials().name(), task.fromMs(), task.toMs(), neurons, true)
          .with(task.trials().dose());
    }).toList();
  }

  /** What the kept units did in each trial, task by task. Binned activity is left out if it is too much for an array. */
  private Optional<RecordedActivity> activity(UnitRates[] rates, int[] kept, int[] trials, Optional<SpikeWindows> spikes) {
    int[] tasks = Arrays.stream(trials).map(trial -> plan.task()[trial]).toArray();
    int[] folds = Arrays.stream(trials).map(trial -> plan.fold()[trial]).toArray();
    if (spikes.isEmpty() && (long) trials.length * plan.rows() * kept.length > Integer.MAX_VALUE / 2) {
      return Optional.empty();
    }
    RecordedActivity activity = spikes.isPresent()
        ? new TrialSpikes(1000 * spikes.get().lengthS(), tasks, folds, spikes.get().counts(), spikes.get()::sorted)
        : new TrialActivity(
            kept.length, timing.binWidthS(), tasks, folds, index -> ratesHz(trials[index], kept, 1), parts(trials.length, kept.length),
            index -> ratesHz(trials[index], kept, parts(trials.length, kept.length)));
    boolean gaps = Arrays.stream(kept).anyMatch(unit -> rates[unit].observed < 1);
    return Optional.of(gaps ? new PartlyObserved(activity, trials.length, index -> observedMs(trials[index], kept)) : activity);
  }

  /** The longest time in a trial in which each of the kept units was observed, as {@link PartlyObserved} stores it. */
  private double[] observedMs(int trial, int[] kept) {
    double[] counts = new double[plan.rows()];
    return Arrays.stream(kept).flatMap(unit -> {
      observation.count(trial, unit, plan.zeroS()[trial] + timing.startS(), counts);
      return Arrays.stream(longestRun(row -> !Double.isNaN(counts[row])));
    }).mapToDouble(row -> 1000 * row * timing.binWidthS()).toArray();
  }

  /**
   * Into how many parts each row is divided for couplings: whole bins of the source, and as long as couplings allow. 1 if that is no gain.
   * If memory permits, the parts are as short as the shortest rows of a fit, which brief responses need.
   */
  private int parts(int trials, int units) {
    double sourceS = recording instanceof BinnedRecording binned ? binned.binWidthS() : timing.binWidthS();
    long steps = Math.round(timing.binWidthS() / sourceS);
    boolean whole = Math.abs(steps * sourceS - timing.binWidthS()) < 1e-9;
    long values = (long) trials * plan.rows() * units;
    long finest = Math.max(1, Math.round(timing.binWidthS() / FINEST_BIN_S));
    if (whole && steps % finest == 0 && Math.abs(finest * FINEST_BIN_S - timing.binWidthS()) < 1e-9
        && finest * values <= MAX_FINEST_VALUES) {
      return (int) finest;
    }
    return IntStream.rangeClosed(1, whole ? (int) Math.min(steps, Integer.MAX_VALUE / 2 / values) : 0)
        .filter(parts -> steps % parts == 0 && timing.binWidthS() / parts < Preparation.COUPLING_BIN_S + 1e-9).findFirst().orElse(1);
  }

  /** The rates of the kept units in a trial, with each row in this number of parts, {@code [bin * units + unit]}. */
  private float[] ratesHz(int trial, int[] kept, int parts) {
    double widthS = timing.binWidthS() / parts;
    double[] counts = new double[plan.rows() * parts];
    float[] rates = new float[counts.length * kept.length];
    for (int column = 0; column < kept.length; column++) {
      observation.count(trial, kept[column], plan.zeroS()[trial] + timing.startS(), widthS, counts);
      for (int row = 0; row < counts.length; row++) {
        rates[row * kept.length + column] = (float) (counts[row] / widthS);
      }
    }
    return rates;
  }

  /** The trials with their task and fold, which count from 1; empty cells for trials that are not used. */
  private AttributeTable trials() {
    double[] task = Arrays.stream(plan.task()).mapToDouble(each -> each < 0 ? Double.NaN : each + 1).toArray();
    AttributeTable table = recording.trials().table();
    if (table.has(ConvertedRecording.TASK)) {
      table = table.with(Trials.RECORDED_TASK, table.texts(ConvertedRecording.TASK).toArray(String[]::new));
    }
    table = table.with(ConvertedRecording.TASK, task);
    if (plan.folds() > 1) {
      table = table.with(
          FOLD, IntStream.range(0, task.length).mapToDouble(i -> Double.isNaN(task[i]) ? Double.NaN : plan.fold()[i] + 1).toArray());
    }
    return table;
  }

  /** {@code ratesHz}: those of a unit in a task. */
  private List<float[]> tables(int[] kept, BiFunction<Integer, Integer, double[]> ratesHz) {
    List<float[]> tables = new ArrayList<>();
    for (int task = 0; task < plan.tasks().size(); task++) {
      float[] table = new float[Math.multiplyExact(plan.rows(), kept.length)];
      for (int column = 0; column < kept.length; column++) {
        double[] smooth = ratesHz.apply(kept[column], task);
        for (int row = 0; row < smooth.length; row++) {
          table[row * kept.length + column] = (float) smooth[row];
        }
      }
      tables.add(table);
    }
    return tables;
  }

  /** The mean rate in some folds, smoothed, Hz; NaN if they have no trials of the task. */
  private double[] smoothedHz(FoldSums sums, int task, IntPredicate folds, double scale) {
    double[] mean = Arrays.stream(sums.meanHz(task, folds, timing.binWidthS())).map(hz -> hz * scale).toArray();
    Arrays.fill(mean, 0, reach - before, Double.NaN);
    Arrays.fill(mean, reach + plan.rows() + after, mean.length, Double.NaN);
    return settings.smoothing().smooth(mean, timing.binWidthS());
  }

  /** Of the bins that smoothing reads around the window of a trial, sets those to NaN that reach into a window of another fold. */
  private void hideOtherFolds(int trial, double[] counts) {
    for (int bin = 1; bin <= reach; bin++) {
      if (timing.startS() - bin * timing.binWidthS() < ownTimes[trial].fromS()) {
        counts[reach - bin] = Double.NaN;
      }
      if (timing.startS() + (plan.rows() + bin) * timing.binWidthS() > ownTimes[trial].toS()) {
        counts[reach + plan.rows() + bin - 1] = Double.NaN;
      }
    }
  }

  /** The spikes of one unit, with more bins at both ends of the window, for smoothing. */
  private final class UnitRates {
    private final FoldSums all;
    /** The same without the bins that belong to another fold. */
    private final FoldSums apart;
    private final double meanHz;
    /** Share of the windows of all trials for which there is data. */
    private final double observed;

    private UnitRates(int unit, @Nullable UnitRates last) {
      int bins = plan.rows() + 2 * reach;
      FoldSums withOthers = FoldSums.empty(plan.tasks().size(), plan.folds(), bins);
      FoldSums withoutOthers = FoldSums.empty(plan.tasks().size(), plan.folds(), bins);
      double total = 0;
      int binsWithData = 0;
      int used = 0;
      double[] counts = new double[bins];
      for (int trial = 0; trial < plan.task().length; trial++) {
        int task = plan.task()[trial];
        if (task >= 0) {
          observation.count(trial, unit, plan.zeroS()[trial] + timing.startS() - reach * timing.binWidthS(), counts);
          withOthers.add(task, plan.fold()[trial], counts);
          hideOtherFolds(trial, counts);
          withoutOthers.add(task, plan.fold()[trial], counts);
          for (int bin = reach; bin < reach + plan.rows(); bin++) {
            total += Double.isNaN(counts[bin]) ? 0 : counts[bin];
            binsWithData += Double.isNaN(counts[bin]) ? 0 : 1;
          }
          used++;
        }
      }
      all = last == null ? withOthers : withOthers.sharing(last.all);
      apart = withoutOthers.sharing(all).sharing(last == null ? all : last.apart);
      meanHz = total / (binsWithData * timing.binWidthS());
      observed = (double) binsWithData / ((long) used * plan.rows());
    }

    private boolean isComplete() {
      return IntStream.range(0, plan.rows()).allMatch(this::hasData);
    }

    /** Whether a row has data in each fold of each task, unless the fold has no trials of that task. */
    private boolean hasData(int row) {
      return IntStream.range(0, plan.tasks().size()).allMatch(
          task -> IntStream.range(0, plan.folds())
              .allMatch(fold -> trialsOfFold[fold][task] == 0 || all.trials()[task][fold][reach + row] > 0));
    }
  }

  private static Note partlyObserved(long partly, int units) {
    return Note.finding(
        partly + " units were not observed all the time; their rates, couplings and scores come from the time in which they were"
            + (partly < units ? ". --keep-units \"observed == 1\" leaves them out" : ""));
  }
}
