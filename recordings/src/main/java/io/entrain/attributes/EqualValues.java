package io.entrain.attributes;

import io.entrain.config.expression.Condition;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Matches the values that several sources write differently: {@code Left} and {@code left}, {@code True} and 1, or 0.1 in single and double
 * precision. Spellings that occur together in one source stay apart, as the stimuli {@code A} and {@code a} or the sessions 3.1 and 3.10.
 */
public final class EqualValues {
  private static final double MAX_EXACT = 1e15;

  private final Map<String, String> firstSpellings = new HashMap<>();

  /** {@code sources}: the values of each source. */
  public EqualValues(List<? extends Collection<String>> sources) {
    Set<String> ambiguous = new HashSet<>();
    for (Collection<String> values : sources) {
      Set<String> keys = new HashSet<>();
      for (String value : new LinkedHashSet<>(values)) {
        String key = key(value);
        firstSpellings.putIfAbsent(key, value);
        if (!keys.add(key)) {
          ambiguous.add(key);
        }
      }
    }
    firstSpellings.keySet().removeAll(ambiguous);
  }

  /** Returns a value as the first source that has it spells it. */
  public String canonical(String value) {
    return firstSpellings.getOrDefault(key(value), value);
  }

  /** Returns a table with the canonical values in a column, if it has that column. */
  public AttributeTable canonical(AttributeTable table, String column) {
    return table.columns().stream().filter(column::equalsIgnoreCase).min(Comparator.comparing(name -> !name.equals(column)))
        .map(name -> table.withTexts(name, row -> canonical(table.text(name, row)))).orElse(table);
  }

  /** Whether two cells differ at most in their spelling. */
  public static boolean areEqual(String one, String other) {
    return one.equals(other) || key(one).equals(key(other));
  }

  private static String key(String value) {
    double number = Condition.numberOrTruth(value.strip());
    if (!(Math.abs(number) < MAX_EXACT)) {
      return value.strip().toLowerCase(Locale.ROOT);
    }
    return AttributeTable.cell(number == Math.rint(number) ? number : (float) number);
  }
}
