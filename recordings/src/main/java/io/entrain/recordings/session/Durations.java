package io.entrain.recordings.session;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads durations as pandas writes them, such as {@code 0 days 00:01:02.5}. */
final class Durations {
  private static final Pattern DURATION = Pattern.compile("(-?\\d{1,6}) days? \\+?(\\d\\d):(\\d\\d):(\\d\\d(?:\\.\\d+)?)");

  private Durations() {}

  /** The table with numbers in a unit, s, in place of all durations. */
  static AttributeTable toNumbers(AttributeTable table, double secondsPerUnit) {
    AttributeTable converted = table;
    for (String column : table.columns()) {
      double[] seconds = Vectors.of(table.rows(), row -> seconds(table.text(column, row)));
      if (Arrays.stream(seconds).anyMatch(Double::isFinite)) {
        double unit = Spelling.secondsPerUnit(column, secondsPerUnit);
        converted = converted.with(column, Arrays.stream(seconds).map(time -> Math.rint(time / unit * 1e9) / 1e9).toArray());
      }
    }
    return converted;
  }

  private static double seconds(String text) {
    Matcher parts = DURATION.matcher(text);
    if (!parts.matches()) {
      return Double.NaN;
    }
    long minutes = (Long.parseLong(parts.group(1)) * 24 + Long.parseLong(parts.group(2))) * 60 + Long.parseLong(parts.group(3));
    return 60 * minutes + Double.parseDouble(parts.group(4));
  }
}
