package io.entrain.recordings.session.rows;

import io.entrain.attributes.TableLimits;
import io.entrain.attributes.TableReader.Row;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.session.spikes.SpikeLabels;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All rows of a table as numbers, with the texts of the cells that have none. */
public final class NumberColumns {
  private record Numbers(long line, double[] values, Map<Integer, String> texts) {}

  private final Path file;
  private final List<Numbers> rows = new ArrayList<>();
  private final Map<Integer, Row> firstTexts = new LinkedHashMap<>();
  private final BitSet withNumbers = new BitSet();
  private int decimals;

  /** Reads a table. {@code time}: the column whose {@link #decimals} are counted. */
  public NumberColumns(Path file, CsvRows table, int time) {
    this.file = file;
    table.forEach(row -> {
      double[] values = new double[table.header().size()];
      TableLimits.requireValues(file, Math.max(rows.size(), table.reader().minRows()) * values.length, "values");
      Map<Integer, String> texts = new HashMap<>();
      for (int column = 0; column < values.length; column++) {
        values[column] = row.number(column);
        if (Double.isNaN(values[column])) {
          firstTexts.putIfAbsent(column, row);
          if (!row.text(column).isEmpty()) {
            texts.put(column, row.text(column).intern());
          }
        } else {
          withNumbers.set(column);
        }
      }
      rows.add(new Numbers(row.line(), values, Map.copyOf(texts)));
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

  /** Whether the first text in a column begins with a number, as {@code 3 Hz} does. */
  boolean hasNumberInText(int column) {
    return firstTexts.containsKey(column) && firstTexts.get(column).text(column).matches("\\d.*");
  }

  /** The values of a column as labels; empty if it has too many. */
  Optional<SpikeLabels> labels(String name, int column) {
    SpikeLabels.Builder builder = new SpikeLabels.Builder(name, false, _ -> 0);
    rows.forEach(row -> builder.add(Double.isNaN(row.values[column]) ? row.texts.getOrDefault(column, "") : (Object) row.values[column]));
    return builder.isCategorical() ? Optional.of(builder.build()) : Optional.empty();
  }

  /** The values of some columns, row by row. A text in one of them is refused with this rule. */
  public double[] values(List<Integer> columns, String rule) {
    firstTexts.entrySet().stream().filter(text -> columns.contains(text.getKey()))
        .forEach(text -> CsvRows.number(file, text.getValue(), text.getKey(), rule));
    return Vectors.of(rows.size() * columns.size(), i -> rows.get(i / columns.size()).values[columns.get(i % columns.size())]);
  }
}
