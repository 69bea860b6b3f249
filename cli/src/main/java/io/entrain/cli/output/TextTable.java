package io.entrain.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Formats rows of text as aligned columns. */
public final class TextTable {
  private static final String GAP = "   ";

  private final List<String[]> rows = new ArrayList<>();

  public TextTable(String... header) {
    rows.add(header);
  }

  public void add(String... row) {
    rows.add(row);
  }

  /** Number of rows without the header. */
  public int rows() {
    return rows.size() - 1;
  }

  /** Leaves out a column if none of its rows has a text. */
  public void omitIfEmpty(String title) {
    int column = List.of(rows.getFirst()).indexOf(title);
    if (rows.stream().skip(1).allMatch(row -> row[column].isEmpty())) {
      rows.replaceAll(row -> IntStream.range(0, row.length).filter(i -> i != column).mapToObj(i -> row[i]).toArray(String[]::new));
    }
  }

  public List<String> lines() {
    int[] widths = new int[rows.getFirst().length];
    for (String[] row : rows) {
      for (int column = 0; column < widths.length; column++) {
        widths[column] = Math.max(widths[column], row[column].length());
      }
    }
    return rows.stream().map(row -> line(row, widths)).toList();
  }

  /** The same, or nothing if there is only the header. */
  List<String> linesUnlessEmpty() {
    return rows() == 0 ? List.of() : lines();
  }

  private static String line(String[] row, int[] widths) {
    StringBuilder line = new StringBuilder();
    for (int column = 0; column < row.length; column++) {
      line.append(row[column]).repeat(' ', widths[column] - row[column].length()).append(GAP);
    }
    return line.toString().stripTrailing();
  }
}
