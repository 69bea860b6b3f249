package io.entrain.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.session.Spelling;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The columns of the trials that may be conditions of an experiment. What goes with one of their values may be its effect. */
final class ConditionColumns {
  private static final int MAX_VALUES = 10;
  /** These words name what was recorded, not what was done to the animal. */
  private static final Set<String> SESSION_WORDS =
      Set.of("session", "recording", "day", "date", "file", "probe", "insertion", "penetration", "animal", "mouse", "subject");

  private final Map<String, List<BitSet>> trialsOfValues = new LinkedHashMap<>();

  /** {@code trials}: the rows of the table that are used. */
  ConditionColumns(AttributeTable table, int[] trials) {
    for (String column : table.columns()) {
      Map<String, BitSet> values = new HashMap<>();
      Arrays.stream(trials).forEach(trial -> values.computeIfAbsent(table.text(column, trial), _ -> new BitSet()).set(trial));
      if (values.size() > 1 && values.size() <= MAX_VALUES && Collections.disjoint(Spelling.of(column).words(), SESSION_WORDS)) {
        trialsOfValues.put(column, List.copyOf(values.values()));
      }
    }
  }

  /** A column that has one value in all of these trials, and in at most as many others. */
  Optional<String> goingWith(BitSet trials) {
    return trialsOfValues.entrySet().stream().filter(
        column -> column.getValue().stream().anyMatch(
            own -> trials.stream().allMatch(own::get) && own.cardinality() <= 2 * trials.cardinality()))
        .map(Map.Entry::getKey).findFirst();
  }
}
