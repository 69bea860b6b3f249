package io.entrain.recording;

import io.entrain.files.DataFileException;
import io.entrain.recording.TargetSource.TimeAxis;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Determines which axis of a table is time, from the user's choice or from the size of the table.
 *
 * @param what dataset and its shape, for messages
 */
record TableAxes(Path file, String what, TableKind kind, RowRange range, NeuronMap map) {
  /**
   * Returns the time axis.
   *
   * @param first size of the first axis (in C order)
   * @param last size of the last axis
   * @param chosen the axis that the user chose, if any
   * @throws DataFileException if the sizes match neither axis, or both
   */
  TimeAxis timeAxis(long first, long last, Optional<TimeAxis> chosen) {
    if (chosen.isPresent()) {
      boolean isFirst = chosen.get() == TimeAxis.FIRST;
      requireFit(isFirst ? first : last, isFirst ? last : first);
      return chosen.get();
    }
    boolean firstFits = range.fits(first) && map.fits(last);
    boolean lastFits = range.fits(last) && map.fits(first);
    if (firstFits && lastFits) {
      throw refuse("could have time on either axis", "choose one with --time-axis first or --time-axis last");
    }
    if (!firstFits && !lastFits) {
      throw mismatch(first, last);
    }
    return firstFits ? TimeAxis.FIRST : TimeAxis.LAST;
  }

  /** If one axis has the right size, reports the other one. */
  private DataFileException mismatch(long first, long last) {
    if (map.fits(last) != map.fits(first)) {
      return wrongRows(map.fits(last) ? first : last);
    }
    if (range.fits(first) != range.fits(last)) {
      return wrongColumns(range.fits(first) ? last : first);
    }
    return refuse("has the wrong size", "needs " + rowsNeeded() + " and " + columnsNeeded());
  }

  private void requireFit(long rows, long columns) {
    if (!map.fits(columns)) {
      throw wrongColumns(columns);
    }
    if (!range.fits(rows)) {
      throw wrongRows(rows);
    }
  }

  private DataFileException wrongRows(long rows) {
    String choice = !range.given() && rows > range.count() ? "; choose them, for instance with --rows 0:" + (range.count() - 1) : "";
    return refuse("has " + rows + " rows", "needs " + rowsNeeded() + choice);
  }

  private DataFileException wrongColumns(long columns) {
    String choice = map.complete() ? kind.columnAdvice(columns) : "";
    return refuse("has " + columns + " columns", "needs " + columnsNeeded() + choice);
  }

  private String rowsNeeded() {
    if (range.given()) {
      return "rows " + range.first() + " to " + (range.first() + range.count() - 1) + " (counted from 0)";
    }
    return range.count() + " rows (train_duration / learn_every)";
  }

  private String columnsNeeded() {
    return map.complete()
        ? map.columns().length + " columns, " + kind.columnOwner()
        : "at least " + map.columnsNeeded() + " columns for the neuron map";
  }

  private DataFileException refuse(String found, String rule) {
    return new DataFileException(file, what + " " + found, rule);
  }
}
