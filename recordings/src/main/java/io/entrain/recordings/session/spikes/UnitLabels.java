package io.entrain.recordings.session.spikes;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.session.reading.AttributeJoin;
import io.entrain.recordings.session.reading.Numbering;
import io.entrain.recordings.session.storage.NamedArray;
import io.entrain.recordings.session.storage.NamedArray.Form;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The units that a list of spikes names.
 *
 * @param unitOfSpike for each spike, the row of its unit
 * @param units the units, with the column {@code id}, in ascending order
 */
public record UnitLabels(int[] unitOfSpike, AttributeTable units) {
  /** Labels up to this one are looked up in an array. */
  private static final int MAX_DIRECT = 1 << 20;

  /** Whole numbers from this one on lose digits as {@code double}. */
  private static final double EXACT = 1L << 53;

  /** The units of spikes in an array of a file. */
  public static UnitLabels of(NamedArray units) throws IOException {
    if (units.is(Form.TEXTS)) {
      return of(units.texts());
    }
    double[] numbers = units.numbers();
    return Arrays.stream(numbers).anyMatch(number -> Math.abs(number) >= EXACT) ? of(units.texts()) : of(numbers);
  }

  /** Units that have numbers. */
  public static UnitLabels of(double[] labels) {
    int[] rows = new int[labels.length];
    if (Arrays.stream(labels).anyMatch(label -> !(label >= 0 && label < MAX_DIRECT && label == (int) label))) {
      return of(Arrays.stream(labels).mapToObj(AttributeTable::cell).toArray(String[]::new));
    }
    boolean[] used = new boolean[MAX_DIRECT];
    for (double label : labels) {
      used[(int) label] = true;
    }
    int[] rowOfLabel = new int[MAX_DIRECT];
    double[] ids = new double[MAX_DIRECT];
    int units = 0;
    for (int label = 0; label < MAX_DIRECT; label++) {
      if (used[label]) {
        ids[units] = label;
        rowOfLabel[label] = units++;
      }
    }
    for (int spike = 0; spike < rows.length; spike++) {
      rows[spike] = rowOfLabel[(int) labels[spike]];
    }
    return new UnitLabels(rows, AttributeTable.ofRows(units).with("id", Arrays.copyOf(ids, units)));
  }

  /** Units that have names. */
  public static UnitLabels of(String[] labels) {
    Map<String, Integer> rowOfLabel = new HashMap<>();
    TreeSet<String> names = new TreeSet<>(AttributeTable::compareCells);
    names.addAll(new HashSet<>(Arrays.asList(labels)));
    String[] ids = names.toArray(String[]::new);
    for (int unit = 0; unit < ids.length; unit++) {
      rowOfLabel.put(ids[unit], unit);
    }
    int[] rows = Arrays.stream(labels).mapToInt(rowOfLabel::get).toArray();
    return new UnitLabels(rows, AttributeTable.ofRows(ids.length).with("id", ids));
  }

  /**
   * These units with what a table says of them, and those that it has although they do not fire. The labels are the names of units in the
   * table, or its rows.
   *
   * @param what array with the labels; for messages
   * @throws ConfigException if the table describes other units
   */
  public UnitLabels described(AttributeTable table, String what, Numbering numbering) {
    Optional<String> key = AttributeJoin.key(table);
    List<String> fired = List.of(AttributeJoin.names(units, "id"));
    List<String> named = key.isEmpty()
        ? List.of()
        : Stream.of(AttributeJoin.names(table, key.get())).filter(name -> !name.isEmpty()).toList();
    boolean byName = key.isEmpty() ? table.rows() == units.rows() : named.containsAll(fired) || fired.containsAll(named);
    double[] numbers = units.numbers("id");
    if (!byName && (key.isEmpty() || named.size() == table.rows()) && areRows(numbers, table.rows())) {
      int[] rows = numbering.rows(what, "units", numbers, table.rows());
      AttributeTable all = key.isPresent()
          ? AttributeTable.ofRows(table.rows()).with("id", named.toArray(String[]::new))
          : AttributeTable.ofRows(table.rows())
              .with("id", Vectors.of(table.rows(), row -> row + numbers[0] - rows[0]));
      return new UnitLabels(Vectors.select(rows, unitOfSpike), all.with(AttributeJoin.without(table, key)));
    } else if (!byName && key.isPresent() && Collections.disjoint(fired, named)) {
      throw new ConfigException(
          "the attributes describe the units " + String.join(", ", named) + ", but the spikes belong to " + String.join(", ", fired));
    } else if (key.isEmpty()) {
      return new UnitLabels(unitOfSpike, AttributeJoin.join(units, table));
    }
    UnitLabels all = of(Stream.concat(fired.stream(), named.stream()).toArray(String[]::new));
    return new UnitLabels(Vectors.select(all.unitOfSpike, unitOfSpike), AttributeJoin.join(all.units, table));
  }

  /** Whether the numbers of units can be rows of a table that count from 0 or from 1. */
  private static boolean areRows(double[] numbers, int rows) {
    double first = Arrays.stream(numbers).anyMatch(number -> number == 0) ? 0 : 1;
    return Arrays.stream(numbers).allMatch(number -> number >= first && number < first + rows && number == Math.rint(number));
  }
}
