package io.entrain.recordings;

import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.Shapes;
import io.entrain.recordings.session.format.StoredTables;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Currents that a user gives to neurons over a period, such as a stimulus. The rows divide the period evenly, and a single column holds for
 * all neurons.
 *
 * @param what the file and the shape of its array, for messages
 * @param values [condition][row][column]; not copied
 */
public record CurrentTable(String what, double[][][] values) {
  /** They are kept in memory, and sent to each node that simulates. */
  public static final int MAX_VALUES = 50_000_000;

  /**
   * Reads the only array of a file, whose axes are (neurons), (time, neurons) or (conditions, time, neurons).
   *
   * @throws DataFileException if it has another shape, is too large, or has a value that is no finite number
   */
  public static CurrentTable read(Path path) {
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
      } else if (count > MAX_VALUES) {
        throw new DataFileException(
            path, found, "must have at most " + MAX_VALUES + " values; give fewer rows, each of which lasts longer");
      }
      table.requirePlausible((long) count);
      int rows = shape.length < 2 ? 1 : (int) shape[shape.length - 2];
      int columns = (int) shape[shape.length - 1];
      double[][][] values = new double[shape.length < 3 ? 1 : (int) shape[0]][rows][columns];
      for (int condition = 0; condition < values.length; condition++) {
        for (int row = 0; row < rows; row++) {
          table.read(((long) condition * rows + row) * columns, values[condition][row], 0, columns);
          requireFinite(path, values[condition][row], row);
        }
      }
      return new CurrentTable(path + ": " + found, values);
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
