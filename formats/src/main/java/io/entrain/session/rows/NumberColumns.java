package io.entrain.session.rows;

import io.entrain.attributes.TableLimits;
import io.entrain.attributes.TableReader.Row;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** All rows of a table as numbers. Of the texts, only the first one of each column is kept, for messages. */
public final class NumberColumns {
  private record Numbers(long line, double[] values) {}

  private final Path file;
  private final List<Numbers> rows = new ArrayList<>();
  private final Map<Integer, Row> firstTexts = new LinkedHashMap<>();
  private final BitSet withNumbers = new BitSet();
  private int decimals;

  /** Reads a table. {@code time}: the column whose {@link #decimals} are counted. */
  public NumberColumns(Path file, CsvRows table, int time) {
    this.file = file;
    table.rows().forEachRemaining(row -> {
      double[] values = new double[table.header().size()];
      TableLimits.requireValues(file, Math.max(rows.size(), table.reader().minRows()) * values.length, "values");
      for (int column = 0; column < values.length; column++) {
        values[column] = row.number(column);
        if (Double.isNaN(values[column])) {
          firstTexts.putIfAbsent(column, row);
        } else {
          withNumbers.set(column);
        }
      }
      rows.add(new Numbers(row.line(), values));
      String text = row.text(time);
      decimals = Math.max(decimals, text.contains(".") ? text.length() - text.indexOf('.') - 1 : 0);
    });
  }

  public int size() {
    return rows.size();
  }

  public long line(int row) {
    return rows.get(row).line;
  }

  /** The largest number of decimals with which a time is written. */
  public int decimals() {
    return decimals;
  }

  public boolean hasNumbers(int column) {
    return withNumbers.get(column);
  }

  /** The values of some columns, row by row. A text in one of them is refused with this rule. */
  public double[] values(List<Integer> columns, String rule) {
    firstTexts.entrySet().stream().filter(text -> columns.contains(text.getKey()))
        .forEach(text -> CsvRows.number(file, text.getValue(), text.getKey(), rule));
    double[] values = new double[rows.size() * columns.size()];
    Arrays.setAll(values, i -> rows.get(i / columns.size()).values[columns.get(i % columns.size())]);
    return values;
  }
}
