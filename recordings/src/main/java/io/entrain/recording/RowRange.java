package io.entrain.recording;

import io.entrain.config.ConfigException;
import java.util.Optional;

/**
 * The rows of a target file that are used.
 *
 * @param first first row, counted from 0
 * @param count number of rows
 * @param given whether the user chose the rows; if not, the file must have exactly {@code count} rows
 */
record RowRange(int first, int count, boolean given) {
  /**
   * Determines the rows to use.
   *
   * @throws ConfigException if the user chose another number of rows than needed
   */
  static RowRange of(Optional<TargetSource.Rows> chosen, int rowsNeeded) {
    if (chosen.isEmpty()) {
      return new RowRange(0, rowsNeeded, false);
    }
    int first = chosen.get().first();
    int last = chosen.get().last();
    String text = "--rows " + first + ":" + last;
    if (first < 0 || last < first) {
      throw new ConfigException(text + ": must be the first and the last row, counted from 0");
    }
    int count = last - first + 1;
    if (count != rowsNeeded) {
      throw new ConfigException(text + ": selects " + count + " rows, but " + rowsNeeded + " are needed (train_duration / learn_every)");
    }
    return new RowRange(first, count, true);
  }

  boolean fits(long rowsFound) {
    return given ? rowsFound >= first + (long) count : rowsFound == count;
  }
}
