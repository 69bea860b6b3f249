package io.entrain.cli.output;

import java.util.ArrayList;
import java.util.Arrays;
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
    return lines(rows.stream().map(List::of).toList());
  }

  /** {@code rows}: all have equally many cells. */
  static List<String> lines(List<List<String>> rows) {
    int[] widths = new int[rows.isEmpty() ? 0 : rows.getFirst().size()];
    for (List<String> row : rows) {
      Arrays.setAll(widths, column -> Math.max(widths[column], row.get(column).length()));
    }
    List<String> lines = new ArrayList<>();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int column = 0; column < row.size(); column++) {
        line.append(row.get(column)).repeat(' ', widths[column] - row.get(column).length()).append(GAP);
      }
      lines.add(line.toString().stripTrailing());
    }
    return lines;
  }
}
