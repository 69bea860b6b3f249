package io.entrain.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.UnknownColumnException;
import io.entrain.conversion.ConversionSettings.Window;
import io.entrain.files.SafeText;
import io.entrain.session.BinnedRecording;
import io.entrain.session.Recording;
import io.entrain.session.SpikeRecording;
import io.entrain.session.Trials;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The trials that are used, each with its time, task and fold.
 *
 * @param zeroS time of the event that each trial is aligned to, s
 * @param windows where the windows lie in the session
 * @param task task of each trial, counted from 0; -1 if it is not used
 * @param fold part of the trials of a task for cross-validation, counted from 0
 * @param folds number of folds; 1: none
 * @param rows number of bins in the window
 * @param stimulated the last tasks, in which neurons were stimulated
 * @param notes what the user should know about the windows
 */
record TrialPlan(
    Choice choice,
    Window window,
    int rows,
    double[] zeroS,
    TrialWindows windows,
    int[] task,
    int[] fold,
    int folds,
    List<String> tasks,
    List<TaskKey> keys,
    List<StimulatedTask> stimulated,
    List<String> notes) {
  private static final int MAX_ROWS = 100_000;
  private static final String OUTSIDE = "the window is outside of the recording";
  /** A few trials at the ends of a session are often not recorded. */
  private static final double MAX_OUTSIDE = 0.1;
  private static final int MAX_REASONS = 5;

  /**
   * Chooses the trials.
   *
   * @throws ConfigException if an event or condition does not exist, the window is invalid, or no trial is left
   */
  static TrialPlan of(Recording recording, ConversionSettings settings) {
    return of(recording, settings, new BitSet());
  }

  /** The same without some trials in which no unit fires. */
  static TrialPlan of(Recording recording, ConversionSettings settings, BitSet empty) {
    AttributeTable table = recording.trials().table();
    Choice choice = new Choice(table.rows());
    settings.trials().ifPresent(condition -> choice.keep(table.matching("--keep-trials", condition), "not " + condition));
    requireColumn(table, "--align", settings.alignment());
    double[] zeroS = recording.trials().event(settings.alignment());
    for (int trial = 0; trial < zeroS.length; trial++) {
      if (!Double.isFinite(zeroS[trial])) {
        choice.drop(trial, reason(table, settings.alignment(), trial));
      }
    }
    if (choice.count() > 0 && choice.kept().length == 0) {
      throw NothingLeft.refusal("no trial is left: " + reasons(choice));
    }
    Window window = settings.window().orElseGet(() -> untilEnd(recording, zeroS, choice, settings.binWidthS()));
    int rows = rows(window, settings.binWidthS());
    times(recording, zeroS, choice, settings.alignment(), window).requirePossible(zeroS);
    List<String> notes = new ArrayList<>();
    dropUncovered(recording, zeroS, window, choice, settings.alignment()).ifPresent(notes::add);
    empty.stream().forEach(trial -> choice.drop(trial, "no unit fires, as in a gap of the recording (--keep-silence keeps them)"));
    notes.addAll(times(recording, zeroS, choice, settings.alignment(), window).notes());
    StimulatedGroups stimulations = new StimulatedGroups(recording.trials(), zeroS, settings.stimulations());
    return group(recording, choice, settings, window, rows, zeroS, stimulations, notes);
  }

  /**
   * Drops the trials without data. If some are outside of the recording, returns both ranges of times.
   *
   * @throws ConfigException if all are
   */
  private static Optional<String> dropUncovered(Recording recording, double[] zeroS, Window window, Choice choice, String event) {
    int[] kept = choice.kept();
    double firstS = recording.firstS();
    double lastS = recording.lastS();
    int outside = 0;
    Optional<SpikeRecording> intermittent = recording instanceof SpikeRecording spikes && hasSilentTrial(spikes, zeroS, window, kept)
        ? Optional.of(spikes)
        : Optional.empty();
    for (int trial : kept) {
      double fromS = zeroS[trial] + window.fromS();
      double toS = zeroS[trial] + window.toS();
      if (!intermittent.map(spikes -> spikes.isObserved(fromS, toS)).orElseGet(() -> recording.covers(trial, fromS, toS))) {
        boolean inGap = recording.hasOneClock() && fromS >= firstS && toS <= lastS;
        choice.drop(trial, inGap ? "no unit was observed in the window" : OUTSIDE);
        outside += inGap ? 0 : 1;
      }
    }
    String ranges = new WindowChecks(recording, event, Arrays.stream(kept).mapToDouble(trial -> zeroS[trial]).toArray(), window).ranges();
    if (outside > 0 && outside == kept.length) {
      throw new ConfigException("no trial is left: " + reasons(choice) + "; " + ranges);
    }
    return outside > MAX_OUTSIDE * kept.length ? Optional.of("trials-outside: " + ranges) : Optional.empty();
  }

  /** Whether no unit fires in a trial between the first and the last spike. Trials before and after these may then be silent, too. */
  private static boolean hasSilentTrial(SpikeRecording spikes, double[] zeroS, Window window, int[] trials) {
    double firstS = spikes.firstS();
    double lastS = spikes.lastS();
    return Arrays.stream(trials).anyMatch(trial -> {
      double fromS = zeroS[trial] + window.fromS();
      double toS = zeroS[trial] + window.toS();
      return fromS > firstS && toS < lastS && spikes.isObserved(fromS, toS)
          && IntStream.range(0, spikes.units().rows()).allMatch(unit -> spikes.first(unit, fromS) == spikes.first(unit, toS));
    });
  }

  private static WindowChecks times(Recording recording, double[] zeroS, Choice choice, String event, Window window) {
    return new WindowChecks(recording, event, Arrays.stream(choice.kept()).mapToDouble(trial -> zeroS[trial]).toArray(), window);
  }

  /** Why a trial has no time. */
  private static String reason(AttributeTable table, String event, int trial) {
    String text = table.text(event, trial);
    return AttributeTable.isMissing(text)
        ? "no " + event
        : event + " is " + SafeText.quoted(text) + ", not a number" + (text.contains(",") ? " with a decimal point" : "");
  }

  private static void requireColumn(AttributeTable table, String option, String name) {
    if (!table.has(name)) {
      String columns = table.columns().isEmpty() ? "none" : String.join(", ", table.columns());
      throw new ConfigException(
          option + " " + name + ": the trials have no such column; they have " + columns, new UnknownColumnException(name));
    }
  }

  /** The window from the event, or from the beginning of a time axis around it, to the end of the shortest trial, in whole bins. */
  private static Window untilEnd(Recording recording, double[] zeroS, Choice choice, double binWidthS) {
    double[] stops = recording.trials().event(Trials.STOP);
    double fromS = recording instanceof BinnedRecording binned && !binned.hasOneClock() && Arrays.equals(zeroS, binned.zeroS())
        ? binned.firstS()
        : 0;
    double[] starts = recording.trials().event(Trials.START);
    // A trial without any data, such as one that is all NaN, has no length, and is left out later.
    double shortest = Arrays.stream(choice.kept())
        .filter(trial -> stops[trial] != starts[trial])
        .mapToDouble(trial -> stops[trial] - zeroS[trial])
        .min()
        .orElse(Double.NaN);
    double bins = Math.floor((shortest - fromS) / binWidthS + 1e-6);
    if (!(bins >= 1)) {
      String early = "some trials end before the event, or right after it, within one --bin of " + AttributeTable.cell(binWidthS) + " s";
      throw new ConfigException(
          "--window: must be given, such as -1s:2s, because " + (Double.isNaN(shortest) ? "the end of the trials is not known" : early));
    }
    return new Window(fromS, fromS + bins * binWidthS);
  }

  private static int rows(Window window, double binWidthS) {
    double rows = (window.toS() - window.fromS()) / binWidthS;
    String given = "--window " + AttributeTable.cell(window.fromS()) + "s:" + AttributeTable.cell(window.toS()) + "s: ";
    String bins = " of " + AttributeTable.cell(1000 * binWidthS) + " ms";
    if (rows > MAX_ROWS) {
      throw new ConfigException(given + "has more than " + MAX_ROWS + " bins" + bins + "; choose a shorter window");
    }
    if (!(rows > 0.5) || Math.abs(rows - Math.rint(rows)) > 1e-6) {
      double toS = window.fromS() + Math.max(1, Math.floor(rows)) * binWidthS;
      String example = AttributeTable.cell(window.fromS()) + "s:" + AttributeTable.cell(Math.rint(1e9 * toS) / 1e9) + "s";
      throw new ConfigException(given + "must consist of whole bins" + bins + ", such as " + example);
    }
    return (int) Math.rint(rows);
  }

  private static TrialPlan group(
      Recording recording,
      Choice choice,
      ConversionSettings settings,
      Window window,
      int rows,
      double[] zeroS,
      StimulatedGroups stimulations,
      List<String> notes) {
    AttributeTable table = recording.trials().table();
    dropWithoutCondition(table, settings.conditions(), choice).ifPresent(notes::add);
    Optional<FoldColumn> column = Optional.ofNullable(settings.folds().column()).map(name -> new FoldColumn(table, name));
    column.ifPresent(given -> dropWithoutFold(given, choice));
    stimulations.dropUnknown(choice);
    TreeMap<TaskKey, List<Integer>> groups = new TreeMap<>(TaskKey::compare);
    for (int trial : choice.kept()) {
      List<String> values = settings.conditions().stream().map(condition -> table.textOr(condition, trial, "NaN")).toList();
      groups.computeIfAbsent(new TaskKey(stimulations.of(trial), values), _ -> new ArrayList<>()).add(trial);
    }
    if (groups.isEmpty()) {
      throw NothingLeft.refusal("no trial is left: " + reasons(choice));
    }
    int count = settings.folds().countFor(groups.values().stream().mapToInt(List::size).toArray());
    column.ifPresentOrElse(given -> dropInOneFold(groups, settings, choice, given), () -> dropRare(groups, settings, choice, count));
    dropWithoutUndisturbed(groups, settings, choice);
    List<String> foldValues = column.map(given -> given.folds(choice.kept())).orElse(List.of());
    int folds = column.isPresent() ? foldValues.size() : count;
    boolean contiguous = settings.folds().contiguous();
    boolean byTime = contiguous && (recording instanceof SpikeRecording || recording.hasOneClock());
    int[] usual = new int[table.rows()];
    for (List<Integer> rowsOfTask : groups.values()) {
      List<Integer> trials = byTime ? rowsOfTask.stream().sorted(Comparator.comparingDouble(trial -> zeroS[trial])).toList() : rowsOfTask;
      for (int i = 0; i < trials.size(); i++) {
        int trial = trials.get(i);
        usual[trial] = column.map(given -> foldValues.indexOf(given.value(trial)))
            .orElse(contiguous ? (int) ((long) i * folds / trials.size()) : i % folds);
      }
    }
    RepeatedTrials.requireOtherTimes(recording, zeroS, choice.kept(), settings.alignment());
    TrialWindows windows = TrialWindows.of(recording, zeroS, window, choice.kept());
    int[] fold = windows.atBorders(choice.kept(), usual).length == 0 ? usual : separate(groups, settings, choice, windows, usual, folds);
    List<String> tasks = groups.keySet().stream().map(group -> group.name(settings)).toList();
    List<TaskKey> ordered = List.copyOf(groups.keySet());
    List<StimulatedTask> stimulated = groups.entrySet().stream().filter(entry -> entry.getKey().stimulation() >= 0).map(entry -> {
      TaskKey group = entry.getKey();
      int undisturbed = ordered.indexOf(group.undisturbed());
      return stimulations.task(group.stimulation(), ordered.indexOf(group), undisturbed, entry.getValue(), window);
    }).toList();
    return new TrialPlan(
        choice, window, rows, zeroS, windows, taskOfTrials(groups, choice), fold, folds, tasks, ordered, stimulated, notes);
  }

  private static int[] taskOfTrials(Map<TaskKey, List<Integer>> groups, Choice choice) {
    int[] task = new int[choice.count()];
    Arrays.fill(task, -1);
    int number = 0;
    for (List<Integer> trials : groups.values()) {
      for (int trial : trials) {
        task[trial] = number;
      }
      number++;
    }
    return task;
  }

  /**
   * Returns folds that share no activity, in place of usual ones that do, and drops the trials at their borders. The user's own folds stay.
   *
   * @throws ConfigException if this costs most of the trials, or a whole fold
   */
  private static int[] separate(
      Map<TaskKey, List<Integer>> groups, ConversionSettings settings, Choice choice, TrialWindows windows, int[] usual, int folds) {
    int[] trials = choice.kept();
    FoldRule rule = settings.folds();
    int[] fold =
        rule.column() != null ? usual : new FoldBlocks(windows, trials, taskOfTrials(groups, choice), folds).assign(rule.contiguous());
    for (int trial : windows.atBorders(trials, fold)) {
      choice.drop(trial, "the window shares activity with that of a trial in another fold");
    }
    groups.entrySet().removeIf(group -> {
      group.getValue().removeIf(trial -> !choice.isKept(trial));
      boolean inOneFold = group.getValue().stream().mapToInt(trial -> fold[trial]).distinct().count() < 2;
      if (inOneFold) {
        String reason = group.getKey().name(settings) + " is left in only one fold, because windows overlap";
        group.getValue().forEach(trial -> choice.drop(trial, reason));
      }
      return inOneFold;
    });
    if (!groups.isEmpty()) {
      dropWithoutUndisturbed(groups, settings, choice);
    }
    int[] kept = choice.kept();
    if (2 * kept.length < trials.length || Arrays.stream(kept).map(trial -> fold[trial]).distinct().count() < folds) {
      throw new ConfigException(
          "the windows of the trials overlap so much that they cannot be divided into " + folds + " folds without common spikes; choose a "
              + "shorter --window, or "
              + (rule.column() != null
                  ? "--folds in place of --fold-column " + rule.column()
                  : "fewer --folds; --folds 1 holds out nothing"));
    }
    return fold;
  }

  /**
   * Drops the trials that lack a value of a condition. If all trials do, the columns exclude each other, as the contrasts of a stimulus on
   * the left and on the right do. An empty cell is then a value, which the returned note says.
   */
  private static Optional<String> dropWithoutCondition(AttributeTable table, List<String> conditions, Choice choice) {
    conditions.forEach(condition -> requireColumn(table, "--by", condition));
    int[] trials = choice.kept();
    IntFunction<List<String>> missing = trial -> conditions.stream().filter(condition -> table.text(condition, trial).isEmpty()).toList();
    boolean exclusive = Arrays.stream(trials).mapToObj(missing).noneMatch(List::isEmpty)
        && conditions.stream().allMatch(condition -> Arrays.stream(trials).anyMatch(trial -> !table.text(condition, trial).isEmpty()));
    for (int trial : trials) {
      if (missing.apply(trial).size() >= (exclusive ? conditions.size() : 1)) {
        choice.drop(trial, "no " + missing.apply(trial).getFirst());
      }
    }
    return Optional.of("no trial has a value in all of " + String.join(", ", conditions) + ", so an empty cell counts as the value NaN")
        .filter(_ -> exclusive);
  }

  /** Drops trials with a stimulation that have nothing to be compared with. */
  private static void dropWithoutUndisturbed(Map<TaskKey, List<Integer>> groups, ConversionSettings settings, Choice choice) {
    groups.entrySet().removeIf(group -> {
      boolean alone = group.getKey().stimulation() >= 0 && !groups.containsKey(group.getKey().undisturbed());
      if (alone) {
        String condition = group.getKey().undisturbed().name(settings);
        String reason = "no trials " + (condition.isEmpty() ? "" : "with " + condition + " ") + "without stimulation";
        group.getValue().forEach(trial -> choice.drop(trial, reason));
      }
      return alone;
    });
    if (groups.isEmpty()) {
      throw new ConfigException(
          "--stimulations: no trial is left: " + reasons(choice) + "; --by must not have the column that tells them from undisturbed ones");
    }
  }

  /** Drops the trials of tasks that cannot have one in each fold. Folds that nobody has asked for cost only the tasks with one trial. */
  private static void dropRare(Map<TaskKey, List<Integer>> groups, ConversionSettings settings, Choice choice, int folds) {
    boolean asked = settings.folds().count() != null;
    int most = groups.values().stream().mapToInt(List::size).max().orElse(0);
    if (most < folds) {
      throw NothingLeft.refusal(
          "--folds " + folds + ": no task has more than " + most + (most == 1 ? " trial" : " trials")
              + (choice.count() == 1 ? "; to divide a recording without trials, list segments of equal length in --trials" : ""));
    }
    groups.entrySet().removeIf(group -> {
      boolean rare = group.getValue().size() < (asked ? folds : Math.min(2, folds));
      if (rare) {
        String reason = group.getKey().name(settings)
            + (asked
                ? " has fewer trials than --folds " + folds
                : " has one trial, which cannot be both learned and held out (--folds 1 keeps it)");
        group.getValue().forEach(trial -> choice.drop(trial, reason));
      }
      return rare;
    });
  }

  private static void dropWithoutFold(FoldColumn column, Choice choice) {
    requireColumn(column.table(), "--fold-column", column.name());
    for (int trial : choice.kept()) {
      if (AttributeTable.isMissing(column.value(trial))) {
        choice.drop(trial, "no " + column.name());
      }
    }
  }

  /** Drops the trials of tasks that lie wholly in one fold, because nothing is left to learn if that fold is held out. */
  private static void dropInOneFold(Map<TaskKey, List<Integer>> groups, ConversionSettings settings, Choice choice, FoldColumn column) {
    List<String> all = column.folds(choice.kept());
    groups.entrySet().removeIf(group -> {
      List<String> values = column.values(group.getValue().stream().mapToInt(Integer::intValue));
      if (values.size() == 1) {
        String reason = "%s occurs only where %s is %s, and cannot be learned without that fold"
            .formatted(group.getKey().name(settings), column.name(), SafeText.quoted(values.getFirst()));
        group.getValue().forEach(trial -> choice.drop(trial, reason));
      }
      return values.size() == 1;
    });
    if (groups.isEmpty()) {
      throw new ConfigException(
          "--fold-column %s: a condition must occur in at least two folds, but each lies wholly in one of the %d; choose another column"
              .formatted(column.name(), all.size()) + ", or another --by");
    }
  }

  private static String reasons(Choice choice) {
    return choice.count() == 0
        ? "the recording has none"
        : SafeText.list(List.copyOf(choice.dropped().entrySet()), MAX_REASONS, entry -> entry.getValue().size() + " " + entry.getKey());
  }

  /** Number of trials of a task. */
  int trials(int index) {
    return (int) Arrays.stream(task).filter(each -> each == index).count();
  }

  /** Number of trials of each task in a fold. */
  int[] trialsOfFold(int index) {
    int[] counts = new int[tasks.size()];
    Arrays.stream(choice.kept()).filter(trial -> fold[trial] == index).forEach(trial -> counts[task[trial]]++);
    return counts;
  }
}
