package io.entrain.perturbation;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.UnusedColumns;
import io.entrain.config.ConfigException;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.recordings.RecordedTrials;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads perturbations from a table with a row for each. Columns are named as the options: {@code silence}, {@code drive}, {@code cut},
 * {@code shift}, {@code strength} or {@code mix}; {@code from} and {@code to}; {@code name} is optional. Cells that do not apply are empty.
 */
public final class PerturbationFile {
  private static final List<String> COLUMNS = Stream.concat(Change.KINDS.stream(), Stream.of("from", "to", "name")).toList();

  private PerturbationFile() {}

  /**
   * Reads the table.
   *
   * @param trials the trials that the network has learned, whose events times may name; empty if nothing is known of them
   * @param complete adds to each change what the table cannot hold
   * @throws ConfigException if a row is not a perturbation; the message begins with its number
   */
  public static List<PerturbationChoice> read(Path file, Optional<RecordedTrials> trials, UnaryOperator<Change> complete) {
    AttributeTable table = AttributeCsv.read(file);
    UnusedColumns.refuse(file, table, COLUMNS);
    // A time may have a decimal comma, but 9,10 are two neurons.
    AttributeTable changes = AttributeCsv.readTexts(file);
    List<PerturbationChoice> choices = new ArrayList<>();
    for (int row = 0; row < table.rows(); row++) {
      try {
        choices.add(choice(table, changes, row, trials, complete));
      } catch (ConfigException e) {
        throw new ConfigException(file + ", perturbation " + (row + 1) + ": " + e.getMessage(), e);
      }
    }
    if (choices.isEmpty()) {
      throw new ConfigException(file + ": has no perturbation; each row below the header is one");
    }
    if (choices.stream().map(PerturbationFile::key).distinct().count() < choices.size()) {
      throw new ConfigException(file + ": two perturbations are the same or have the same name");
    }
    return choices;
  }

  private static String key(PerturbationChoice choice) {
    return choice.isNamedByUser() ? choice.name() : choice.fileName() + " " + PerturbationNames.identity(choice);
  }

  private static PerturbationChoice choice(
      AttributeTable table, AttributeTable changes, int row, Optional<RecordedTrials> trials, UnaryOperator<Change> complete) {
    List<String> given = Change.KINDS.stream().filter(column -> !table.textOr(column, row, "").isEmpty()).toList();
    if (given.size() != 1) {
      throw new ConfigException("must have a value in exactly one of the columns " + String.join(", ", Change.KINDS));
    }
    Change change = complete.apply(Change.parse(given.getFirst(), changes.text(given.getFirst(), row)));
    String from = table.textOr("from", row, "");
    String to = table.textOr("to", row, "");
    return PerturbationChoice.of(
        table.textOr("name", row, ""), change, PerturbationTimes.translate("from", from.isEmpty() ? null : from, trials),
        PerturbationTimes.translate("to", to.isEmpty() ? null : to, trials), "", trials);
  }
}
