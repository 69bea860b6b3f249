package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.SafeText;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.TrialOverlap;
import io.entrain.recordings.TrialSplit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Divides the trials into folds by a {@link FoldRule}, and drops those that no fold can have. */
final class FoldDivision {
  /** The converted file has two copies of all rates for each fold. */
  private static final int MAX_FOLDS = 50;

  private static final int MAX_NAMED = 5;

  private final TrialTimes times;
  private final Choice choice;
  private final FoldRule rule;
  private final String column;
  private int count;

  /** Drops the trials that have no value in the column of the folds, if the user names one. */
  FoldDivision(TrialTimes times, FoldRule rule) {
    this.times = times;
    this.rule = rule;
    choice = times.choice();
    column = Objects.requireNonNullElse(rule.column(), "");
    if (rule.column() != null) {
      TrialTimes.requireColumn(times.recording().trials().table(), "--fold-column", column);
      choice.dropIf(trial -> AttributeTable.isMissing(value(trial)), "no " + column);
    }
  }

  /** The number of folds, once they are made; 1: none. */
  int count() {
    return count;
  }

  /** The value of a trial in the column of the folds. Equal numbers, such as 1 and 1.0, give the same text. */
  private String value(int trial) {
    String text = times.recording().trials().table().text(column, trial);
    double number = Condition.number(text);
    return Math.abs(number) < 1e15 ? AttributeTable.cell(number) : text;
  }

  /** The distinct values of some trials: numbers in ascending order, then labels alphabetically. */
  private List<String> values(int[] trials) {
    return Arrays.stream(trials).mapToObj(this::value).distinct().sorted(AttributeTable::compareCells).toList();
  }

  /** The value of each fold. */
  private List<String> foldValues() {
    List<String> values = values(choice.kept());
    if (values.size() < 2 || values.size() > MAX_FOLDS) {
      throw new ConfigException(
          "--fold-column %s: must have 2 to %d different values, one for each fold, but the trials that are used have %d: %s"
              .formatted(column, MAX_FOLDS, values.size(), SafeText.list(values, MAX_NAMED, SafeText::quoted)));
    }
    return values;
  }

  /** Returns the fold of each trial, from 0, without regard to windows that overlap. */
  int[] usual(TaskGroups groups) {
    return rule.column() == null ? byCount(groups) : byColumn(groups);
  }

  /** Tasks that cannot have a trial in each fold are dropped. Folds that nobody has asked for cost only the tasks with one trial. */
  private int[] byCount(TaskGroups groups) {
    int[] sizes = groups.keys().stream().mapToInt(key -> groups.trials(key).length).toArray();
    int most = Arrays.stream(sizes).max().orElseThrow();
    count = rule.countFor(sizes);
    if (most < count) {
      throw NothingLeft.refusal(
          "--folds " + count + ": no condition has more than " + trials(most)
              + (choice.count() == 1 ? "; to divide a recording without trials, list segments of equal length in --trials" : ""));
    } else if (rule.count() != null) {
      groups.dropIf(trials -> trials.length < count, _ -> " has fewer trials than --folds " + count);
    } else if (count > 1) {
      groups.dropIf(trials -> trials.length == 1, _ -> " has one trial, which cannot be both learned and held out (--folds 1 keeps it)");
    }
    groups.dropWithoutUndisturbed();
    int[] fold = new int[choice.count()];
    boolean byTime = rule.contiguous() && times.haveOneAxis();
    for (TaskKey key : groups.keys()) {
      int[] trials = Indices.sortedBy(groups.trials(key), trial -> byTime ? times.zeroS()[trial] : trial);
      for (int i = 0; i < trials.length; i++) {
        fold[trials[i]] = rule.contiguous() ? (int) ((long) i * count / trials.length) : i % count;
      }
    }
    return fold;
  }

  /** Tasks that lie wholly in one fold are dropped, because nothing is left to learn if that fold is held out. */
  private int[] byColumn(TaskGroups groups) {
    int all = foldValues().size();
    groups.dropIf(
        trials -> values(trials).size() == 1,
        trials -> " occurs only where " + column + " is " + SafeText.quoted(value(trials[0]))
            + ", and cannot be learned without that fold");
    if (groups.keys().isEmpty()) {
      throw new ConfigException(
          ("--fold-column %s: a condition must occur in at least two folds, but each lies wholly in one of the %d; choose another column, "
              + "or another --by").formatted(column, all));
    }
    groups.dropWithoutUndisturbed();
    List<String> values = foldValues();
    count = values.size();
    return IntStream.range(0, choice.count()).map(trial -> values.indexOf(value(trial))).toArray();
  }

  /**
   * Returns folds that share no activity, in place of usual ones that do, and drops the trials at their borders. The user's own folds stay.
   *
   * @throws ConfigException if this costs most of the trials, or a whole fold
   */
  int[] separate(TaskGroups groups, TrialWindows windows, int[] usual) {
    int[] trials = choice.kept();
    TrialOverlap overlap = windows.overlap(trials);
    TrialSplit kept = TrialSplit.keeping(overlap, Vectors.select(usual, trials));
    if (kept.part(TrialSplit.DROPPED).length == 0) {
      return usual;
    }
    TrialSplit split = rule.column() != null
        ? kept
        : TrialSplit.inBlocks(overlap, Vectors.select(groups.taskOfTrials(), trials), count, rule.contiguous());
    int[] fold = new int[usual.length];
    IntStream.range(0, trials.length).forEach(i -> fold[trials[i]] = split.partOf(i));
    ToLongFunction<int[]> foldsOf = some -> Arrays.stream(Vectors.select(fold, some)).distinct().count();
    choice.dropIf(trial -> fold[trial] == TrialSplit.DROPPED, "the window shares activity with that of a trial in another fold");
    groups.dropIf(own -> foldsOf.applyAsLong(own) < 2, _ -> " is left in only one fold, because windows overlap");
    groups.dropWithoutUndisturbed();
    if (2 * choice.kept().length < trials.length || foldsOf.applyAsLong(choice.kept()) < count) {
      throw new ConfigException(
          "the windows of the trials overlap so much that they cannot be divided into " + count + " folds without common spikes; choose a "
              + "shorter --window, or "
              + (rule.column() != null ? "--folds in place of --fold-column " + column : "fewer --folds; --folds 1 holds out nothing"));
    }
    return fold;
  }

  /** Says which value of the user's column became which fold, and in which folds a task cannot be scored. */
  void addNotes(int[][] sizes, List<String> tasks) {
    if (rule.column() != null) {
      List<String> values = foldValues();
      StringJoiner folds = new StringJoiner(", ");
      List<String> incomplete = new ArrayList<>();
      for (int fold = 0; fold < count; fold++) {
        String name = "fold " + (fold + 1);
        folds.add(name + " is " + SafeText.quoted(values.get(fold)) + " (" + trials(Arrays.stream(sizes[fold]).sum()) + ")");
        for (int task = 0; task < tasks.size(); task++) {
          if (sizes[fold][task] < 2) {
            incomplete.add(tasks.get(task).isEmpty() ? name : SafeText.printable(tasks.get(task)) + " in " + name);
          }
        }
      }
      String place = "--fold-column " + column + ": ";
      times.notes().add(place + folds);
      if (!incomplete.isEmpty()) {
        times.notes().add(
            place + "the score of a fold leaves out conditions with fewer than two trials in it: "
                + SafeText.list(incomplete, MAX_NAMED, text -> text));
      }
    }
    if (times.recording().trials().table().has(ConvertedRecording.FOLD) && !ConvertedRecording.FOLD.equalsIgnoreCase(column)) {
      times.notes().add(
          "the column fold of the trials is not used for cross-validation" + (count > 1 ? ", and the new folds replace it" : "")
              + "; --fold-column fold uses it");
    }
  }

  private static String trials(int number) {
    return number + (number == 1 ? " trial" : " trials");
  }
}
