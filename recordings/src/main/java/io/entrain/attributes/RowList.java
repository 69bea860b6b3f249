package io.entrain.attributes;

import io.entrain.config.ConfigException;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Rows or neurons by their numbers from 1, such as {@code 1:16,20}. */
public final class RowList {
  /** The regular expression for such a list. It is possessive, because backtracking in a long list would overflow the stack. */
  public static final String FORM = "\\d{1,9}+(?::\\d{1,9}+)?+(?:,\\d{1,9}+(?::\\d{1,9}+)?+)*+";

  private RowList() {}

  /**
   * The distinct rows of a list of this {@link #FORM}, from 0 and in its order.
   *
   * @param refusal gives the message for a range
   * @throws ConfigException if a range does not ascend within the rows
   */
  public static int[] parse(String list, int rows, UnaryOperator<String> refusal) {
    IntStream.Builder listed = IntStream.builder();
    boolean[] known = new boolean[rows];
    for (String range : list.split(",", -1)) {
      int[] ends = Arrays.stream(range.split(":", -1)).mapToInt(Integer::parseInt).toArray();
      int last = ends[ends.length - 1];
      if (ends[0] < 1 || last < ends[0] || last > rows) {
        throw new ConfigException(refusal.apply(range));
      }
      IntStream.range(ends[0] - 1, last).filter(row -> !known[row]).forEach(listed);
      Arrays.fill(known, ends[0] - 1, last, true);
    }
    return listed.build().toArray();
  }
}
