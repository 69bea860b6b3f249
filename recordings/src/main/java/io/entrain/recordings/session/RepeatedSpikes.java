package io.entrain.recordings.session;

import java.util.Arrays;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Removes spikes that are listed twice, as in a table that was appended to itself or in exports that overlap. Two real spikes of a unit can
 * have the same time, too, if the times are rounded or the unit has several neurons. Such a unit also has other very short intervals.
 */
public final class RepeatedSpikes {
  /** A single neuron hardly fires twice within this time, s. */
  private static final double REFRACTORY_S = 2.5e-3;

  /** A unit needs so many repeated times to be corrected although the recording as a whole is not. */
  private static final int MIN_REPEATS = 20;

  private RepeatedSpikes() {}

  /** Returns the recording with each spike once. */
  public static SpikeRecording removedFrom(SpikeRecording spikes) {
    double[] times = spikes.times();
    int[] offsets = spikes.offsets();
    int units = spikes.units().rows();
    int[] repeats = new int[units];
    int[] shortIntervals = new int[units];
    for (int unit = 0; unit < units; unit++) {
      for (int spike = offsets[unit] + 1; spike < offsets[unit + 1]; spike++) {
        double intervalS = times[spike] - times[spike - 1];
        repeats[unit] += intervalS == 0 ? 1 : 0;
        shortIntervals[unit] += intervalS > 0 && intervalS < REFRACTORY_S ? 1 : 0;
      }
    }
    if (IntStream.range(0, units).noneMatch(unit -> repeats[unit] > shortIntervals[unit])) {
      return spikes;
    }
    boolean inAllUnits = Arrays.stream(repeats).sum() > Arrays.stream(shortIntervals).sum();
    boolean coarse = SpikeGrid.leastStepS(spikes) >= REFRACTORY_S;
    boolean doubled = isDoubled(spikes);
    DoubleStream.Builder kept = DoubleStream.builder();
    int[] keptOffsets = new int[units + 1];
    for (int unit = 0; unit < units; unit++) {
      // Times on a coarse grid stand for bins, which have several spikes. Only a second copy of all of them can be recognised.
      boolean areBins = coarse || isOnGrid(times, offsets[unit], offsets[unit + 1]);
      boolean repeated = inAllUnits || repeats[unit] > Math.max(shortIntervals[unit], MIN_REPEATS);
      keptOffsets[unit + 1] = keptOffsets[unit];
      for (int spike = offsets[unit]; spike < offsets[unit + 1]; spike++) {
        boolean isCopy = areBins ? doubled && spike % 2 == 1 : repeated && spike > offsets[unit] && times[spike] == times[spike - 1];
        if (!isCopy) {
          kept.add(times[spike]);
          keptOffsets[unit + 1]++;
        }
      }
    }
    return new SpikeRecording(spikes.units(), spikes.trials(), kept.build().toArray(), keptOffsets, spikes.observed());
  }

  /** Whether each unit has each of its times an even number of times. */
  private static boolean isDoubled(SpikeRecording spikes) {
    double[] times = spikes.times();
    return Arrays.stream(spikes.offsets()).allMatch(offset -> offset % 2 == 0)
        && IntStream.range(0, times.length / 2).allMatch(pair -> times[2 * pair] == times[2 * pair + 1]);
  }

  /** Whether the intervals of a unit are multiples of the shortest one, and that is long. Its source may be coarser than the others. */
  private static boolean isOnGrid(double[] times, int from, int to) {
    double[] intervalsS = IntStream.range(from + 1, to).mapToDouble(spike -> times[spike] - times[spike - 1]).filter(s -> s > 0).toArray();
    double stepS = Arrays.stream(intervalsS).min().orElse(0);
    return stepS >= REFRACTORY_S && intervalsS.length > 1 && Arrays.stream(intervalsS).allMatch(s -> SpikeGrid.isWhole(s / stepS));
  }
}
