package io.entrain.recordings;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.attributes.TableFiles;
import io.entrain.attributes.TableReader;
import io.entrain.attributes.TableReader.Row;
import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.hdf5.Shapes;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.format.StoredTables;
import io.entrain.recordings.session.rows.CsvRows;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Currents that a user gives to neurons over a period, such as a stimulus. The rows divide the period evenly, and a single column holds for
 * all neurons.
 *
 * @param what the file and the shape of its array, for messages
 * @param values [condition][row][column]; not copied
 * @param names of the columns; none if the file has an array
 */
public record CurrentTable(String what, double[][][] values, List<String> names) {
  /** They are kept in memory, and sent to each node that simulates. */
  public static final int MAX_VALUES = 50_000_000;

  /** The name of a column that numbers the rows, or that ends with an electrical unit. */
  private static final Pattern NO_CURRENT = Pattern.compile("|(?i:index|unnamed.*)|.*[ _(\\[][pnu\u00B5m][AV][)\\]]?");

  private static final Pattern NUMBERED = Pattern.compile("(\\D*)(\\d{1,9})");

  /** Currents whose columns have no names. */
  public CurrentTable(String what, double[][][] values) {
    this(what, values, List.of());
  }

  /**
   * Reads a table with a row for each time, or the only array of a file, whose axes are (neurons), (time, neurons) or (conditions, time,
   * neurons), unless the file names them otherwise.
   *
   * @throws DataFileException if it has another shape, is too large, or has a value that is no finite number
   */
  public static CurrentTable read(Path path) {
    return TableFiles.isTable(path) ? ofTable(path) : ofArray(path);
  }

  private static CurrentTable ofTable(Path path) {
    try (TableReader table = TableReader.open(path, _ -> {})) {
      for (String name : table.header()) {
        if (NO_CURRENT.matcher(name).matches() || Meaning.BIN.fits(name) || Meaning.BIN_TIME.fits(name) || Meaning.SPIKE_TIME.fits(name)) {
          throw new DataFileException(
              path, "has the column " + SafeText.quoted(name),
              "must have only currents without a unit, in a named column for each neuron; the rows divide the time evenly");
        }
      }
      int columns = table.header().size();
      List<double[]> rows = new ArrayList<>();
      for (Optional<Row> next = table.next(); next.isPresent(); next = table.next()) {
        Row row = next.get();
        if (columns == 1 && row.line() != rows.size() + 2) { // such a line is an empty cell, and later rows would come too early
          throw new DataFileException(path, "has an empty line before line " + row.line(), "must have a current in each line");
        }
        requireSize(path, "line " + row.line(), (rows.size() + 1.0) * columns);
        rows.add(Vectors.of(columns, column -> CsvRows.number(path, row, column)));
        requireFinite(path, rows.getLast(), rows.size() - 1);
      }
      if (rows.isEmpty()) {
        throw new DataFileException(path, "has only a header", "must have a row of currents");
      }
      String shape = Shapes.describe(new long[] {rows.size(), columns});
      return new CurrentTable(path + ": has the shape " + shape, new double[][][] {rows.toArray(double[][]::new)}, table.header());
    }
  }

  private static CurrentTable ofArray(Path path) {
    try (StoredTables file = StoredTables.open(path)) {
      List<String> names = file.names().stream().filter(name -> file.shape(name).length > 0).toList();
      if (names.size() != 1) {
        throw new DataFileException(path, "has " + names.size() + " arrays of numbers", "must have one, with the currents");
      }
      StoredTables.Table table = file.table(names.getFirst());
      long[] shape = table.shape();
      String found = "has the shape " + Shapes.describe(shape);
      double count = Arrays.stream(shape).asDoubleStream().reduce(1, (product, size) -> product * size);
      if (shape.length > 3 || count == 0) {
        throw new DataFileException(path, found, "must be (neurons), (time, neurons) or (conditions, time, neurons)");
      }
      requireSize(path, found, count);
      table.requirePlausible((long) count);
      double[] stored = new double[(int) count];
      table.read(0, stored, 0, stored.length);
      TableAxes axes = TableAxes.of(path, table);
      int conditionStep = step(shape, axes.condition());
      int rowStep = step(shape, axes.time());
      int columnStep = step(shape, axes.neuron());
      double[][][] values = new double[size(shape, axes.condition())][size(shape, axes.time())][];
      for (int condition = 0; condition < values.length; condition++) {
        for (int row = 0; row < values[condition].length; row++) {
          int first = condition * conditionStep + row * rowStep;
          values[condition][row] = Vectors.of(size(shape, axes.neuron()), column -> stored[first + column * columnStep]);
          requireFinite(path, values[condition][row], row);
        }
      }
      return new CurrentTable(path + ": " + found, values);
    }
  }

  private static int size(long[] shape, int axis) {
    return axis < 0 ? 1 : (int) shape[axis];
  }

  /** The distance between neighbours along an axis in the stored numbers. */
  private static int step(long[] shape, int axis) {
    return (int) Arrays.stream(shape, axis + 1, shape.length).reduce(1, (product, size) -> product * size);
  }

  private static void requireSize(Path path, String found, double values) {
    if (values > MAX_VALUES) {
      throw new DataFileException(path, found, "must have at most " + MAX_VALUES + " values; give fewer rows, each of which lasts longer");
    }
  }

  private static void requireFinite(Path path, double[] currents, int row) {
    for (int column = 0; column < currents.length; column++) {
      if (!Float.isFinite((float) currents[column])) {
        throw new DataFileException(
            path, "contains %s in row %d, column %d (counted from 0)".formatted(currents[column], row, column), "must be a finite number");
      }
    }
  }

  public int conditions() {
    return values.length;
  }

  public int rows() {
    return values[0].length;
  }

  public int columns() {
    return values[0][0].length;
  }

  /**
   * Refuses names of columns that contradict their positions: ids of other neurons, or numbers in another order, such as n1, n10, n2.
   *
   * @param neurons those that get the columns in turn, from 0; all of them get a single column
   * @param known what is known of the neurons of the network
   * @throws ConfigException with the first such column
   */
  public void requireOrder(int[] neurons, AttributeTable known) {
    Set<String> ids = Set.copyOf(known.texts("id"));
    for (int i = 0; !names.isEmpty() && i < (columns() == 1 ? neurons.length : Math.min(columns(), neurons.length)); i++) {
      String name = names.get(columns() == 1 ? 0 : i);
      if (ids.contains(name) && !name.equals(known.id(neurons[i]))) {
        throw new ConfigException(
            "%s: the column %s would go to the neuron with the id %s: must have a column for each neuron that it is for, in their order: %s"
                .formatted(what, SafeText.printable(name), SafeText.printable(known.id(neurons[i])), listed(neurons, known)));
      }
    }
    List<MatchResult> numbered =
        names.stream().map(NUMBERED::matcher).filter(Matcher::matches).map(Matcher::toMatchResult).toList();
    if (numbered.size() < columns() || ids.containsAll(names) || numbered.stream().map(name -> name.group(1)).distinct().count() > 1) {
      return;
    }
    int[] numbers = numbered.stream().mapToInt(name -> Integer.parseInt(name.group(2))).toArray();
    int[] descents = Indices.where(Math.min(numbers.length, neurons.length), i -> i > 0 && numbers[i] < numbers[i - 1]);
    for (int i : descents) {
      require(
          neurons[i] < neurons[i - 1],
          "the column %s follows %s, but columns go to the neurons by their position; sort them as the neurons are, or rename them"
              .formatted(SafeText.printable(names.get(i)), SafeText.printable(names.get(i - 1))));
    }
  }

  private static String listed(int[] neurons, AttributeTable known) {
    return SafeText.list(Indices.view(neurons.length, i -> known.id(neurons[i])), 5, SafeText::printable);
  }

  /**
   * Refuses the table unless a rule holds.
   *
   * @throws ConfigException with the file, its shape and the rule
   */
  public void require(boolean holds, String rule) {
    if (!holds) {
      throw new ConfigException(what + ": " + rule);
    }
  }
}
