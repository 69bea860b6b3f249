package io.entrain.recordings.session.reading;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Spelling;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which row of a table describes which unit. A table that names its units, in a column such as {@code id} or {@code cluster_id},
 * can list them in any order, and some of them. Every other table must have a row for each unit, in the order of the units.
 */
public final class AttributeJoin {
  private static final String ID = "id";

  private AttributeJoin() {}

  /** The column that names the unit of each row; empty if there is none. */
  public static Optional<String> key(AttributeTable table) {
    return key(table.columns(), column -> names(table, column));
  }

  /** The same from the cells of each column. One like {@code cluster} whose values repeat is a class of units, unless it is called id. */
  public static Optional<String> key(Collection<String> columns, Function<String, String[]> cells) {
    return Meaning.UNIT.all(columns).stream().filter(column -> {
      List<String> names = Stream.of(cells.apply(column)).filter(name -> !name.isEmpty()).toList();
      return Spelling.of(column).words().contains(ID) || Set.copyOf(names).size() == names.size();
    }).findFirst();
  }

  /** A table without the column that names its units. */
  public static AttributeTable without(AttributeTable table, Optional<String> key) {
    return key.map(table::without).orElse(table);
  }

  /**
   * Adds the attributes of a table to units. Empty cells do not replace others.
   *
   * @param units units with the column {@code id}, in which numbers and texts are compared by value
   * @throws ConfigException if the table does not name its units and has another number of rows, or names a unit twice
   */
  public static AttributeTable join(AttributeTable units, AttributeTable attributes) {
    Optional<String> key = key(attributes);
    if (key.isEmpty() && attributes.rows() != units.rows()) {
      throw new ConfigException(
          "there are " + units.rows() + " units, but attributes of " + attributes.rows()
              + "; say with an array or column 'id' which unit each of them describes");
    }
    AttributeTable chosen = key.isEmpty() ? attributes : attributes.select(rows(units, attributes, key.get())).without(key.get());
    AttributeTable joined = units;
    for (String column : chosen.without(ID).columns()) {
      String[] cells = new String[units.rows()];
      Arrays.setAll(cells, unit -> chosen.textOr(column, unit, units.textOr(column, unit, "")));
      joined = joined.with(column, cells);
    }
    return joined;
  }

  /** The unit that each row names, without differences in writing: {@code 3} and {@code 3.0} are the same unit. */
  public static String[] names(AttributeTable table, String column) {
    return IntStream.range(0, table.rows()).mapToObj(row -> name(table, column, row)).toArray(String[]::new);
  }

  /** The row that describes each unit; -1 if there is none. */
  private static int[] rows(AttributeTable units, AttributeTable attributes, String key) {
    Map<String, Integer> rows = new HashMap<>();
    for (int row = 0; row < attributes.rows(); row++) {
      String id = name(attributes, key, row);
      if (!id.isEmpty() && rows.put(id, row) != null) {
        throw new ConfigException("column " + key + " has " + id + " twice: each unit must have one row");
      }
    }
    int[] found = new int[units.rows()];
    Arrays.setAll(found, unit -> rows.getOrDefault(name(units, ID, unit), -1));
    return found;
  }

  private static String name(AttributeTable table, String column, int row) {
    String text = table.text(column, row).strip();
    double number = table.number(column, row);
    return Double.isNaN(number) || Math.abs(number) >= 1L << 53 ? text : AttributeTable.cell(number);
  }
}
