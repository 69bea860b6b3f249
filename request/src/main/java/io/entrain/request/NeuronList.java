package io.entrain.request;

import io.entrain.config.ConfigException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads neurons as users write them, counted from 1: {@code 1:16}, {@code 1,5,9:12}, or as in Julia, {@code [1,5,9]}, {@code 1:2:9}. */
public final class NeuronList {
  private static final int MAX_LENGTH = 1 << 20;

  private NeuronList() {}

  /**
   * Returns the neurons, counted from 0, in the given order.
   *
   * @param option begins the message of a refusal, and names the option; may be empty
   * @throws ConfigException if the text has another form
   */
  public static int[] parse(String option, String text) {
    List<Integer> indices = new ArrayList<>();
    for (String part : text.strip().replaceFirst("^\\[(.*)\\]$", "$1").split("[,;]", -1)) {
      int[] ends = Stream.of(part.split(":", -1)).map(String::strip)
          .mapToInt(number -> number.matches("0*[1-9][0-9]{0,8}") ? Integer.parseInt(number) : 0).toArray();
      int first = ends[0];
      int last = ends[ends.length - 1];
      if (ends.length > 3 || IntStream.of(ends).anyMatch(end -> end == 0) || last < first || last - first >= MAX_LENGTH - indices.size()) {
        throw new ConfigException(option + "'" + text + "' must be neurons counted from 1, such as 1:16 or 1,5,9:12");
      }
      for (int index = first; index <= last; index += ends.length == 3 ? ends[1] : 1) {
        indices.add(index - 1);
      }
    }
    return indices.stream().mapToInt(Integer::intValue).toArray();
  }

  /** Inverse of {@link #parse}. */
  public static String text(int... indices) {
    return IntStream.of(indices).mapToObj(index -> String.valueOf(index + 1)).collect(Collectors.joining(","));
  }
}
