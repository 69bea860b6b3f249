package io.entrain.recordings.session.spikes;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.EqualValues;
import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.KeyColumns;
import io.entrain.recordings.session.Meaning;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the trials that several columns of the spikes name together, such as a session and a number. */
public final class CompositeKey {
  private CompositeKey() {}

  /** Returns the columns of a table of trials that correspond to the parts, as far as it has them. */
  public static List<String> columnsIn(AttributeTable table, List<SpikeLabels> parts) {
    return parts.stream().flatMap(
        part -> KeyColumns.counterpart(part.name(), part.values(), table)
            .or(() -> Meaning.TRIAL.in(table.columns()).filter(_ -> part == parts.getLast())).stream())
        .toList();
  }

  /**
   * Returns for each spike the first row of a table with its values; empty if the table lacks one of the columns.
   *
   * @throws ConfigException if it lacks a row
   */
  public static Optional<int[]> rowsIn(AttributeTable table, List<SpikeLabels> parts) {
    List<String> columns = columnsIn(table, parts);
    if (columns.size() < parts.size()) {
      return Optional.empty();
    }
    AttributeTable respelled = table;
    for (int i = 0; i < parts.size(); i++) {
      respelled = new EqualValues(List.of(parts.get(i).values(), table.texts(columns.get(i)))).canonical(respelled, columns.get(i));
    }
    return Optional.of(rows(respelled.keys(columns), parts));
  }

  private static int[] rows(List<List<String>> keys, List<SpikeLabels> parts) {
    Map<List<String>, Integer> positions = new HashMap<>();
    IntStream.range(0, keys.size()).forEach(row -> positions.putIfAbsent(keys.get(row), row));
    SpikeLabels combined = SpikeLabels.combine(parts, parts.getFirst().spikes());
    int[] rows = keys(combined, parts).stream().mapToInt(
        key -> Optional.ofNullable(positions.get(key)).orElseThrow(
            () -> new ConfigException(
                "some spikes have %s = %s, but no trial has; add a row to the table of trials, which --keep-trials can leave out"
                    .formatted(combined.name(), SafeText.quoted(String.join(",", key))))))
        .toArray();
    return IntStream.range(0, combined.spikes()).map(spike -> rows[combined.code(spike)]).toArray();
  }

  /** The values of the parts in each of their combinations. */
  private static List<List<String>> keys(SpikeLabels combined, List<SpikeLabels> parts) {
    List<String[]> cells = parts.stream().map(part -> part.cells(combined.codes(), combined.values().size()).orElseThrow()).toList();
    return IntStream.range(0, combined.values().size()).mapToObj(i -> cells.stream().map(column -> column[i]).toList()).toList();
  }

  /** Lists the trials in the order of their values. A number that a group of trials skips is a trial without spikes. */
  public static TrialNames trials(List<SpikeLabels> parts) {
    SpikeLabels number = parts.getLast();
    List<List<String>> occurring = keys(SpikeLabels.combine(parts, number.spikes()), parts);
    boolean restarts = occurring.size() > number.values().size();
    Comparator<List<String>> byValues =
        (one, other) -> Arrays.compare(one.toArray(String[]::new), other.toArray(String[]::new), AttributeTable::compareCells);
    Set<List<String>> sorted = new TreeSet<>(restarts ? byValues : Comparator.comparing(List::reversed, byValues));
    sorted.addAll(occurring);
    if (restarts) {
      occurring.stream().collect(Collectors.groupingBy(key -> key.subList(0, key.size() - 1))).forEach((group, own) -> {
        DoubleSummaryStatistics range = own.stream().mapToDouble(key -> Condition.number(key.getLast())).summaryStatistics();
        number.values().stream().filter(value -> Condition.number(value) > range.getMin() && Condition.number(value) < range.getMax())
            .forEach(value -> sorted.add(Stream.concat(group.stream(), Stream.of(value)).toList()));
      });
    }
    AttributeTable table = AttributeTable.ofRows(sorted.size());
    for (SpikeLabels part : parts) {
      int index = parts.indexOf(part);
      table = table.with(part.name(), sorted.stream().map(key -> key.get(index)).toArray(String[]::new));
    }
    return new TrialNames(rows(List.copyOf(sorted), parts), table);
  }
}
