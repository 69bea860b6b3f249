package io.entrain.recordings.session.reading;

import io.entrain.attributes.AttributeTable;
import io.entrain.config.ConfigException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether the numbers of units or trials count from 0 or from 1, if they are rows of a table.
 *
 * @param given what the user says
 * @param fromOne whether the language that wrote the file counts from 1
 */
public record Numbering(Optional<Integer> given, boolean fromOne) {
  /**
   * The number of the first row.
   *
   * @param what array with the numbers; for messages
   * @param kind what has the numbers: {@code units} or {@code trials}
   * @param rows number of rows; 0 if it is not known
   * @throws ConfigException if the numbers fit both, or neither
   */
  int first(String what, String kind, double[] numbers, int rows) {
    double least = Arrays.stream(numbers).min().orElse(0);
    double most = Arrays.stream(numbers).max().orElse(0);
    boolean zero = least == 0;
    if (given.isPresent() || zero || rows == 0 || fromOne || most >= rows) {
      return given.orElse(zero ? 0 : 1);
    }
    throw Question.refusal(
        what + " has numbers from " + AttributeTable.cell(least) + " to " + AttributeTable.cell(most) + " for " + rows + " " + kind
            + ", which may count from 0 or from 1; say which with --first-number",
        "--first-number", List.of("0", "1"));
  }

  /**
   * The row that each number means, counted from 0.
   *
   * @param rows number of rows; 0 if it is not known
   * @throws ConfigException if a number means no row
   */
  public int[] rows(String what, String kind, double[] numbers, int rows) {
    int first = first(what, kind, numbers, rows);
    int[] found = new int[numbers.length];
    for (int i = 0; i < found.length; i++) {
      double row = numbers[i] - first;
      if (!(row >= 0 && row == (int) row) || rows > 0 && row >= rows) {
        throw new ConfigException(
            what + " contains " + AttributeTable.cell(numbers[i]) + ": must be the number of a " + kind.replaceFirst("s$", "")
                + (rows > 0 ? "; there are " + rows : ""));
      }
      found[i] = (int) row;
    }
    return found;
  }
}
