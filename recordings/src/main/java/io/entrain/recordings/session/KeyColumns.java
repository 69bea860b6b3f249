package io.entrain.recordings.session;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.EqualValues;
import io.entrain.config.expression.Condition;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the columns by which two tables belong together, or which tell their rows apart. */
public final class KeyColumns {
  private static final int MAX_PARTS = 3;
  /** Only the first candidates are combined with each other, which limits the search. */
  private static final int MAX_COMBINED = 5;

  private KeyColumns() {}

  /** Returns the smallest set of candidates that passes a test, which may be the empty set. */
  public static <T> Optional<List<T>> smallest(List<T> candidates, Predicate<List<T>> test) {
    int combined = Math.min(candidates.size(), MAX_COMBINED);
    Stream<List<T>> sets = IntStream.range(0, 1 << combined).filter(set -> Integer.bitCount(set) <= MAX_PARTS)
        .mapToObj(set -> IntStream.range(0, combined).filter(i -> (set >> i & 1) == 1).mapToObj(candidates::get).toList());
    return Stream.concat(sets, candidates.stream().skip(combined).map(List::of)).sorted(Comparator.comparingInt(List::size)).filter(test)
        .findFirst();
  }

  /**
   * Finds the column of a table that corresponds to a column of another one. It has the same name and some of its values, or another name
   * and all of its values, if these are several texts. Numbers could be the same by chance.
   */
  public static Optional<String> counterpart(String name, Collection<String> values, AttributeTable table) {
    Set<String> distinct = values.stream().filter(value -> !value.isEmpty()).collect(Collectors.toSet());
    boolean texts = distinct.size() > 1 && distinct.stream().allMatch(value -> Double.isNaN(Condition.numberOrTruth(value)));
    return table.columns().stream().filter(column -> stem(column).equalsIgnoreCase(stem(name)) && common(distinct, table, column) > 0)
        .min(Comparator.comparing(column -> !column.equalsIgnoreCase(name)))
        .or(() -> table.columns().stream().filter(column -> texts && common(distinct, table, column) == distinct.size()).findFirst());
  }

  /** Whether an added column tells apart some rows that have equal values in the other columns. */
  public static boolean refines(AttributeTable table, List<String> columns, String added) {
    List<String> all = Stream.concat(columns.stream(), Stream.of(added)).toList();
    return Set.copyOf(table.keys(all)).size() > Set.copyOf(table.keys(columns)).size();
  }

  private static long common(Set<String> values, AttributeTable table, String column) {
    Set<String> cells = Set.copyOf(table.texts(column));
    return values.stream().map(new EqualValues(List.of(cells, values))::canonical).filter(cells::contains).count();
  }

  /** Such as {@code tetrodes} for {@code spike_tetrodes}, and {@code probe} for {@code probe_id}. */
  public static String stem(String name) {
    return name.replaceFirst("(?i)^spikes?_?(?=.)", "").replaceFirst("(?i)(?<=.)_?(ids?|index|number|name)$", "");
  }
}
