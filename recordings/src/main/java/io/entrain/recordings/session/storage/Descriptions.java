package io.entrain.recordings.session.storage;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.AreaColumn;
import io.entrain.recordings.session.reading.AttributeJoin;
import io.entrain.recordings.session.reading.Axes;
import io.entrain.recordings.session.reading.AxisNames;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.storage.NamedArray.Form;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The arrays of a file that describe its units or trials, such as {@code units/area}, {@code unitArea} and {@code trial_start_time}. Those
 * without such a name are fields, and describe what they have a value for.
 *
 * @param arrays those that describe the session, or something else
 * @param home the group of the activity, with a slash at its end
 * @param secondsPerUnit unit of the times in the tables, s
 */
public record Descriptions(List<NamedArray> arrays, String home, double secondsPerUnit, ReadingLog log) {
  /** What is described, at the beginning of a name; a capital letter after it begins the name of the column. */
  private static final String SUBJECT =
      "^[^\\p{L}]*(?i:unit|cluster|neuron|cell|trial)(?:s(?!\\p{Ll})|S(?!\\p{L}))?[^\\p{L}\\p{N}]*";

  /** Highest number of units or trials. */
  private static final int MAX_ROWS = 1_000_000;

  /** The cells of a column, and the name of their array. */
  private record Column(String source, String[] cells) {}

  public Descriptions without(Predicate<NamedArray> unrelated) {
    return new Descriptions(arrays.stream().filter(unrelated.negate()).toList(), home, secondsPerUnit, log);
  }

  /** Whether the name of an array says that it describes units, or trials. */
  public static boolean isOf(NamedArray array, Set<String> subject) {
    return column(array, subject).isPresent();
  }

  /** The column that an array is in the table of units or trials; an empty text for an array {@code trials}. */
  private static Optional<String> column(NamedArray array, Set<String> subject) {
    String[] parts = array.name().replaceFirst("^/", "").split("/");
    for (int part = 0; part < parts.length; part++) {
      List<String> words = Spelling.of(parts[part]).words();
      if (!words.isEmpty() && subject.contains(words.getFirst())) {
        String rest = parts[part].replaceFirst(SUBJECT, "");
        String name = rest.length() > 1 && Character.isUpperCase(rest.charAt(0)) && !Character.isUpperCase(rest.charAt(1))
            ? Character.toLowerCase(rest.charAt(0)) + rest.substring(1)
            : rest;
        String below = String.join("/", Arrays.asList(parts).subList(part + 1, parts.length));
        return Optional.of(name.isEmpty() ? below : below.isEmpty() ? name : name + "/" + below);
      }
    }
    return Optional.empty();
  }

  /** The highest number of values that an array has for units, or for trials; 0 if there is none. */
  public int rows(Set<String> subject) {
    return arrays.stream()
        .filter(array -> !log.knows(array.name()) && isOf(array, subject) && (array.isVector() || array.is(Form.LIST)))
        .mapToInt(array -> (int) Math.min(MAX_ROWS, array.length())).max().orElse(0);
  }

  /**
   * The number of trials that the activity must have; 0 if it is not known. An array beside the activity tells it if it has the beginnings
   * of the trials, or if the user names it as an event or a condition.
   *
   * @param named the trials that the file describes
   */
  public int countTrials(AttributeTable named, ReadingOptions options) {
    Predicate<String> isOfTrials =
        name -> options.ids().isCondition(name) || name.equals(options.ids().alignment()) || Meaning.BEGINNING_OF_TRIAL.fits(name);
    return options.trials().separate().map(Trials::count).orElse(named.rows() > 0 ? named.rows() : fieldLength(isOfTrials));
  }

  /** The length of an array with such a name beside the activity; 0 if there is none. */
  public int fieldLength(Predicate<String> isNamed) {
    return arrays.stream().filter(array -> free(array) && array.group().equals(home) && isNamed.test(array.last()))
        .mapToInt(array -> (int) Math.min(MAX_ROWS, array.length())).findFirst().orElse(0);
  }

  /** The fields of a structure with the columns that are named as those of trials, if these have as many rows. */
  public static AttributeTable joined(AttributeTable fields, AttributeTable named) {
    return named.rows() == fields.rows() ? fields.with(named) : fields;
  }

  /**
   * What the file says about units.
   *
   * @param rows number of units, in the order of the attributes
   * @param named whether the attributes may name their units; there can then be another number of them
   * @throws ConfigException if all attributes describe another number of units
   */
  public AttributeTable units(int rows, boolean named) throws IOException {
    Map<String, Column> columns = columns(AxisNames.UNIT, Axes.UNIT);
    List<Integer> lengths = columns.values().stream().map(column -> column.cells.length).toList();
    Optional<String> key = named ? AttributeJoin.key(columns.keySet(), name -> cells(columns, name)) : Optional.empty();
    int longest = lengths.stream().reduce(0, Math::max);
    int expected = key.map(name -> cells(columns, name).length).orElse(named && !lengths.contains(rows) && longest > 1 ? longest : rows);
    if (longest > 1 && !lengths.contains(expected)) {
      throw new ConfigException(
          "there are " + expected + " units, but attributes of " + longest + " (" + String.join(", ", columns.keySet())
              + "); an array units/id can say which unit each of them describes");
    }
    return table(Axes.UNIT, columns, expected, Role.UNIT_COLUMN);
  }

  /** Returns the units with the fields that have a value for each. Outside of a structure, there must not be as many trials. */
  public AttributeTable withFields(AttributeTable units, boolean inStructure) throws IOException {
    boolean ambiguous = !inStructure && arrays.stream().anyMatch(array -> isOf(array, AxisNames.TRIAL) && array.length() == units.rows());
    return AreaColumn.added(ambiguous ? units : fields(units.rows(), Role.UNIT_COLUMN).without("id").with(units));
  }

  /** What the file says about trials. There are as many as have a beginning; without beginnings, as most of the attributes have. */
  public AttributeTable trials() throws IOException {
    Map<String, Column> columns = columns(AxisNames.TRIAL, Axes.TRIAL);
    int rows = Meaning.BEGINNING_OF_TRIAL.in(columns.keySet()).map(name -> cells(columns, name).length)
        .orElseGet(() -> mostFrequent(columns.values().stream().map(column -> column.cells.length).toList()));
    return table(Axes.TRIAL, columns, rows, Role.TRIAL_COLUMN);
  }

  private static int mostFrequent(List<Integer> lengths) {
    return lengths.stream().distinct().max(Comparator.comparingInt(length -> Collections.frequency(lengths, length))).orElse(0);
  }

  /**
   * The trials of arrays whose names do not say that they describe trials: those that have as many values as there are beginnings.
   *
   * @param units number of units, of which the others may say something
   */
  public AttributeTable unnamedTrials(int units) throws IOException {
    Optional<NamedArray> start = arrays.stream()
        .filter(array -> free(array) && array.is(Form.NUMBERS) && array.isVector() && array.length() > 1 && array.length() != units)
        .filter(array -> Meaning.BEGINNING_OF_TRIAL.fits(array.last())).findFirst();
    return start.isEmpty() ? AttributeTable.ofRows(0) : fields(start.get().group(), (int) start.get().length(), Role.TRIAL_COLUMN);
  }

  /** The trials of a file about nothing else: those that most of the arrays have a value for, if none has beginnings. */
  public AttributeTable onlyTrials() throws IOException {
    AttributeTable started = unnamedTrials(-1);
    List<NamedArray> vectors = arrays.stream().filter(array -> free(array) && array.isVector() && array.length() > 1).toList();
    List<Integer> lengths = vectors.stream().map(array -> (int) array.length()).toList();
    int usual = mostFrequent(lengths);
    return started.rows() > 0 || usual == 0 ? started : fields(vectors.get(lengths.indexOf(usual)).group(), usual, Role.TRIAL_COLUMN);
  }

  /** The fields beside the activity that have a value for each of so many rows. */
  public AttributeTable fields(int rows, Role role) throws IOException {
    return fields(home, rows, role);
  }

  private AttributeTable fields(String group, int rows, Role role) throws IOException {
    AttributeTable table = AttributeTable.ofRows(rows);
    for (NamedArray array : arrays) {
      if (free(array) && array.group().equals(group) && array.length() == rows && rows > 1 && (array.isVector() || array.is(Form.LIST))) {
        try {
          table = table.with(array.last(), texts(array));
          log.use(array.name(), role);
        } catch (DataFileException e) {
          log.leaveOut(array.name(), e.rule());
        }
      }
    }
    return table;
  }

  private boolean free(NamedArray array) {
    return !log.knows(array.name()) && !isOf(array, AxisNames.UNIT) && !isOf(array, AxisNames.TRIAL);
  }

  private static String[] cells(Map<String, Column> columns, String name) {
    return Objects.requireNonNull(columns.get(name)).cells;
  }

  private Map<String, Column> columns(Set<String> subject, String kind) throws IOException {
    Map<String, Column> columns = new LinkedHashMap<>();
    for (NamedArray array : arrays) {
      Optional<String> column = column(array, subject);
      if (column.isEmpty() || log.knows(array.name())) {
        continue;
      }
      try {
        addColumns(array.readable(), column.get(), kind, columns);
      } catch (DataFileException e) {
        log.leaveOut(array.name(), e.rule());
      }
    }
    return columns;
  }

  private void addColumns(NamedArray array, String column, String kind, Map<String, Column> columns) throws IOException {
    long longest = Arrays.stream(array.shape()).max().orElse(1);
    if (array.length() > longest && array.is(Form.NUMBERS) && array.length() == 2 * longest && isInterval(array, column, kind)) {
      NumberGrid stored = new NumberGrid(array.shape(), array.numbers());
      NumberGrid intervals = stored.rows() == longest ? stored : stored.transposed();
      for (int end = 0; end < 2; end++) {
        String[] cells = Arrays.stream(intervals.column(end)).mapToObj(AttributeTable::cell).toArray(String[]::new);
        columns.put(end == 0 ? Trials.START : Trials.STOP, new Column(array.name(), cells));
      }
    } else if (array.length() > longest) {
      log.leaveOut(array.name(), "it has several values for each " + kind);
    } else if (longest > MAX_ROWS) {
      log.leaveOut(array.name(), "it has " + longest + " values");
    } else {
      columns.put(column.isEmpty() ? kind.equals(Axes.UNIT) ? "id" : kind : column, new Column(array.name(), texts(array)));
    }
  }

  private static boolean isInterval(NamedArray array, String column, String kind) {
    return kind.equals(Axes.TRIAL) && array.shape().length == 2 && (column.isEmpty() || Meaning.INTERVAL_OF_TRIAL.fits(column));
  }

  /** The values as texts. Times are converted if the file gives another unit for them than the table has. */
  private String[] texts(NamedArray array) throws IOException {
    double unit = TimeScale.unit(array);
    if (!array.is(Form.NUMBERS) || Double.isNaN(unit) || unit == secondsPerUnit) {
      return array.texts();
    }
    return Arrays.stream(array.numbers()).mapToObj(time -> AttributeTable.cell(Math.rint(time * unit / secondsPerUnit * 1e9) / 1e9))
        .toArray(String[]::new);
  }

  /** The columns with one value for each row; others are noted. */
  private AttributeTable table(String kind, Map<String, Column> columns, int rows, Role role) {
    AttributeTable table = AttributeTable.ofRows(rows);
    for (Map.Entry<String, Column> column : columns.entrySet()) {
      Column found = column.getValue();
      if (found.cells.length == rows) {
        table = table.with(column.getKey(), found.cells);
        log.use(found.source, role);
      } else {
        log.leaveOut(found.source, "it has " + found.cells.length + " values for " + rows + " " + kind + "s; save one for each");
      }
    }
    return table;
  }
}
