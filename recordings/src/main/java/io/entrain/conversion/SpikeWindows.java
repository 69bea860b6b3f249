package io.entrain.conversion;

import io.entrain.recording.TrialSpikes;
import io.entrain.session.SpikeRecording;
import java.util.Arrays;
import java.util.stream.DoubleStream;

/** The spikes of some units in time windows of equal length. */
final class SpikeWindows {
  /** A time in which so many spikes would be expected has some of them. */
  private static final double MOST_MISSED = 50;

  /** Spike times that were rounded leave a silence of up to this length at the ends of a window, s. */
  private static final double RESOLUTION_S = 0.005;

  private final SpikeRecording recording;
  private final double[] startS;
  private final double lengthS;
  /** Position of the first spike in each window, and after the last one, {@code [window][unit]}. */
  private final int[][] first;
  private final int[][] end;

  /**
   * Looks for the spikes of all windows.
   *
   * @param units units of the recording, which become neurons 0, 1, ...
   * @param startS beginning of each window, s
   */
  SpikeWindows(SpikeRecording recording, int[] units, double[] startS, double lengthS) {
    this.recording = recording;
    this.startS = startS;
    this.lengthS = lengthS;
    first = new int[startS.length][units.length];
    end = new int[startS.length][units.length];
    for (int neuron = 0; neuron < units.length; neuron++) {
      for (int window = 0; window < startS.length; window++) {
        first[window][neuron] = recording.first(units[neuron], startS[window]);
        end[window][neuron] = recording.first(units[neuron], startS[window] + lengthS);
      }
    }
  }

  double lengthS() {
    return lengthS;
  }

  /** Number of spikes in each window. */
  int[] counts() {
    int[] counts = new int[startS.length];
    Arrays.setAll(counts, window -> Arrays.stream(end[window]).sum() - Arrays.stream(first[window]).sum());
    return counts;
  }

  /**
   * Times in all windows before the first and after the last spike of any unit, s, if this is so long that it cannot be chance: probably
   * nothing was recorded there. Otherwise 0.
   */
  double[] silenceS() {
    double earliest = lengthS;
    double latest = 0;
    for (int window = 0; window < startS.length; window++) {
      for (int neuron = 0; neuron < first[window].length; neuron++) {
        if (end[window][neuron] > first[window][neuron]) {
          earliest = Math.min(earliest, recording.times()[first[window][neuron]] - startS[window]);
          latest = Math.max(latest, recording.times()[end[window][neuron] - 1] - startS[window]);
        }
      }
    }
    double perSecond = Arrays.stream(counts()).asLongStream().sum() / lengthS;
    return DoubleStream.of(earliest, lengthS - latest)
        .map(silence -> silence > RESOLUTION_S && silence * perSecond > MOST_MISSED ? silence : 0).toArray();
  }

  /** The spikes of a window in order of time, then neuron, as {@link TrialSpikes#pack}ed numbers. */
  long[] sorted(int window) {
    long[] packed = new long[Arrays.stream(end[window]).sum() - Arrays.stream(first[window]).sum()];
    int at = 0;
    for (int neuron = 0; neuron < first[window].length; neuron++) {
      for (int spike = first[window][neuron]; spike < end[window][neuron]; spike++) {
        packed[at++] = TrialSpikes.pack(Math.max(0, 1000 * (recording.times()[spike] - startS[window])), neuron);
      }
    }
    Arrays.sort(packed);
    return packed;
  }
}
