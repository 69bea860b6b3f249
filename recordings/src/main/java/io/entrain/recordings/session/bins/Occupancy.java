package io.entrain.recordings.session.bins;

import io.entrain.recordings.session.spikes.SpikeLabels;
import io.entrain.recordings.session.spikes.TrialSpans;
import java.util.Arrays;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * How the rows of a table fill a grid of times. A series is a unit in a trial, and a cell is a series at one time.
 *
 * @param pairs number of cells that follow another one in their series
 * @param adjacent number of these that follow it after one step
 * @param alike number of these that also have as many rows as that one
 * @param repeatedRow a row whose cell has another row; -1 if there is none
 */
record Occupancy(int pairs, int adjacent, int alike, int repeatedRow) {
  /** The first rows of a table are enough for a first look. */
  static final int SAMPLE = 200_000;
  /** A series is complete if this share of its cells is adjacent. The others may follow a gap in the recording. */
  static final double MIN_COMPLETE = 0.75;
  /** Fewer rows lie on a grid by chance. */
  static final int MIN_PAIRS = 10;
  private static final double MIN_ALIKE = 0.95;
  private static final int TICKS_PER_STEP = 8;

  /** Counts among the first {@code rows} rows. */
  static Occupancy of(double[] timesS, int rows, SpikeLabels series, double stepS) {
    double[] firstS = TrialSpans.of(timesS, series).firstS();
    // The series and the time of a row share one long, so that no objects are sorted.
    IntToLongFunction key = row -> (long) series.code(row) << Integer.SIZE
        | (int) Math.rint((timesS[row] - firstS[series.code(row)]) / stepS * TICKS_PER_STEP);
    long[] keys = IntStream.range(0, rows).mapToLong(key).toArray();
    Arrays.sort(keys);
    int pairs = 0;
    int adjacent = 0;
    int alike = 0;
    int previousRows = 0;
    int repeatedRow = -1;
    for (int begin = 0; begin < rows; begin += previousRows) {
      long cell = keys[begin];
      int end = begin + 1;
      while (end < rows && keys[end] == cell) {
        end++;
      }
      boolean follows = begin > 0 && keys[begin - 1] >> Integer.SIZE == cell >> Integer.SIZE;
      boolean isAdjacent = follows && 2 * (cell - keys[begin - 1]) < 3 * TICKS_PER_STEP;
      pairs += follows ? 1 : 0;
      adjacent += isAdjacent ? 1 : 0;
      alike += isAdjacent && end - begin == previousRows ? 1 : 0;
      previousRows = end - begin;
      if (previousRows > 1 && repeatedRow < 0) {
        repeatedRow = IntStream.range(0, rows).filter(row -> key.applyAsLong(row) == cell).findFirst().orElseThrow();
      }
    }
    return new Occupancy(pairs, adjacent, alike, repeatedRow);
  }

  /** Whether no cell has two rows. */
  boolean isUnique() {
    return repeatedRow < 0;
  }

  /** The share of the bins that have a row. */
  double fill() {
    return (double) adjacent / Math.max(1, pairs);
  }

  /** Whether nearly all bins have equally many rows, which spikes never do. */
  boolean isComplete() {
    return pairs >= MIN_PAIRS && fill() >= MIN_COMPLETE && alike >= MIN_ALIKE * adjacent;
  }
}
