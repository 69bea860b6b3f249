package io.entrain.result;

import java.util.ArrayList;
import java.util.List;

/**
 * A part of a result: a table for people, and the sentences below it. Either may be empty.
 *
 * @param title a line above the table; may be empty
 * @param header the names of the columns; empty if the cells explain themselves
 */
public record Table(String title, List<String> header, List<Row> rows, List<String> text) {

  /** The emphasis of a cell. It only repeats what the words say. */
  public enum Tone {
    PLAIN, BOLD, GOOD, DOUBT, BAD
  }

  /** {@code toned}: the column that has the tone, from 0. */
  public record Row(List<String> cells, int toned, Tone tone) {}

  /** An empty table, which its builder fills. */
  public static Table of(String title, String... header) {
    return new Table(title, List.of(header), new ArrayList<>(), new ArrayList<>());
  }

  public void add(String... cells) {
    add(0, Tone.PLAIN, cells);
  }

  public void add(int toned, Tone tone, String... cells) {
    rows.add(new Row(List.of(cells), toned, tone));
  }

  /** Adds sentences below the table. */
  public void say(String sentences) {
    text.add(sentences);
  }
}
