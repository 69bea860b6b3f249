package io.entrain.recordings.session.spikes;

import io.entrain.attributes.AttributeTable;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.session.SpikeRecording;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.ReadingLog;
import java.util.Arrays;

/** Groups spikes that are listed in order of time by their unit. */
public final class SpikesOfUnits {
  private SpikesOfUnits() {}

  /**
   * Creates a recording. Notes in the log if the times of a unit were not in order.
   *
   * @param times time of each spike, s; not modified
   * @param unitOfSpike unit of each spike: a row of {@code units}; -1: the spike is left out
   */
  public static SpikeRecording group(double[] times, int[] unitOfSpike, AttributeTable units, Trials trials, ReadingLog log) {
    int[] offsets = new int[units.rows() + 1];
    for (int unit : unitOfSpike) {
      if (unit >= 0) {
        offsets[unit + 1]++;
      }
    }
    Vectors.accumulate(offsets);
    int[] next = offsets.clone();
    double[] grouped = new double[offsets[units.rows()]];
    for (int spike = 0; spike < times.length; spike++) {
      if (unitOfSpike[spike] >= 0) {
        grouped[next[unitOfSpike[spike]]++] = times[spike];
      }
    }
    return sorted(grouped, offsets, units, trials, log);
  }

  /**
   * Creates a recording from spikes that are already grouped by unit. Leaves out times that are not numbers, with which programs fill the
   * rows of tables. {@code times} and {@code offsets}: modified.
   */
  public static SpikeRecording sorted(double[] times, int[] offsets, AttributeTable units, Trials trials, ReadingLog log) {
    double[] finite = Arrays.stream(times).allMatch(Double::isFinite) ? times : finite(times, offsets);
    if (finite.length < times.length) {
      log.note("missing-times: " + (times.length - finite.length) + " spikes have no time; they are left out");
    }
    if (!SpikeRecording.sort(finite, offsets)) {
      log.note("unsorted-times: the spikes were not in order of time; they are sorted");
    }
    return new SpikeRecording(units, trials, finite, offsets);
  }

  private static double[] finite(double[] times, int[] offsets) {
    int kept = 0;
    int first = 0;
    for (int unit = 1; unit < offsets.length; unit++) {
      int end = offsets[unit];
      for (int spike = first; spike < end; spike++) {
        if (Double.isFinite(times[spike])) {
          times[kept++] = times[spike];
        }
      }
      first = end;
      offsets[unit] = kept;
    }
    return Arrays.copyOf(times, kept);
  }
}
