package io.entrain.recording;

import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.session.BinnedRecording;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the values of all columns that are used.
 *
 * @param firstRow row of the file that is row 0 of the table, for messages
 * @param used the columns to check
 */
record RecordedTableCheck(TableKind kind, int rows, int columns, int firstRow, int[] used) {
  private static final int MAX_COLUMNS_SHOWN = 10;

  /**
   * Checks the values. Rates that are negative by a rounding error become 0.
   *
   * @param table modified
   * @throws DataFileException if a number is NaN or infinite, or a rate is negative
   */
  void requireValid(Path file, String what, double[] table) {
    double least = BinnedRecording.leastError(table);
    for (int i = 0; i < table.length && kind != TableKind.CURRENTS; i++) {
      table[i] = table[i] < 0 && table[i] >= least ? 0 : table[i];
    }
    for (int row = 0; row < rows; row++) {
      for (int column : used) {
        String rule = kind.violatedRule(table[row * columns + column]);
        if (rule != null) {
          String place = "row " + (firstRow + row) + ", column " + column + " (counted from 0)";
          throw new DataFileException(file, what + " contains " + table[row * columns + column] + " in " + place, rule);
        }
      }
    }
  }

  /** A note about constant columns, for which no correlation is defined; an empty list if there are none. */
  List<String> constantColumns(int task, double[] table) {
    List<String> constant = new ArrayList<>();
    for (int column : used) {
      if (isConstant(table, column)) {
        constant.add(Integer.toString(column));
      }
    }
    if (constant.isEmpty()) {
      return List.of();
    }
    String shown = SafeText.list(constant, MAX_COLUMNS_SHOWN, column -> column) + " (counted from 0); columns are neurons";
    String count = constant.size() == 1 ? "1 column is constant" : constant.size() + " columns are constant";
    return List.of("task " + (task + 1) + ": " + count + " and will have no correlation: " + shown);
  }

  private boolean isConstant(double[] table, int column) {
    for (int row = 1; row < rows; row++) {
      if (table[row * columns + column] != table[column]) {
        return false;
      }
    }
    return true;
  }
}
