package io.entrain.session.format;

import io.entrain.files.DataFileException;
import java.nio.file.Path;
import java.util.Arrays;

/** Finds the length of the bins in a table with the time of each row. Times may be rounded, but no row may be missing. */
final class FrameTimes {
  /** By which part of the usual step the steps may differ. */
  private static final double TOLERANCE = 0.01;

  private static final int MAX_DECIMALS = 7;

  private FrameTimes() {}

  /**
   * The length of a bin, s.
   *
   * @param times ascending times, s
   * @param lines the line of each in the file; for messages
   * @param roundingS unit of the last decimal, s
   * @throws DataFileException if the steps differ by more than their rounding
   */
  static double binWidthS(Path file, double[] times, long[] lines, double roundingS) {
    int last = times.length - 1;
    double mean = (times[last] - times[0]) / last;
    double[] steps = new double[last];
    Arrays.setAll(steps, i -> times[i + 1] - times[i]);
    if (Arrays.stream(steps).allMatch(step -> Math.abs(step - mean) <= TOLERANCE * mean)) {
      return Math.rint(mean * 1e7) / 1e7;
    }
    double least = 0;
    double most = Double.POSITIVE_INFINITY;
    for (int i = 1; i < times.length; i++) {
      least = Math.max(least, (times[i] - times[0] - 1.01 * roundingS) / i);
      most = Math.min(most, (times[i] - times[0] + 1.01 * roundingS) / i);
    }
    if (least <= most && most > 0) {
      return roundest(least, most);
    }
    double usual = Arrays.stream(steps).sorted().toArray()[last / 2];
    int at = 0;
    while (at < last - 1 && Math.abs(steps[at] - usual) <= Math.max(TOLERANCE * usual, 1.01 * roundingS)) {
      at++;
    }
    String differ = "the times in lines " + lines[at] + " and " + lines[at + 1] + " differ by " + shown(steps[at]) + " s, others by "
        + shown(usual) + " s";
    throw new DataFileException(
        file, differ, steps[at] > 1.5 * usual ? "a row is missing after line " + lines[at] + "; add it" : "all steps must be equal");
  }

  /** The number with the fewest decimals in a range. */
  private static double roundest(double least, double most) {
    for (int decimals = 0; decimals <= MAX_DECIMALS; decimals++) {
      double unit = StrictMath.pow(10, decimals);
      double number = Math.rint((least + most) / 2 * unit) / unit;
      if (number >= least && number <= most && number > 0) {
        return number;
      }
    }
    return (least + most) / 2;
  }

  private static String shown(double seconds) {
    return Double.toString(Math.rint(seconds * 1e6) / 1e6);
  }
}
