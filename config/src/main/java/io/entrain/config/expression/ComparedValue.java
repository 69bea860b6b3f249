package io.entrain.config.expression;

import io.entrain.files.SafeText;
import java.util.Comparator;
import java.util.List;

/**
 * A value that a {@link Condition} compares with a column for equality.
 *
 * @param quoted whether it is a text; otherwise it is a number or a truth value
 */
public record ComparedValue(String column, String value, boolean quoted) {
  private static final int MAX_LISTED = 20;

  /**
   * Refuses a text that no cell has, and a number if all cells have words. Such a comparison has the same result in all rows, so it is a
   * mistake. The empty text is always known, since it asks whether a cell is filled.
   */
  void requireIn(List<String> cells) throws ValueException {
    if (value.isEmpty() || cells.stream().anyMatch(this::fits)) {
      return;
    }
    // Texts that differ only in letter case come first, so that a long list still shows them.
    List<String> texts = cells.stream().filter(cell -> !cell.isEmpty() && !cell.equals(Condition.NOT_APPLICABLE)).distinct()
        .sorted(Comparator.comparing(cell -> !cell.strip().equalsIgnoreCase(value.strip()))).toList();
    if (!quoted && texts.isEmpty()) {
      return;
    }
    boolean mayBeMisread = !isAscii(value) && !texts.stream().allMatch(ComparedValue::isAscii);
    throw new ValueException(
        "no row has " + (quoted ? SafeText.quoted(value) : "a number or a truth value") + " in " + column + "; "
            + (texts.isEmpty() ? "all its cells are empty" : "its values are " + SafeText.list(texts, MAX_LISTED, SafeText::quoted))
            + (mayBeMisread ? ". If their letters are wrong, save the table as 'CSV UTF-8'" : ""));
  }

  private boolean fits(String cell) {
    return quoted ? Condition.areEqual(cell, value, true) : cell.equalsIgnoreCase("NaN") || !Double.isNaN(Condition.value(cell));
  }

  private static boolean isAscii(String text) {
    return text.chars().allMatch(letter -> letter < 128);
  }
}
