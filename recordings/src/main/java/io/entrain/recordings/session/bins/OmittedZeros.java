package io.entrain.recordings.session.bins;

import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.Silence;
import java.util.BitSet;
import java.util.stream.IntStream;

/** Fills in the zeros of a table that has rows only for bins with activity. Such a table does not say where a short trial ends. */
final class OmittedZeros {
  /** If so many rows are expected in some bins, chance does not explain that there is none. */
  static final double MIN_MISSING_ROWS = 20;
  /** Once the trials are known to differ in length, so many suffice. */
  private static final double MIN_MISSING_ROWS_IF_UNEQUAL = 3;

  private OmittedZeros() {}

  /**
   * Replaces NaN by 0. If no unit has a row for too long at an end of a trial, the user says whether that time was observed.
   *
   * @param values {@code [(trial * bins + bin) * units + unit]}; modified
   * @param hasRow the values that the table has, some of which may be NaN
   */
  static void fill(double[] values, BitSet hasRow, int bins, int units, Silence silence, ReadingLog log) {
    int trials = values.length / bins / units;
    int[] begins = new int[trials];
    int[] ends = new int[trials];
    double[] rowsOfBin = new double[bins];
    int[] trialsOfBin = new int[bins];
    hasRow.stream().forEach(at -> rowsOfBin[at / units % bins]++);
    for (int trial = 0; trial < trials; trial++) {
      int last = hasRow.previousSetBit((trial + 1) * bins * units - 1);
      if (last >= trial * bins * units) {
        begins[trial] = hasRow.nextSetBit(trial * bins * units) / units % bins;
        ends[trial] = last / units % bins + 1;
        IntStream.range(begins[trial], ends[trial]).forEach(bin -> trialsOfBin[bin]++);
      }
    }
    double[] expectedBefore = new double[bins + 1];
    for (int bin = 0; bin < bins; bin++) {
      expectedBefore[bin + 1] = expectedBefore[bin] + rowsOfBin[bin] / Math.max(1, trialsOfBin[bin]);
    }
    boolean unequal = IntStream.range(0, trials).filter(trial -> ends[trial] > 0)
        .anyMatch(trial -> Math.max(expectedBefore[begins[trial]], expectedBefore[bins] - expectedBefore[ends[trial]]) >= MIN_MISSING_ROWS);
    double minMissing = silence == Silence.KEEP ? Double.POSITIVE_INFINITY : unequal ? MIN_MISSING_ROWS_IF_UNEQUAL : MIN_MISSING_ROWS;
    int shortened = 0;
    for (int trial = 0; trial < trials; trial++) {
      int begin = expectedBefore[begins[trial]] < minMissing ? 0 : begins[trial];
      int end = expectedBefore[bins] - expectedBefore[ends[trial]] < minMissing ? bins : ends[trial];
      shortened += end - begin < bins ? 1 : 0;
      for (int at = (trial * bins + begin) * units; at < (trial * bins + end) * units; at++) {
        values[at] = hasRow.get(at) ? values[at] : 0;
      }
    }
    log.note("no value is 0, so a bin without a row counts as 0; to mark it as not observed, give it a row with an empty value");
    if (shortened > 0) {
      silence.requireStated("in " + shortened + " trials, no unit has a row for a long time at the beginning or the end");
    }
  }
}
