package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.recordings.ConvertedRecording;
import io.entrain.recordings.Stimulation;
import io.entrain.recordings.session.Trials;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The trials that are used, each with its time, task and fold.
 *
 * @param windows where the windows lie in the session
 * @param keys what the trials of each task have in common
 * @param task task of each trial, counted from 0; -1 if it is not used
 * @param fold part of the trials of a task for cross-validation, counted from 0
 * @param folds number of folds; 1: none
 * @param stimulations those of the last tasks, still without their neurons
 */
record TrialPlan(
    TrialTimes times, TrialWindows windows, List<TaskKey> keys, int[] task, int[] fold, int folds, List<Stimulation> stimulations) {

  /**
   * Gives the aligned trials their tasks and folds.
   *
   * @throws ConfigException if a condition does not exist, or no trial is left
   */
  static TrialPlan of(TrialTimes times, ConversionSettings settings) {
    AttributeTable table = times.recording().trials().table();
    Choice choice = times.choice();
    StimulatedGroups stimulated = new StimulatedGroups(times, settings.stimulations());
    dropWithoutCondition(table, settings.conditions(), times);
    FoldDivision division = new FoldDivision(times, settings.folds());
    stimulated.dropUnknown();
    TaskGroups groups = new TaskGroups(table, settings, choice, stimulated.ofTrials());
    int[] usual = division.usual(groups);
    RepeatedTrials.requireOtherTimes(times);
    TrialWindows windows = TrialWindows.of(times);
    int[] fold = division.separate(groups, windows, usual);
    TrialPlan plan =
        new TrialPlan(times, windows, groups.keys(), groups.taskOfTrials(), fold, division.count(), stimulated.ofTasks(groups));
    division.addNotes(plan.sizes(), TaskKey.names(plan.keys, settings));
    return plan;
  }

  /**
   * Drops the trials that lack a value of a condition. If all trials do, the columns exclude each other, as the contrasts of a stimulus on
   * the left and on the right do. An empty cell is then a value.
   */
  private static void dropWithoutCondition(AttributeTable table, List<String> conditions, TrialTimes times) {
    conditions.forEach(condition -> TrialTimes.requireColumn(table, "--by", condition));
    int[] trials = times.choice().kept();
    IntFunction<List<String>> missing = trial -> conditions.stream().filter(condition -> table.text(condition, trial).isEmpty()).toList();
    boolean exclusive = Arrays.stream(trials).mapToObj(missing).noneMatch(List::isEmpty)
        && conditions.stream().allMatch(condition -> Arrays.stream(trials).anyMatch(trial -> !table.text(condition, trial).isEmpty()));
    for (int trial : trials) {
      if (missing.apply(trial).size() >= (exclusive ? conditions.size() : 1)) {
        times.choice().drop(trial, "no " + missing.apply(trial).getFirst());
      }
    }
    if (exclusive) {
      times.notes().add("no trial has a value in all of " + String.join(", ", conditions) + ", so an empty cell counts as the value NaN");
    }
  }

  /** The trials that are used, in the order of their table. */
  int[] used() {
    return times.choice().kept();
  }

  /** The number of trials, {@code [fold][task]}. */
  int[][] sizes() {
    int[][] sizes = new int[folds][keys.size()];
    for (int trial : used()) {
      sizes[fold[trial]][task[trial]]++;
    }
    return sizes;
  }

  /** The table of the trials with their task and fold, which count from 1; empty cells for trials that are not used. */
  AttributeTable table() {
    AttributeTable table = times.recording().trials().table();
    if (table.has(ConvertedRecording.TASK)) {
      table = table.withCopy(Trials.RECORDED_TASK, ConvertedRecording.TASK);
    }
    table = table.withNumbers(ConvertedRecording.TASK, trial -> task[trial] < 0 ? Double.NaN : task[trial] + 1);
    return folds > 1 ? table.withNumbers(ConvertedRecording.FOLD, trial -> task[trial] < 0 ? Double.NaN : fold[trial] + 1) : table;
  }
}
