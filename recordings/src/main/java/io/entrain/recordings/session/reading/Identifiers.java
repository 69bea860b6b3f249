package io.entrain.recordings.session.reading;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.recordings.session.KeyColumns;
import io.entrain.recordings.session.Trials;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What the user says about the columns of a recording. An empty list leaves the decision to the data.
 *
 * @param unit the columns that together name the unit of a spike, or only {@code none}
 * @param trial those that name its trial
 * @param session those that name its session, or only {@code none}
 * @param conditions the columns by which trials are averaged, and which therefore describe trials
 * @param alignment the event that the trials are aligned to
 */
public record Identifiers(List<String> unit, List<String> trial, List<String> session, List<String> conditions, String alignment) {
  public static final Identifiers NONE = new Identifiers(List.of(), List.of(), List.of(), List.of(), Trials.START);

  /** Whether the user says that all units and trials of a source belong to one session. */
  public boolean deniesSessions() {
    return session.equals(List.of("none"));
  }

  /** Whether the user says that all rows belong to one unit. */
  public boolean deniesUnits() {
    return unit.equals(List.of("none"));
  }

  public boolean isSession(String column) {
    return session.stream().anyMatch(name -> KeyColumns.stem(name).equalsIgnoreCase(KeyColumns.stem(column)));
  }

  public boolean isCondition(String column) {
    return conditions.stream().anyMatch(column::equalsIgnoreCase);
  }

  public Identifiers withUnit(List<String> columns) {
    return new Identifiers(columns, trial, session, conditions, alignment);
  }

  public Identifiers withTrial(List<String> columns) {
    return new Identifiers(unit, columns, session, conditions, alignment);
  }

  /** Returns the position of a column that an option names. */
  public static int indexOf(String option, String wanted, List<String> names) {
    return IntStream.range(0, names.size())
        .filter(i -> AttributeTable.columnName(names.get(i)).equalsIgnoreCase(AttributeTable.columnName(wanted))).findFirst().orElseThrow(
            () -> new ConfigException(
                option + " " + wanted + ": must be a column with a value for each spike; these are " + String.join(", ", names)));
  }
}
