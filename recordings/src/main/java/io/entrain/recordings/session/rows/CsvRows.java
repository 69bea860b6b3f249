package io.entrain.recordings.session.rows;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.TableReader;
import io.entrain.attributes.TableReader.Row;
import io.entrain.config.expression.Condition;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.Meaning;
import io.entrain.recordings.session.reading.Identifiers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The rows of a table as text. The first ones can be looked at before all are read.
 *
 * @param header names of the columns; {@code _} for a column without a name
 * @param start the first rows
 */
public record CsvRows(List<String> header, List<Row> start, TableReader reader) {
  private static final int LOOK_AHEAD = 1000;

  /** Name of a column without a name. */
  public static final String UNNAMED = "_";

  public static CsvRows of(TableReader reader) {
    List<Row> start = new ArrayList<>();
    for (Optional<Row> row = reader.next(); row.isPresent(); row = start.size() < LOOK_AHEAD ? reader.next() : Optional.empty()) {
      start.add(row.get());
    }
    return new CsvRows(reader.header().stream().map(AttributeTable::columnName).toList(), start, reader);
  }

  /** The same table without its first row. */
  public CsvRows withoutFirst() {
    return new CsvRows(header, start.subList(1, start.size()), reader);
  }

  /** Reads all rows, which is possible once. */
  void forEach(Consumer<Row> action) {
    start.forEach(action);
    for (Optional<Row> row = reader.next(); row.isPresent(); row = reader.next()) {
      action.accept(row.get());
    }
  }

  /** The number in a cell of the first rows; NaN if it is none. */
  double number(int row, int column) {
    return Condition.number(start.get(row).cells().get(column));
  }

  public static double number(Path source, Row row, int column) {
    return number(source, row, column, "must be a number");
  }

  static double number(Path source, Row row, int column, String rule) {
    double number = row.number(column);
    if (Double.isNaN(number)) {
      String what = "line " + row.line() + " contains " + SafeText.quoted(row.cells().get(column)) + " in column " + (column + 1);
      throw new DataFileException(source, what, rule);
    }
    return number;
  }

  /** The column that the user names for the trial, or else the one that is called so. */
  Optional<Integer> trialColumn(Identifiers given) {
    return given.trial().isEmpty()
        ? Meaning.SPIKE_TRIAL.in(header).map(header::indexOf)
        : Optional.of(Identifiers.indexOf("--trial-id", given.trial().getLast(), header));
  }

  /** Whether a column counts the rows, from 0 or from 1. */
  public boolean countsRows(int column) {
    double first = start.isEmpty() ? Double.NaN : number(0, column);
    return start.size() > 2 && (first == 0 || first == 1)
        && IntStream.range(0, start.size()).allMatch(row -> number(row, column) == first + row);
  }

  /** Whether most steps of a column are equal. The others may be gaps, or the beginnings of trials. */
  public boolean hasMainlyEqualSteps(int column) {
    double[] steps = IntStream.range(1, start.size()).mapToDouble(row -> number(row, column) - number(row - 1, column)).toArray();
    double usual = Quantiles.of(steps).median();
    return steps.length > 1 && 10 * Arrays.stream(steps).filter(step -> Math.abs(step - usual) < 0.01 * usual).count() >= 9L * steps.length;
  }
}
