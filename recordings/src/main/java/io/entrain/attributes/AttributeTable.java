package io.entrain.attributes;

import io.entrain.config.ConfigException;
import io.entrain.config.expression.Condition;
import io.entrain.config.expression.ValueException;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A table with a row for each neuron or trial. Cells are texts; an empty text means that nothing is known. Immutable. */
public final class AttributeTable implements Condition.Columns {
  private static final Pattern MISSING = Pattern.compile("|nan|#?n/?a|<na>|null|none|-", Pattern.CASE_INSENSITIVE);

  /** A choice of rows by their numbers from 1, perhaps with the number of all rows, such as {@code rows 1:16,20 of 200}. */
  private static final Pattern ROWS = Pattern.compile("rows (" + RowList.FORM + ")(?: of (\\d{1,9}))?");

  private final int rows;
  private final Map<String, String[]> columns;

  private AttributeTable(int rows, Map<String, String[]> columns) {
    this.rows = rows;
    this.columns = columns;
  }

  /** A table without columns. */
  public static AttributeTable ofRows(int rows) {
    return new AttributeTable(rows, Map.of());
  }

  /**
   * This table with another column, or with other cells in an existing one.
   *
   * @param cells one for each row; not copied
   */
  public AttributeTable with(String column, String[] cells) {
    if (cells.length != rows) {
      throw new IllegalArgumentException("column " + column + " has " + cells.length + " cells for " + rows + " rows");
    }
    Map<String, String[]> more = new LinkedHashMap<>(columns);
    more.put(columnName(column), cells);
    return new AttributeTable(rows, more);
  }

  /** As {@link #with(String, String[])}, for numbers; NaN becomes an empty cell. */
  public AttributeTable with(String column, double[] numbers) {
    return with(column, cells(numbers));
  }

  /** As {@link #with(String, String[])}, with a function that gives the cell of each row. */
  public AttributeTable withTexts(String column, IntFunction<String> text) {
    return with(column, IntStream.range(0, rows).mapToObj(text).toArray(String[]::new));
  }

  /** The same for numbers; NaN becomes an empty cell. */
  public AttributeTable withNumbers(String column, IntToDoubleFunction number) {
    return withTexts(column, row -> cell(number.applyAsDouble(row)));
  }

  /** This table with the cells of the column {@code source} in another column, too. */
  public AttributeTable withCopy(String column, String source) {
    return withTexts(column, texts(source)::get);
  }

  /** This table with all columns of another one, which must have as many rows. */
  public AttributeTable with(AttributeTable other) {
    AttributeTable joined = this;
    for (String column : other.columns()) {
      joined = joined.with(column, Objects.requireNonNull(other.columns.get(column)));
    }
    return joined;
  }

  /** This table with the same text in all cells of a column. */
  public AttributeTable withConstant(String column, String text) {
    return withTexts(column, _ -> text);
  }

  /** The rows of several tables, one table after the other. A column that a table lacks is empty in its rows. */
  public static AttributeTable concatenate(List<AttributeTable> tables) {
    AttributeTable all = ofRows(tables.stream().mapToInt(AttributeTable::rows).sum());
    for (AttributeTable table : tables) {
      for (String column : table.columns().stream().filter(Predicate.not(all::has)).toList()) {
        all = all.with(column, tables.stream().flatMap(each -> each.texts(column).stream()).toArray(String[]::new));
      }
    }
    return all;
  }

  /** The rows of each text in a column, in the order in which the texts first occur. */
  public Map<String, int[]> groups(String column) {
    return IntStream.range(0, rows).boxed().collect(
        Collectors.groupingBy(
            row -> textOr(column, row, ""), LinkedHashMap::new,
            Collectors.collectingAndThen(Collectors.toList(), own -> own.stream().mapToInt(Integer::intValue).toArray())));
  }

  public AttributeTable without(String column) {
    Map<String, String[]> fewer = new LinkedHashMap<>(columns);
    fewer.remove(column);
    return new AttributeTable(rows, fewer);
  }

  /** A number as text: whole numbers without decimal point, NaN as an empty text. */
  public static String cell(double number) {
    if (Double.isNaN(number)) {
      return "";
    }
    return number == Math.rint(number) && Math.abs(number) < 1e15 ? Long.toString((long) number) : Double.toString(number);
  }

  public static String[] cells(double[] numbers) {
    return Arrays.stream(numbers).mapToObj(AttributeTable::cell).toArray(String[]::new);
  }

  /** Orders numbers by value and before texts, and texts alphabetically. */
  public static int compareCells(String left, String right) {
    double a = Condition.number(left);
    double b = Condition.number(right);
    boolean texts = Double.isNaN(a) || Double.isNaN(b);
    int order = texts ? Boolean.compare(Double.isNaN(a), Double.isNaN(b)) : Double.compare(a, b);
    return order == 0 ? left.compareTo(right) : order;
  }

  /** The name under which a column is stored: characters that an expression cannot contain become {@code _}. */
  public static String columnName(String text) {
    String name = text.strip().replaceAll("[^\\p{L}\\p{Nd}_]", "_");
    return name.isEmpty() || !Character.isLetter(name.charAt(0)) && name.charAt(0) != '_' ? "_" + name : name;
  }

  /** Whether a cell is empty, or has a word with which programs mark a missing value. */
  public static boolean isMissing(String cell) {
    return MISSING.matcher(cell).matches();
  }

  /** The cells of each row, by column. */
  public List<Map<String, String>> cellsByRow() {
    return IntStream.range(0, rows())
        .mapToObj(row -> columns().stream().collect(Collectors.toUnmodifiableMap(column -> column, column -> text(column, row)))).toList();
  }

  public int rows() {
    return rows;
  }

  @Override
  public List<String> columns() {
    return List.copyOf(columns.keySet());
  }

  @Override
  public boolean has(String column) {
    return find(column) != null;
  }

  /** The cells of a column. Letter case only matters if several columns differ in nothing else. */
  private String @Nullable [] find(String column) {
    String[] exact = columns.get(column);
    return exact != null
        ? exact
        : columns.entrySet().stream().filter(entry -> entry.getKey().equalsIgnoreCase(column)).map(Map.Entry::getValue).findFirst()
            .orElse(null);
  }

  /** {@inheritDoc} Empty cells do not matter. */
  @Override
  public boolean isBoolean(String column) {
    List<String> cells = Arrays.stream(Objects.requireNonNull(find(column), column))
        .filter(cell -> !cell.isEmpty() && !cell.equals(Condition.NOT_APPLICABLE)).toList();
    return !cells.isEmpty() && cells.stream().allMatch(Condition::isTruthValue);
  }

  /** The cell in a column that exists. */
  public String text(String column, int row) {
    return Objects.requireNonNull(find(column), column)[row];
  }

  /** The cell in a column; {@code missing} if there is no such column, or if the cell is empty. */
  public String textOr(String column, int row, String missing) {
    String text = has(column) ? text(column, row) : "";
    return text.isEmpty() ? missing : text;
  }

  /** The identifier of a unit; its number, from 1, if it has none. */
  public String id(int row) {
    return textOr("id", row, Integer.toString(row + 1));
  }

  /** The cells of a column; empty texts if there is no such column. */
  @Override
  public List<String> texts(String column) {
    String[] cells = find(column);
    return cells == null ? Collections.nCopies(rows, "") : List.of(cells);
  }

  /** For each row, its cells in some columns. */
  public List<List<String>> keys(List<String> names) {
    return IntStream.range(0, rows).mapToObj(row -> names.stream().map(column -> textOr(column, row, "")).toList()).toList();
  }

  /** The number in a cell; NaN if it does not contain one. */
  public double number(String column, int row) {
    return Condition.number(text(column, row));
  }

  public double[] numbers(String column) {
    return Vectors.of(rows, row -> number(column, row));
  }

  /** A table with some of the rows, in the given order; -1: an empty row. */
  public AttributeTable select(int[] chosen) {
    Map<String, String[]> selected = new LinkedHashMap<>();
    columns.forEach(
        (name, cells) -> selected.put(name, Arrays.stream(chosen).mapToObj(row -> row < 0 ? "" : cells[row]).toArray(String[]::new)));
    return new AttributeTable(chosen.length, selected);
  }

  /**
   * Whether each row satisfies a {@link Condition}, or is in a list such as {@code rows 1:16,20}.
   *
   * @param option where the condition comes from, for messages
   * @throws ConfigException if it is not a condition on the columns of this table, or compares one with a text that no row has
   */
  public boolean[] matching(String option, String condition) {
    boolean[] matches = matchingAsPart(option, condition);
    requireKnownValues(option, condition);
    return matches;
  }

  /** Refuses a condition that compares a column with a text that no row has. */
  public void requireKnownValues(String option, String condition) {
    try {
      Condition.requireKnownValues(condition, this);
    } catch (ValueException e) {
      throw refusal(option, condition, e);
    }
  }

  private static ConfigException refusal(String option, String condition, ValueException cause) {
    return new ConfigException(option + " " + condition + ": " + cause.getMessage(), cause);
  }

  /** As {@link #matching}, if this table is a part, such as one session. The caller must {@link #requireKnownValues} of the whole. */
  public boolean[] matchingAsPart(String option, String condition) {
    Matcher list = ROWS.matcher(condition.strip());
    if (list.matches()) {
      return listed(option, list.group(1), list.group(2));
    }
    Predicate<UnaryOperator<String>> test;
    try {
      test = Condition.parseForPart(condition, this);
    } catch (ValueException e) {
      throw refusal(option, condition, e);
    }
    boolean[] matches = new boolean[rows];
    for (int row = 0; row < rows; row++) {
      int current = row;
      matches[row] = test.test(column -> text(column, current));
    }
    return matches;
  }

  private boolean[] listed(String option, String list, @Nullable String total) {
    if (total != null && Integer.parseInt(total) != rows) {
      throw new ConfigException("%s: chooses among %s rows: must choose among %d".formatted(option, total, rows));
    }
    boolean[] chosen = new boolean[rows];
    for (int row : RowList.parse(list, rows, range -> option + ": has the rows " + range + ", counted from 1: must be 1 to " + rows)) {
      chosen[row] = true;
    }
    return chosen;
  }

  /** The rows that are {@link #matchingAsPart}. */
  public int[] rowsMatching(String option, String condition) {
    boolean[] matches = matchingAsPart(option, condition);
    return Indices.where(rows, row -> matches[row]);
  }
}
