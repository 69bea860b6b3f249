package io.entrain.recordings.session.bins;

import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.spikes.LabelledSpikes;
import java.util.Arrays;

/** Converts the times of rows that may be bins. */
public final class RowTimes {
  private RowTimes() {}

  /** Whether a sampling rate applies, because the times are whole numbers. */
  public static boolean countFrames(double[] times, ReadingOptions options) {
    return options.samplingHz().isPresent() && Arrays.stream(times).allMatch(time -> time % 1 == 0);
  }

  /** Notes a sampling rate that does not apply. {@code name}: that of the times. */
  public static void noteUnused(double[] times, String name, ReadingOptions options, ReadingLog log) {
    if (options.samplingHz().isPresent() && !countFrames(times, options)) {
      log.note("--sampling-rate has no effect: the times of the bins are those of " + name);
    }
  }

  /** Times that are in seconds already are not copied. */
  static LabelledSpikes inSeconds(LabelledSpikes rows, ReadingOptions options) {
    double[] times = rows.timesS();
    double unitsPerSecond = countFrames(times, options) ? options.samplingHz().orElseThrow() : 1 / options.secondsPerUnit();
    double[] timesS = unitsPerSecond == 1 ? times : Vectors.divided(times, unitsPerSecond);
    return new LabelledSpikes(timesS, rows.columns(), rows.unit(), rows.trial(), rows.group(), rows.areArrays());
  }
}
