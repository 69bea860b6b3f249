package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Groups the trials that are kept into tasks, by their conditions and their stimulation. */
final class TaskGroups {
  private final ConversionSettings settings;
  private final Choice choice;
  private final SortedMap<TaskKey, BitSet> groups = new TreeMap<>();

  /** {@code stimulation}: that of each trial; -1: none. */
  TaskGroups(AttributeTable table, ConversionSettings settings, Choice choice, int[] stimulation) {
    this.settings = settings;
    this.choice = choice;
    TrialTimes.requireSome(choice);
    for (int trial : choice.kept()) {
      List<String> values = settings.conditions().stream().map(condition -> table.textOr(condition, trial, "NaN")).toList();
      groups.computeIfAbsent(new TaskKey(stimulation[trial], values, 0), _ -> new BitSet()).set(trial);
    }
  }

  List<TaskKey> keys() {
    return List.copyOf(groups.keySet());
  }

  /** The trials of a task that are still kept. */
  int[] trials(TaskKey key) {
    return Objects.requireNonNull(groups.get(key)).stream().filter(choice::isKept).toArray();
  }

  /** The task of each trial, from 0; -1 if it is not used. */
  int[] taskOfTrials() {
    int[] task = new int[choice.count()];
    Arrays.fill(task, -1);
    List<TaskKey> keys = keys();
    for (int index = 0; index < keys.size(); index++) {
      for (int trial : trials(keys.get(index))) {
        task[trial] = index;
      }
    }
    return task;
  }

  /** Drops the tasks whose trials pass a test. {@code reason}: follows the name of the task, and may depend on its trials. */
  void dropIf(Predicate<int[]> test, Function<int[], String> reason) {
    for (TaskKey key : keys()) {
      int[] trials = trials(key);
      if (test.test(trials)) {
        drop(key, key.name(settings) + reason.apply(trials));
      }
    }
  }

  private void drop(TaskKey key, String reason) {
    choice.dropIf(Objects.requireNonNull(groups.remove(key))::get, reason);
  }

  /** Drops the tasks with a stimulation that have nothing to be compared with. */
  void dropWithoutUndisturbed() {
    for (TaskKey key : keys()) {
      if (!groups.containsKey(key.undisturbed())) {
        String condition = key.undisturbed().name(settings);
        drop(key, "no trials " + (condition.isEmpty() ? "" : "with " + condition + " ") + "without stimulation");
        if (groups.isEmpty()) {
          throw new ConfigException(
              "--stimulations: " + TrialTimes.noneLeft(choice) + "; --by must not have the column that tells them from undisturbed ones");
        }
      }
    }
  }
}
