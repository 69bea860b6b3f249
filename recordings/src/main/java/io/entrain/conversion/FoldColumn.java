package io.entrain.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.files.SafeText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** A column of the trials whose values are the folds. */
record FoldColumn(AttributeTable table, String name) {
  /** The converted file has two copies of all rates for each fold. */
  private static final int MAX_FOLDS = 50;
  private static final int MAX_NAMED = 5;

  /** The value of a trial. Equal numbers, such as 1 and 1.0, give the same text. */
  String value(int trial) {
    String text = table.text(name, trial);
    double number = Condition.number(text);
    return Math.abs(number) < 1e15 ? AttributeTable.cell(number) : text;
  }

  /** The distinct values of some trials: numbers in ascending order, then labels alphabetically. */
  List<String> values(IntStream trials) {
    return trials.mapToObj(this::value).distinct().sorted(AttributeTable::compareCells).toList();
  }

  /**
   * The value of each fold.
   *
   * @throws ConfigException if these trials have too few or too many values
   */
  List<String> folds(int[] trials) {
    List<String> values = values(Arrays.stream(trials));
    if (values.size() < 2 || values.size() > MAX_FOLDS) {
      throw new ConfigException(
          "--fold-column %s: must have 2 to %d different values, one for each fold, but the trials that are used have %d: %s"
              .formatted(name, MAX_FOLDS, values.size(), SafeText.list(values, MAX_NAMED, SafeText::quoted)));
    }
    return values;
  }

  /** Says which value became which fold, and in which folds a task cannot be scored. */
  List<String> notes(TrialPlan plan) {
    List<String> values = folds(plan.choice().kept());
    List<String> folds = new ArrayList<>();
    List<String> incomplete = new ArrayList<>();
    for (int fold = 0; fold < values.size(); fold++) {
      int[] trials = plan.trialsOfFold(fold);
      int total = Arrays.stream(trials).sum();
      folds.add("fold " + (fold + 1) + " is " + SafeText.quoted(values.get(fold)) + " (" + total + (total == 1 ? " trial)" : " trials)"));
      for (int task = 0; task < trials.length; task++) {
        if (trials[task] < 2) {
          String condition = plan.tasks().get(task);
          incomplete.add((condition.isEmpty() ? "" : SafeText.printable(condition) + " in ") + "fold " + (fold + 1));
        }
      }
    }
    String place = "--fold-column " + name + ": ";
    List<String> notes = new ArrayList<>(List.of(place + String.join(", ", folds)));
    if (!incomplete.isEmpty()) {
      notes.add(
          place + "the score of a fold leaves out conditions with fewer than two trials in it: "
              + SafeText.list(incomplete, MAX_NAMED, text -> text));
    }
    return notes;
  }
}
