package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.expression.Condition;
import io.entrain.recordings.SessionPart;
import io.entrain.recordings.session.Recording;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The units and the trials of a session in a recording that has a column {@code session} for both. */
record SessionRows(String name, int[] units, int[] trials) {
  /** The sessions of a recording; none unless its units and trials name several, and have some of them in common. */
  static List<SessionRows> of(Recording recording) {
    Map<String, int[]> units = groups(recording.units());
    Map<String, int[]> trials = groups(recording.trials().table());
    Set<String> names = new TreeSet<>(AttributeTable::compareCells);
    names.addAll(units.keySet());
    names.addAll(trials.keySet());
    return units.size() < 2 || units.containsKey("") || Collections.disjoint(units.keySet(), trials.keySet())
        ? List.of()
        : names.stream().map(name -> new SessionRows(name, units.getOrDefault(name, new int[0]), trials.getOrDefault(name, new int[0])))
            .toList();
  }

  /** Says why the sessions of the units are not used, if they have several. */
  static Optional<String> whyUnused(Recording recording) {
    return groups(recording.units()).size() > 1 && of(recording).isEmpty()
        ? Optional.of(
            "the units are taken as simultaneous, although they have a column session. To pool sessions, every unit needs a value in it, "
                + "and the trials need a column session with the same values")
        : Optional.empty();
  }

  /** A whole number may be written as a fraction in one of the tables. */
  private static Map<String, int[]> groups(AttributeTable table) {
    return table.withTexts(SessionPart.COLUMN, row -> Condition.withoutZeroFraction(table.textOr(SessionPart.COLUMN, row, "")))
        .groups(SessionPart.COLUMN);
  }
}
