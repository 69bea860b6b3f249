package io.entrain.conversion;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.recording.Dose;
import io.entrain.recording.Dose.Direction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads the optional columns {@code direction} and {@code intensity} of a table of stimulations, in which an empty cell means unknown.
 */
final class DoseColumns {
  private static final String DIRECTION = "direction";
  private static final String INTENSITY = "intensity";

  /** "Excitatory" and "inhibitory" are not among these words, because they may mean the type of the stimulated neurons. */
  private static final Pattern EXCITING = Pattern.compile("excit(e|es|ing|ation)|activat(e|es|ing|ion)");
  private static final Pattern INHIBITING = Pattern.compile("inhibit(s|ing|ion)?|inactivat(e|es|ing|ion)|silenc(e|es|ing)");
  private static final Pattern NUMBER_AND_UNIT = Pattern.compile("(\\+?(?:\\d+\\.?\\d*|\\.\\d+)(?:[eE][+-]?\\d+)?)\\s*([\\p{L}%].*)?");
  /** Any other comma is a decimal one, as spreadsheets write it in many languages. */
  private static final Pattern MAY_BE_THOUSANDS = Pattern.compile("\\+?[1-9]\\d{0,2},\\d{3}(\\D.*)?");

  private final AttributeTable table;
  private final Path file;

  private DoseColumns(AttributeTable table, Path file) {
    this.table = table;
    this.file = file;
  }

  /** The dose of each row. */
  static List<Dose> read(AttributeTable table, Path file) {
    DoseColumns columns = new DoseColumns(table, file);
    List<Optional<Direction>> directions = columns.directions();
    List<OptionalDouble> intensities = columns.intensities();
    return IntStream.range(0, table.rows()).mapToObj(row -> new Dose(directions.get(row), intensities.get(row))).toList();
  }

  private List<Optional<Direction>> directions() {
    List<Optional<Direction>> directions = new ArrayList<>();
    for (int row = 0; row < table.rows(); row++) {
      String word = cell(DIRECTION, row).toLowerCase(Locale.ROOT);
      if (word.isEmpty()) {
        directions.add(Optional.empty());
      } else if (EXCITING.matcher(word).matches()) {
        directions.add(Optional.of(Direction.EXCITE));
      } else if (INHIBITING.matcher(word).matches()) {
        directions.add(Optional.of(Direction.INHIBIT));
      } else {
        throw refusal(DIRECTION, row, "must be excite or inhibit, for what the light does to its units directly");
      }
    }
    return directions;
  }

  private List<OptionalDouble> intensities() {
    List<OptionalDouble> intensities = new ArrayList<>();
    String firstUnit = null;
    for (int row = 0; row < table.rows(); row++) {
      String text = cell(INTENSITY, row);
      if (text.isEmpty()) {
        intensities.add(OptionalDouble.empty());
        continue;
      }
      Matcher parts = NUMBER_AND_UNIT.matcher(MAY_BE_THOUSANDS.matcher(text).matches() ? text : text.replace(',', '.'));
      double intensity = parts.matches() ? Double.parseDouble(parts.group(1)) : Double.NaN;
      if (!Double.isFinite(intensity) || intensity == 0) {
        throw refusal(INTENSITY, row, "must be a number above 0, such as 0.5 or 0.5 mW");
      }
      String unit = parts.group(2) == null ? "" : parts.group(2);
      if (firstUnit != null && !unit.equals(firstUnit)) {
        throw refusal(INTENSITY, row, "must have the same unit in all rows");
      }
      firstUnit = unit;
      intensities.add(OptionalDouble.of(intensity));
    }
    return intensities;
  }

  /** The text of a cell; empty if the value or the whole column is missing. */
  private String cell(String column, int row) {
    String text = table.textOr(column, row, "").strip();
    return AttributeTable.isMissing(text) ? "" : text;
  }

  private ConfigException refusal(String column, int row, String rule) {
    return new ConfigException(
        "%s: row %d: %s %s: %s; correct it, or rename the column if it means something else"
            .formatted(file, row + 1, column, SafeText.printableWords(cell(column, row)), rule));
  }
}
