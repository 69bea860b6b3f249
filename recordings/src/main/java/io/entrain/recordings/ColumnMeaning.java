package io.entrain.recordings;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/** What a column of the table of trials means whose numbers could be times in the window. */
public enum ColumnMeaning {
  /** Times of an event. */
  EVENT,
  /** Values of a condition, such as 1 and 2 for two choices. */
  CONDITION,
  /** One of both: only the activity of the neurons can tell. */
  UNKNOWN;

  /** If values are shared by at least so many trials on average, they may be those of a condition. Measured times differ in each trial. */
  private static final int TRIALS_OF_VALUE = 3;

  private static final Pattern TIMES = Pattern.compile("(^|_)(times?|at|on|off|onset|offset|start|stop|begin|end|m?s|m?sec)(_|$)");

  private static final Pattern CONDITIONS =
      Pattern.compile(
          "(^|_)(choices?|sides?|types?|kinds?|conds?|conditions?|directions?|angles?|orientations?|contrasts?|coherences?|freqs?|frequency"
              + "|amplitudes?|sizes?|volumes?|prob|probability|difficulty|correct|outcomes?|hit|rules?|contexts?|category|class|labels?"
              + "|group"
              + "|blocks?|sessions?|subject|index|idx|ids?|numbers?|num|nr|counts?|n)(_|$)");

  /** The meaning of a column with this name and these values in the trials. */
  static ColumnMeaning of(String column, double[] values) {
    long different = Arrays.stream(values).distinct().count();
    if (different * TRIALS_OF_VALUE > values.length) {
      return EVENT;
    }
    if (namesTimes(column)) {
      return EVENT;
    }
    if (namesConditions(column)) {
      return CONDITION;
    }
    return different == 1 ? EVENT : UNKNOWN;
  }

  public static boolean namesTimes(String column) {
    return TIMES.matcher(words(column)).find();
  }

  public static boolean namesConditions(String column) {
    return CONDITIONS.matcher(words(column)).find();
  }

  private static String words(String column) {
    return column.replaceAll("(?<=[a-z])(?=[A-Z])", "_").toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "_");
  }
}
