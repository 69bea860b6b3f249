package io.entrain.attributes;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The mark before the decimals of the numbers in a table. The other mark, spaces and apostrophes can separate thousands. */
enum NumberForm {
  POINT("point", ".", ","), COMMA("comma", ",", ".");

  private static final String SPACES = "\u00A0\u2009\u202F'\u2019";

  private final String mark;
  private final String marks;
  private final Pattern thousands;
  private final Pattern decimal;
  private final Pattern grouped;

  NumberForm(String mark, String decimal, String other) {
    this.mark = mark;
    marks = "," + other + SPACES;
    thousands = Pattern.compile("[" + other + SPACES + "]");
    String groups = "[1-9]\\d{0,2}(?:" + thousands + "\\d{3})+";
    this.decimal = Pattern.compile("[+-]?(?:\\d*|" + groups + ")[" + decimal + "]\\d+(?:[eE][+-]?\\d+)?");
    grouped = Pattern.compile("[+-]?" + groups);
  }

  /** The form that the numbers among some cells show; empty if 5,250 could be both five and five thousand. */
  static Optional<NumberForm> of(List<String> cells, boolean semicolons) {
    for (NumberForm form : values()) {
      if (cells.stream().anyMatch(form::isCertain)) {
        return Optional.of(form);
      }
    }
    // Spreadsheets separate columns by semicolons where numbers have a decimal comma.
    boolean comma = semicolons && cells.stream().noneMatch(cell -> POINT.decimal.matcher(cell).matches());
    return comma ? Optional.of(COMMA) : Optional.empty();
  }

  private NumberForm other() {
    return this == POINT ? COMMA : POINT;
  }

  private boolean isCertain(String cell) {
    return decimal.matcher(cell).matches() && !other().grouped.matcher(cell).matches();
  }

  /** What the user should know if a cell could also mean another number; empty if none could. */
  Optional<String> guess(List<String> cells) {
    return cells.stream().filter(cell -> other().decimal.matcher(cell).matches() && grouped.matcher(cell).matches()).findFirst()
        .map(cell -> cell + " is read as " + plain(cell) + ", because other numbers have a decimal " + mark);
  }

  /** A number with a decimal point and without marks between thousands; another text as it is. */
  String plain(String cell) {
    return cell.chars().anyMatch(character -> marks.indexOf(character) >= 0)
        && (decimal.matcher(cell).matches() || grouped.matcher(cell).matches())
            ? thousands.matcher(cell).replaceAll("").replace(',', '.')
            : cell;
  }
}
