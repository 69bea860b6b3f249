package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.expression.Condition;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;

/**
 * What the trials of a task have in common. Tasks without a stimulation come first, and equal numbers, such as 0.5 and 0.50, are one value.
 *
 * @param stimulation index of the stimulation; -1: none
 * @param values their values in the columns of the conditions
 * @param timing tells apart the times at which pooled sessions had the same stimulation, from 0
 */
record TaskKey(int stimulation, List<String> values, int timing) implements Comparable<TaskKey> {
  boolean isStimulated() {
    return stimulation >= 0;
  }

  TaskKey undisturbed() {
    return new TaskKey(-1, values, 0);
  }

  /** The number of this task among sorted ones. */
  int in(List<TaskKey> keys) {
    return Collections.binarySearch(keys, this);
  }

  static List<String> names(List<TaskKey> keys, ConversionSettings settings) {
    return keys.stream().map(key -> key.name(settings)).toList();
  }

  String name(ConversionSettings settings) {
    StringJoiner name = new StringJoiner(", ");
    for (int i = 0; i < values.size(); i++) {
      name.add(settings.conditions().get(i) + "=" + values.get(i));
    }
    if (isStimulated()) {
      name.add("stimulation=" + settings.stimulations().get(stimulation).name());
    }
    if (timing > 0) {
      name.add("timing=" + (timing + 1));
    }
    return name.toString();
  }

  private double number(int column) {
    return Condition.asTyped(Condition.number(values.get(column)));
  }

  @Override
  public int compareTo(TaskKey other) {
    int order = Integer.compare(stimulation, other.stimulation);
    for (int i = 0; i < values.size() && order == 0; i++) {
      order = number(i) == other.number(i) ? 0 : AttributeTable.compareCells(values.get(i), other.values.get(i));
    }
    return order == 0 ? Integer.compare(timing, other.timing) : order;
  }
}
