package io.entrain.cli.output;

import java.util.ArrayList;
import java.util.List;

/**
 * A result that fits into a terminal of 80 by 24: the answer, what it is about, a table, notes, and where to go on. Rows of the table and
 * notes that have no room are counted instead. Paths and commands stay in one line, so that they can be copied.
 */
public final class BriefResult {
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

  /** The colour that repeats what a word says. */
  public enum Tone {
    PLAIN(""), BOLD("1"), GOOD("32"), DOUBT("33"), BAD("31");

    private final String code;

    Tone(String code) {
      this.code = code;
    }

    private String on(String text, boolean styled) {
      return styled && this != PLAIN && !text.isEmpty() ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
    }
  }

  /** {@code toned}: the column that has the tone. */
  private record Row(List<String> cells, int toned, Tone tone) {}

  private record Link(String label, String target) {}

  private final String answer;
  private final List<String> subject = new ArrayList<>();
  private final List<Row> table = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<Link> links = new ArrayList<>();

  public BriefResult(String answer) {
    this.answer = answer;
  }

  /** Adds a paragraph that says what the answer is about. */
  public void subject(String text) {
    subject.addAll(Screen.wrap(text, Screen.WIDTH));
  }

  /** Adds a row with a name, a finding, and the numbers behind it. */
  public void finding(String name, String finding, Tone tone, String evidence) {
    row(1, tone, name, finding, evidence);
  }

  /** Adds a row to the table. All rows have equally many cells, of which the one at {@code toned} has the tone. */
  void row(int toned, Tone tone, String... cells) {
    table.add(new Row(List.of(cells), toned, tone));
  }

  /** Adds a note, unless it is there already. Earlier notes have the first claim to the room. */
  public void note(String text) {
    String note = (Character.isLowerCase(text.charAt(0)) ? "Note: " : "") + Screen.withFlags(text);
    if (!notes.contains(note)) {
      notes.add(note);
    }
  }

  /** Adds a path or a command. */
  public void link(String label, Object target) {
    links.add(new Link(label, target.toString()));
  }

  /** {@code styled}: whether the lines have escape sequences for bold and colour. */
  List<String> lines(boolean styled) {
    List<String> lines = new ArrayList<>();
    Screen.wrap(answer, Screen.WIDTH).forEach(line -> lines.add(Tone.BOLD.on(line, styled)));
    lines.addAll(subject);
    int linkRows = links.stream().mapToInt(link -> Math.ceilDiv(LINK_INDENT + link.target.length(), Screen.WIDTH)).sum();
    int room = MAX_ROWS - 1 - linkRows;
    List<List<String>> wrappedNotes = notes.stream().map(note -> Screen.wrap(note, Screen.WIDTH)).toList();
    int noteRows = notes.isEmpty() ? 0 : 1 + wrappedNotes.stream().mapToInt(List::size).sum();
    addBlock(tableRows(styled), room - Math.min(noteRows, ROWS_FOR_NOTES), true, lines);
    addBlock(wrappedNotes, room, false, lines);
    lines.add("");
    links.forEach(link -> lines.add(Tone.BOLD.on(link.label, styled) + " ".repeat(LINK_INDENT - link.label.length()) + link.target));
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
      lines.add("The details have " + FitSummary.counted(omitted, isTable ? "more row" : "more note") + ".");
    }
  }

  /** The lines of each row. The last column is wrapped, and the others are shortened if necessary. */
  private List<List<String>> tableRows(boolean styled) {
    int[] widths = columnWidths();
    List<List<String>> rows = new ArrayList<>();
    for (Row row : table) {
      StringBuilder start = new StringBuilder();
      int indent = 0;
      for (int column = 0; column < widths.length; column++) {
        String cell = shortened(row.cells.get(column), widths[column]);
        start.append(row.tone.on(cell, styled && column == row.toned)).repeat(' ', widths[column] + GAP - cell.length());
        indent += widths[column] + GAP;
      }
      List<String> lines = new ArrayList<>();
      for (String part : Screen.wrap(row.cells.getLast(), Screen.WIDTH - indent)) {
        String left = lines.isEmpty() ? start.toString() : " ".repeat(indent);
        lines.add((left + row.tone.on(part, styled && row.toned == widths.length)).stripTrailing());
      }
      rows.add(lines);
    }
    return rows;
  }

  /** The widths of all columns but the last. Those with names shrink to leave room for the last. */
  private int[] columnWidths() {
    int[] widths = new int[table.isEmpty() ? 0 : table.getFirst().cells.size() - 1];
    int total = 0;
    for (int column = 0; column < widths.length; column++) {
      for (Row row : table) {
        widths[column] = Math.max(widths[column], Math.min(row.cells.get(column).length(), MAX_CELL_WIDTH));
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

  /** Leaves out the middle of a long name, because similar names often differ at their ends. */
  private static String shortened(String text, int width) {
    if (text.length() <= width) {
      return text;
    }
    int end = (width - 3) / 2;
    return text.substring(0, width - 3 - end) + "..." + text.substring(text.length() - end);
  }
}
