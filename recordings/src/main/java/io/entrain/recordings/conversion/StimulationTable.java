package io.entrain.recordings.conversion;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.attributes.UnusedColumns;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.recordings.Dose;
import io.entrain.recordings.Dose.Direction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a table of stimulations. The columns {@code direction} and {@code intensity} are optional, and an empty cell means unknown. */
final class StimulationTable {
  private static final List<String> COLUMNS = List.of("name", "trials", "units", "from", "to");

  /** "Excitatory" and "inhibitory" are not among these words, because they may mean the type of the stimulated neurons. */
  private static final String EXCITING = "(?i)excit(e|es|ing|ation)|activat(e|es|ing|ion)";
  private static final String INHIBITING = "(?i)inhibit(s|ing|ion)?|inactivat(e|es|ing|ion)|silenc(e|es|ing)";
  private static final Pattern NUMBER_AND_UNIT = Pattern.compile("(\\+?(?:\\d+\\.?\\d*|\\.\\d+)(?:[eE][+-]?\\d+)?)\\s*([\\p{L}%].*|)");

  /** Any other comma is a decimal one, as spreadsheets write it in many languages. */
  private static final String MAY_BE_THOUSANDS = "\\+?[1-9]\\d{0,2},\\d{3}(\\D.*)?";

  private final Path file;
  private final AttributeTable table;
  private final Set<String> intensityUnits = new HashSet<>();
  private int row;

  StimulationTable(Path file) {
    this.file = file;
    table = AttributeCsv.readTexts(file);
  }

  List<StimulatedTrials> read() {
    for (String column : COLUMNS) {
      if (!table.has(column)) {
        throw new ConfigException(file + ": must have the columns " + String.join(", ", COLUMNS) + "; there is no " + column);
      }
    }
    UnusedColumns.refuse(file, table, Stream.concat(COLUMNS.stream(), Stream.of("direction", "intensity")).toList());
    if (table.rows() == 0) {
      throw new ConfigException(file + ": must have a row for each stimulation, but has none");
    }
    List<StimulatedTrials> all = new ArrayList<>();
    for (row = 0; row < table.rows(); row++) {
      Dose dose = new Dose(direction(), intensity());
      String name = required("name");
      if (table.texts("name").indexOf(name) < row) {
        throw refusal("there are two stimulations " + name);
      }
      all.add(new StimulatedTrials(name, required("trials"), required("units"), required("from"), required("to"), dose));
    }
    return all;
  }

  private String required(String column) {
    if (table.text(column, row).isBlank()) {
      throw refusal(column + " is missing");
    }
    return table.text(column, row);
  }

  private Optional<Direction> direction() {
    String word = table.textOr("direction", row, "");
    if (AttributeTable.isMissing(word)) {
      return Optional.empty();
    } else if (!word.matches(EXCITING) && !word.matches(INHIBITING)) {
      throw invalid("direction", "must be excite or inhibit, for what the light does to its units directly");
    }
    return Optional.of(word.matches(EXCITING) ? Direction.EXCITE : Direction.INHIBIT);
  }

  private OptionalDouble intensity() {
    String text = table.textOr("intensity", row, "");
    if (AttributeTable.isMissing(text)) {
      return OptionalDouble.empty();
    }
    Matcher parts = NUMBER_AND_UNIT.matcher(text.matches(MAY_BE_THOUSANDS) ? text : text.replace(',', '.'));
    double intensity = parts.matches() ? Double.parseDouble(parts.group(1)) : 0;
    if (Double.isInfinite(intensity) || intensity == 0) {
      throw invalid("intensity", "must be a number above 0, such as 0.5 or 0.5 mW");
    }
    intensityUnits.add(parts.group(2));
    if (intensityUnits.size() > 1) {
      throw invalid("intensity", "must have the same unit in all rows");
    }
    return OptionalDouble.of(intensity);
  }

  private ConfigException invalid(String column, String rule) {
    return refusal(
        "%s %s: %s; correct it, or rename the column to note_%1$s if it means something else"
            .formatted(column, SafeText.printableWords(table.text(column, row)), rule));
  }

  private ConfigException refusal(String problem) {
    return new ConfigException(file + ": row " + (row + 1) + ": " + problem);
  }
}
