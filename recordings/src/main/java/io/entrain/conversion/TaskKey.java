package io.entrain.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.expression.Condition;
import java.util.ArrayList;
import java.util.List;

/**
 * What the trials of a task have in common. Tasks without a stimulation come first, and equal numbers, such as 0.5 and 0.50, are one value.
 *
 * @param stimulation index of the stimulation; -1: none
 * @param values their values in the columns of the conditions
 * @param timing tells apart the times at which pooled sessions had the same stimulation, from 0
 */
record TaskKey(int stimulation, List<String> values, int timing) {
  TaskKey(int stimulation, List<String> values) {
    this(stimulation, values, 0);
  }

  TaskKey withTiming(int other) {
    return new TaskKey(stimulation, values, other);
  }

  TaskKey undisturbed() {
    return new TaskKey(-1, values);
  }

  String name(ConversionSettings settings) {
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      parts.add(settings.conditions().get(i) + "=" + values.get(i));
    }
    if (stimulation >= 0) {
      parts.add("stimulation=" + settings.stimulations().get(stimulation).name());
    }
    if (timing > 0) {
      parts.add("timing=" + (timing + 1));
    }
    return String.join(", ", parts);
  }

  private static double number(String value) {
    return Condition.asTyped(Condition.number(value));
  }

  static int compare(TaskKey left, TaskKey right) {
    int order = Integer.compare(left.stimulation, right.stimulation);
    for (int i = 0; i < left.values.size() && order == 0; i++) {
      boolean same = number(left.values.get(i)) == number(right.values.get(i));
      order = same ? 0 : AttributeTable.compareCells(left.values.get(i), right.values.get(i));
    }
    return order == 0 ? Integer.compare(left.timing, right.timing) : order;
  }
}
