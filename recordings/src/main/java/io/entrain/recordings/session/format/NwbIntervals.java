package io.entrain.recordings.session.format;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.storage.Hdf5Arrays;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads trials from the tables of intervals of an NWB file, which may have any name and be in any group. */
final class NwbIntervals {
  private static final String GROUP = "/intervals/";
  private static final String BEGIN = "/start_time";
  private static final String TRIALS = "/trials";

  /** Intervals to be ignored, which are no trials. */
  static final String INVALID = GROUP + "invalid_times";

  private NwbIntervals() {}

  /**
   * Reads trials.
   *
   * @throws DataFileException if the file has no such table, or several and none is called {@code trials}
   */
  static Trials read(Hdf5Arrays arrays, ReadingOptions options, ReadingLog log) {
    List<String> tables = tables(arrays);
    return find(arrays, options, log).orElseThrow(
        () -> tables.isEmpty()
            ? new DataFileException(arrays.path(), "has no trials", "must have a table of intervals")
            : new DataFileException(
                arrays.path(), "has several tables of intervals",
                "choose one, as in --trials " + arrays.path() + ":" + tables.getFirst() + ": " + tables));
  }

  /** The table that the options name, otherwise the trials, otherwise the only table; empty if there is none or several. */
  static Optional<Trials> find(Hdf5Arrays arrays, ReadingOptions options, ReadingLog log) {
    List<String> tables = tables(arrays);
    Optional<String> chosen = options.trials().table().map(name -> name.replaceFirst("/$", ""));
    List<String> called = tables.stream().filter(table -> table.endsWith(TRIALS)).toList();
    if (chosen.isPresent() && !arrays.has(chosen.get() + BEGIN)) {
      throw new DataFileException(arrays.path(), "no table " + chosen.get() + " with a start_time", "the file has " + tables);
    } else if (chosen.isEmpty() && tables.contains("/intervals/trials")) {
      chosen = Optional.of("/intervals/trials");
    } else if (chosen.isEmpty() && (tables.size() == 1 || called.size() == 1)) {
      chosen = Optional.of(called.size() == 1 ? called.getFirst() : tables.getFirst());
      if (options.trials().separate().isEmpty()) {
        log.note("the trials are " + chosen.get() + ", the only table of " + (called.size() == 1 ? "trials" : "intervals"));
      }
    }
    return chosen.map(name -> {
      int rows = Math.toIntExact(Arrays.stream(arrays.shape(name + BEGIN)).max().orElse(1));
      AttributeTable table = new NwbTable(arrays, name + "/").columns(rows, Role.TRIAL_COLUMN, log);
      return Trials.of(table, options.trialUnit());
    });
  }

  /** Tables that could be trials: those for intervals, and others of this type. A table that links lead to has several names. */
  static List<String> tables(Hdf5Arrays arrays) {
    List<String> all = arrays.names().stream().filter(name -> name.endsWith(BEGIN) && arrays.has(name))
        .map(name -> name.substring(0, name.length() - BEGIN.length())).filter(name -> !name.equals(INVALID)).toList();
    List<String> usual = all.stream().filter(name -> name.startsWith(GROUP)).toList();
    return Stream.concat(
        usual.stream(),
        all.stream().filter(
            name -> !name.startsWith(GROUP)
                && usual.stream().noneMatch(other -> arrays.identity(other + BEGIN).equals(arrays.identity(name + BEGIN)))))
        .toList();
  }
}
