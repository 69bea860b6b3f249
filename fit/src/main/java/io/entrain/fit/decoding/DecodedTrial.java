package io.entrain.fit.decoding;

import io.entrain.comparison.SpikeTrains;
import io.entrain.training.readout.ReadoutWeights.Window;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A recorded or simulated trial, and the outputs that a decoder should give for it.
 *
 * @param binMs the length of the bins in which the activity was recorded; 0: single spikes
 * @param wanted {@code [time][channel]}
 * @param weight how much it counts in a score
 */
public record DecodedTrial(SpikeTrains.Trial spikes, double binMs, float[][] wanted, double weight) {
  /** Whether each of some windows has a unit, among so many, that was observed throughout it. Only then is there an output. */
  static boolean observes(SpikeTrains.Trial spikes, int units, List<Window> windows) {
    return spikes.isComplete() || windows.stream()
        .allMatch(window -> IntStream.range(0, units).anyMatch(unit -> spikes.observes(unit, window.fromMs(), window.toMs())));
  }

  /** The number of spikes of each of the first units in a window; NaN if a unit was not observed throughout it. */
  float[] counts(Window window, int units) {
    float[] counts = new float[units];
    double[] timesMs = spikes.timesMs();
    int end = firstFrom(window.toMs() + binMs / 2);
    for (int spike = firstFrom(window.fromMs() - binMs / 2); spike < end; spike++) {
      if (spikes.neurons()[spike] < units) {
        counts[spikes.neurons()[spike]] += (float) (binMs == 0 ? 1 : spikes.count(spike) * shareIn(window, timesMs[spike]));
      }
    }
    for (int unit = 0; !spikes.isComplete() && unit < units; unit++) {
      if (!spikes.observes(unit, window.fromMs(), window.toMs())) {
        counts[unit] = Float.NaN;
      }
    }
    return counts;
  }

  /** The share of the bin around a time that lies in a window. */
  private double shareIn(Window window, double timeMs) {
    return (Math.min(window.toMs(), timeMs + binMs / 2) - Math.max(window.fromMs(), timeMs - binMs / 2)) / binMs;
  }

  private int firstFrom(double timeMs) {
    int low = 0;
    for (int high = spikes.timesMs().length; low < high;) {
      int middle = (low + high) >>> 1;
      if (spikes.timesMs()[middle] < timeMs) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
