package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.Indices;
import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.BitSets;
import io.entrain.recordings.Dose;
import io.entrain.recordings.Stimulation;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Trials in which some neurons were stimulated, as a user describes them.
 *
 * @param trials condition on the trials
 * @param units condition on the units that were stimulated, or their ids, separated by commas
 * @param from when the stimulation begins, such as {@code cue+500ms}; times without an event count from the one that trials are aligned to
 * @param to when it ends
 */
public record StimulatedTrials(String name, String trials, String units, String from, String to, Dose dose) {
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
    return new StimulationTable(file).read();
  }

  /** The stimulated ones of the trials in a table. */
  int[] among(AttributeTable table) {
    return table.rowsMatching(option(), trials);
  }

  /** The stimulated ones of the units in a table. */
  BitSet stimulated(AttributeTable table) {
    List<String> ids = List.of(units.split("\\s*,\\s*"));
    int[] rows = units.matches("[\\w.-]+(\\s*,\\s*[\\w.-]+)+|\\d+") && table.has("id")
        ? Indices.where(table.rows(), unit -> ids.contains(table.text("id", unit)))
        : table.rowsMatching(option(), units);
    return BitSets.of(Arrays.stream(rows));
  }

  /** This stimulation in one of the sorted tasks of a recording, still without its neurons. */
  Stimulation ofTask(TaskKey key, List<TaskKey> keys, double fromMs, double toMs) {
    return new Stimulation(key.in(keys), key.undisturbed().in(keys), name, fromMs, toMs, new BitSet(), true).with(dose);
  }

  /** Refuses a stimulation of none of the units that are used, or of all of them. */
  void requireSome(int stimulated, int all) {
    if (stimulated == 0 || stimulated == all) {
      throw refusal(
          "units %s: holds for %s of the units that are used"
              .formatted(units, stimulated == 0 ? "none" : "all, so none is left to learn from,"));
    }
  }

  /** How messages name this stimulation. */
  String option() {
    return "--stimulations: " + name;
  }

  String period() {
    return "from " + from + " to " + to;
  }

  ConfigException refusal(String problem) {
    return new ConfigException(option() + ": " + problem);
  }
}
