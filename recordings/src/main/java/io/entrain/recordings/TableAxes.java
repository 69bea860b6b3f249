package io.entrain.recordings;

import io.entrain.files.DataFileException;
import io.entrain.files.SafeText;
import io.entrain.recordings.session.Spelling;
import io.entrain.recordings.session.format.StoredTables.Table;
import io.entrain.recordings.session.reading.Axes;
import io.entrain.recordings.session.reading.AxisNames;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Which axes of a stored array of currents or rates have the conditions, the time and the neurons; -1 for those that it lacks.
 *
 * @param stated whether the file names any of them
 */
record TableAxes(int condition, int time, int neuron, boolean stated) {
  private static final List<String> USUAL = List.of(Axes.TRIAL, Axes.TIME, Axes.UNIT);
  private static final Set<String> CONDITION = Set.of("condition", "task");

  /**
   * Follows the names of the axes of an array with at most three. Those without a known name are the last of the usual ones that remain.
   *
   * @throws DataFileException if the names do not fit the array
   */
  static TableAxes of(Path file, Table table) {
    int count = table.shape().length;
    List<String> named = table.axes().stream().map(TableAxes::kind).toList();
    List<String> known = named.stream().filter(kind -> !kind.isEmpty()).toList();
    if (!known.isEmpty() && (named.size() != count || Set.copyOf(known).size() < known.size())) {
      throw new DataFileException(
          file, "has an array of %d dimensions with the axes %s".formatted(count, SafeText.printable(String.join(",", table.axes()))),
          "must name each axis once, as condition, time or neuron");
    }
    List<String> kinds = new ArrayList<>(known.isEmpty() ? Collections.nCopies(count, "") : named);
    for (String kind : USUAL.reversed()) {
      if (!kinds.contains(kind) && kinds.contains("")) {
        kinds.set(kinds.lastIndexOf(""), kind);
      }
    }
    return new TableAxes(kinds.indexOf(Axes.TRIAL), kinds.indexOf(Axes.TIME), kinds.indexOf(Axes.UNIT), !known.isEmpty());
  }

  private static String kind(String name) {
    String kind = AxisNames.kind(name);
    return kind.isEmpty() && !Collections.disjoint(Spelling.of(name).words(), CONDITION) ? Axes.TRIAL : kind;
  }
}
