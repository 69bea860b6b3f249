package io.entrain.recordings.session.reading;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the columns that a user lists. */
public final class ColumnNames {
  private ColumnNames() {}

  /** The columns that match a list with commas, in the order of the table. In a name, {@code *} stands for any text. */
  public static List<String> matching(String list, List<String> columns) {
    List<Pattern> patterns = Stream.of(list.split(",")).map(ColumnNames::pattern).toList();
    return columns.stream().filter(column -> patterns.stream().anyMatch(pattern -> pattern.matcher(column).matches())).distinct().toList();
  }

  /** The name of a column has {@code _} in place of other signs, and before a first digit. */
  private static Pattern pattern(String name) {
    String regex = Stream.of(name.strip().split("\\*+", -1)).map(part -> Pattern.quote(part.replaceAll("[^\\p{L}\\p{Nd}]", "_")))
        .collect(Collectors.joining(".*"));
    return Pattern.compile("_?" + regex, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
  }
}
