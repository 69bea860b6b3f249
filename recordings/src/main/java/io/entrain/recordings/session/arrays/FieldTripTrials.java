package io.entrain.recordings.session.arrays;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.storage.ArrayFile;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/**
 * The trials in the structure {@code spike} of FieldTrip, a toolbox for MATLAB: {@code trialtime} has the beginning and end of each trial,
 * s from the event that the trials are aligned to, and {@code trialinfo} has columns of conditions.
 */
final class FieldTripTrials {
  private FieldTripTrials() {}

  /**
   * Reads the trials; empty if there are none.
   *
   * @param structure name of the structure, with a slash at its end
   */
  static Optional<AttributeTable> read(ArrayFile file, String structure, ReadingLog log) throws IOException {
    String times = structure + "trialtime";
    if (!file.names().contains(times)) {
      return Optional.empty();
    }
    int trials = (int) file.shape(times)[0];
    log.use(times, Role.TRIAL_COLUMN);
    AttributeTable table = columns(file, times, AttributeTable.ofRows(trials), Trials.START, Trials.STOP);
    String conditions = structure + "trialinfo";
    if (!file.names().contains(conditions) || file.shape(conditions)[0] != trials) {
      return Optional.of(table);
    }
    log.use(conditions, Role.TRIAL_COLUMN);
    String[] names = new String[(int) file.shape(conditions)[1]];
    Arrays.setAll(names, column -> "trialinfo_" + (column + 1));
    return Optional.of(columns(file, conditions, table, names));
  }

  private static AttributeTable columns(ArrayFile file, String name, AttributeTable table, String... names) throws IOException {
    double[] values = file.numbers(name);
    AttributeTable joined = table;
    for (int column = 0; column < names.length; column++) {
      double[] cells = new double[table.rows()];
      int current = column;
      Arrays.setAll(cells, row -> values[row * names.length + current]);
      joined = joined.with(names[column], cells);
    }
    return joined;
  }
}
