package io.entrain.cli.output;

import io.entrain.result.Document;
import io.entrain.result.Table;
import io.entrain.result.Table.Row;
import io.entrain.result.Table.Tone;
import io.entrain.result.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A result in a terminal. The long form has all of it. The brief form fits into 80 by 24: it has no details, and counts the rows and
 * notes that have no room. Paths and commands stay in one line, so that they can be copied.
 *
 * @param links paths and commands by their labels
 */
record DocumentText(Document document, Map<String, Object> links) {

  /** The command and the next prompt take two rows of the terminal. */
  private static final int MAX_ROWS = 22;
  /** A long table leaves this many rows to the notes. */
  private static final int ROWS_FOR_NOTES = 5;
  /** Only the first columns can have names from users. */
  private static final int NAME_COLUMNS = 2;
  private static final int MAX_CELL_WIDTH = 24;
  private static final int MIN_LAST_COLUMN_WIDTH = 16;
  private static final int LINK_INDENT = 9;
  private static final int GAP = 3;

  void printLong(Screen screen) {
    Stream.of(document.answer(), document.subject()).filter(text -> !text.isEmpty()).forEach(screen::text);
    print(document.findings(), screen);
    print(new Table("", List.of(), List.of(), document.notes()), screen);
    document.details().forEach(table -> print(table, screen));
    linkLines(false).forEach(screen::line);
  }

  private static void print(Table table, Screen screen) {
    if (table.title().isEmpty() && table.rows().isEmpty() && table.text().isEmpty()) {
      return;
    }
    screen.line("");
    if (!table.title().isEmpty()) {
      screen.text(table.title());
    }
    TextTable.lines(rows(table).stream().map(Row::cells).toList()).forEach(screen::line);
    table.text().forEach(text -> screen.text(Screen.withFlags(text)));
  }

  /** {@code styled}: whether the lines have escape sequences for bold and colour. */
  List<String> brief(boolean styled) {
    List<String> lines = new ArrayList<>();
    Screen.wrap(document.answer(), Screen.WIDTH).forEach(line -> lines.add(toned(line, Tone.BOLD, styled)));
    if (!document.subject().isEmpty()) {
      lines.addAll(Screen.wrap(document.subject(), Screen.WIDTH));
    }
    int room = MAX_ROWS - linkLines(false).stream().mapToInt(line -> Math.max(1, Math.ceilDiv(line.length(), Screen.WIDTH))).sum();
    List<List<String>> notes = document.notes().stream().map(note -> Screen.wrap(Screen.withFlags(note), Screen.WIDTH)).toList();
    int noteRows = notes.isEmpty() ? 0 : 1 + notes.stream().mapToInt(List::size).sum();
    addBlock(findings(styled), room - Math.min(noteRows, ROWS_FOR_NOTES), true, lines);
    addBlock(notes, room, false, lines);
    lines.addAll(linkLines(styled));
    return lines;
  }

  private List<String> linkLines(boolean styled) {
    List<String> lines = new ArrayList<>(links.isEmpty() ? List.of() : List.of(""));
    links.forEach((label, target) -> lines.add(toned(label, Tone.BOLD, styled) + " ".repeat(LINK_INDENT - label.length()) + target));
    return lines;
  }

  /** Adds an empty line and the items that fit, until there are {@code maxLines} lines. A table has no gaps, but notes may have. */
  private static void addBlock(List<List<String>> items, int maxLines, boolean isTable, List<String> lines) {
    if (items.isEmpty()) {
      return;
    }
    lines.add("");
    boolean allFit = lines.size() + items.stream().mapToInt(List::size).sum() <= maxLines;
    int omitted = 0;
    for (List<String> item : items) {
      if (allFit || (lines.size() + item.size() < maxLines && !(isTable && omitted > 0))) {
        lines.addAll(item);
      } else {
        omitted++;
      }
    }
    if (omitted > 0) {
      lines.add("The details have " + Words.counted(omitted, isTable ? "more row" : "more note") + ".");
    }
  }

  /** The header and the rows; nothing if there are no rows. */
  private static List<Row> rows(Table table) {
    return table.header().isEmpty() || table.rows().isEmpty()
        ? table.rows()
        : Stream.concat(Stream.of(new Row(table.header(), 0, Tone.PLAIN)), table.rows().stream()).toList();
  }

  /** The lines of each row. The last column is wrapped, and the others are shortened if necessary. */
  private List<List<String>> findings(boolean styled) {
    List<Row> table = rows(document.findings());
    int[] widths = columnWidths(table);
    List<List<String>> rows = new ArrayList<>();
    for (Row row : table) {
      StringBuilder start = new StringBuilder();
      int indent = 0;
      for (int column = 0; column < widths.length; column++) {
        String cell = Words.shortened(row.cells().get(column), widths[column]);
        start.append(toned(cell, row.tone(), styled && column == row.toned())).repeat(' ', widths[column] + GAP - cell.length());
        indent += widths[column] + GAP;
      }
      List<String> lines = new ArrayList<>();
      for (String part : Screen.wrap(row.cells().getLast(), Screen.WIDTH - indent)) {
        String left = lines.isEmpty() ? start.toString() : " ".repeat(indent);
        lines.add((left + toned(part, row.tone(), styled && row.toned() == widths.length)).stripTrailing());
      }
      rows.add(lines);
    }
    return rows;
  }

  /** The widths of all columns but the last. Those with names shrink to leave room for the last. */
  private static int[] columnWidths(List<Row> table) {
    int[] widths = new int[table.isEmpty() ? 0 : table.getFirst().cells().size() - 1];
    int total = 0;
    for (int column = 0; column < widths.length; column++) {
      for (Row row : table) {
        widths[column] = Math.max(widths[column], Math.min(row.cells().get(column).length(), MAX_CELL_WIDTH));
      }
      total += widths[column] + GAP;
    }
    for (int column = 0; column < Math.min(NAME_COLUMNS, widths.length); column++) {
      int excess = Math.clamp(total - (Screen.WIDTH - MIN_LAST_COLUMN_WIDTH), 0, Math.max(0, widths[column] - MAX_CELL_WIDTH / 2));
      widths[column] -= excess;
      total -= excess;
    }
    return widths;
  }

  private static String toned(String text, Tone tone, boolean styled) {
    String code = switch (tone) {
      case PLAIN -> "";
      case BOLD -> "1";
      case GOOD -> "32";
      case DOUBT -> "33";
      case BAD -> "31";
    };
    return !styled || code.isEmpty() || text.isEmpty() ? text : "\u001b[" + code + "m" + text + "\u001b[0m";
  }
}
