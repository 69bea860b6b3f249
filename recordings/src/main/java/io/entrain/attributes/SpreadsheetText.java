package io.entrain.attributes;

import de.siegmar.fastcsv.writer.CsvWriter;
import io.entrain.config.expression.Condition;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Keeps users' text from being run as a formula when a spreadsheet opens a CSV file (CSV injection). Such a cell is written with an
 * apostrophe before it, which our readers take away again.
 */
public final class SpreadsheetText {
  /** Apostrophes before the sign count, so that a text which has them already is read back with them. */
  private static final Pattern FORMULA = Pattern.compile("'*\\s*[=+\\-@].+", Pattern.DOTALL);

  private SpreadsheetText() {}

  /** Writes a row of a CSV file. All tables with users' text are written by this method. */
  public static void writeRow(CsvWriter writer, List<String> cells) {
    writer.writeRecord(cells.stream().map(SpreadsheetText::escape).toList());
  }

  /** A text as it is written to a cell. */
  public static String escape(String cell) {
    return needsEscape(cell) ? "'" + cell : cell;
  }

  /** The text of a cell that {@link #writeRow} may have written. */
  static String unescape(String cell) {
    return cell.startsWith("'") && needsEscape(cell.substring(1)) ? cell.substring(1) : cell;
  }

  private static boolean needsEscape(String cell) {
    return FORMULA.matcher(cell).matches() && Double.isNaN(Condition.number(cell)) && !cell.equals("-Infinity");
  }
}
