package io.entrain.conversion;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.linalg.BitSets;
import io.entrain.recording.Dose;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Trials in which some neurons were stimulated, as a user describes them.
 *
 * @param trials condition on the trials
 * @param units condition on the units that were stimulated, or their ids, separated by commas
 * @param from when the stimulation begins, such as {@code cue+500ms}; times without an event count from the one that trials are aligned to
 * @param to when it ends
 */
public record StimulatedTrials(String name, String trials, String units, String from, String to, Dose dose) {
  private static final List<String> COLUMNS = List.of("name", "trials", "units", "from", "to");

  /** A stimulation of unknown dose. */
  public StimulatedTrials(String name, String trials, String units, String from, String to) {
    this(name, trials, units, from, to, Dose.UNKNOWN);
  }

  /**
   * Reads a table with a row for each stimulation.
   *
   * @throws ConfigException if a column, a cell or all rows are missing, if a dose cannot be read, or if a name is there twice
   */
  public static List<StimulatedTrials> read(Path file) {
    AttributeTable table = AttributeCsv.readTexts(file);
    for (String column : COLUMNS) {
      if (!table.has(column)) {
        throw new ConfigException(file + ": must have the columns " + String.join(", ", COLUMNS) + "; there is no " + column);
      }
    }
    if (table.rows() == 0) {
      throw new ConfigException(file + ": must have a row for each stimulation, but has none");
    }
    List<Dose> doses = DoseColumns.read(table, file);
    List<StimulatedTrials> all = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (int row = 0; row < table.rows(); row++) {
      for (String column : COLUMNS) {
        if (table.text(column, row).isBlank()) {
          throw new ConfigException("%s: row %d: %s is missing".formatted(file, row + 1, column));
        }
      }
      if (!names.add(table.text("name", row).strip())) {
        throw new ConfigException("%s: row %d: there are two stimulations %s".formatted(file, row + 1, table.text("name", row)));
      }
      all.add(
          new StimulatedTrials(
              table.text("name", row).strip(), table.text("trials", row), table.text("units", row), table.text("from", row),
              table.text("to", row), doses.get(row)));
    }
    return all;
  }

  /** The stimulated ones of the units in a table. */
  BitSet stimulated(AttributeTable table) {
    boolean[] matching =
        units.matches("[\\w.-]+(\\s*,\\s*[\\w.-]+)+|\\d+") && table.has("id") ? ofIds(table) : table.matching(option(), units);
    return BitSets.of(IntStream.range(0, matching.length).filter(unit -> matching[unit]));
  }

  /** Refuses a stimulation of none of the units that are used, or of all of them. */
  void requireSome(int stimulated, int all) {
    if (stimulated == 0 || stimulated == all) {
      throw new ConfigException(
          "%s: units %s: holds for %s of the units that are used".formatted(
              option(), units, stimulated == 0 ? "none" : "all, so none is left to learn from,"));
    }
  }

  private boolean[] ofIds(AttributeTable table) {
    Set<String> ids = new HashSet<>(List.of(units.strip().split("\\s*,\\s*")));
    boolean[] matching = new boolean[table.rows()];
    for (int unit = 0; unit < matching.length; unit++) {
      matching[unit] = ids.contains(table.text("id", unit));
    }
    return matching;
  }

  /** How messages name this stimulation. */
  String option() {
    return "--stimulations: " + name;
  }
}
