package io.entrain.attributes;

import io.entrain.attributes.TableReader.Row;
import io.entrain.files.SafeText;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/** Texts in a column of numbers, such as {@code about 0.5} or {@code #DIV/0!}. They count as missing, so the user should know of them. */
final class DoubtfulCells {
  private static final Set<String> MISSING = Set.of("nan", "na", "n/a", "#n/a", "null", "none", "nil", "-", "--", "?", "inf", "-inf");

  private DoubtfulCells() {}

  /**
   * Notes the first of these cells, if there are any.
   *
   * @param name of the column
   * @param column its position in the rows
   */
  static void note(String name, int column, List<Row> rows, Consumer<String> notes) {
    List<Row> filled = rows.stream().filter(row -> !isMissing(row.text(column))).toList();
    List<Row> texts = filled.stream().filter(row -> Double.isNaN(row.number(column))).toList();
    if (!texts.isEmpty() && 2 * texts.size() < filled.size()) {
      Row first = texts.getFirst();
      String more = texts.size() > 1 ? ", and texts in " + (texts.size() - 1) + " more" : "";
      notes.accept(
          name + " has " + SafeText.quoted(first.text(column)) + " in line " + first.line() + more + "; the others are numbers");
    }
  }

  private static boolean isMissing(String cell) {
    return cell.isEmpty() || MISSING.contains(cell.toLowerCase(Locale.ROOT));
  }
}
