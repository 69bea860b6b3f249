package io.entrain.session.format;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The evidence that the channel of each spike is its peak channel, and not the channel on which its unit was numbered.
 *
 * @param units the number of the unit for each combination of values
 * @param channels the channel for each combination
 * @param combinations the combination of each spike
 */
record PeakChannels(int[] units, int[] channels, int[] combinations, double[] timesS) {
  private static final int MAX_SPIKES = 200_000;
  private static final double REFRACTORY_S = 0.001;
  /** A refractory period shows if independent neurons would violate it this often, and at most this fraction of that is found. */
  private static final double MIN_EXPECTED = 15;
  private static final double MAX_VIOLATIONS = 0.2;
  private static final double MIN_ON_MAIN_CHANNEL = 0.75;

  /** Where the units of each channel are numbered anew, the first number occurs on most channels, and has no refractory period. */
  boolean areCertain() {
    int all = Arrays.stream(channels).max().orElse(0) + 1;
    return spikesOnChannels().stream().allMatch(own -> 2 * own.size() <= all) || isRefractory();
  }

  /** Whether every unit has most of its spikes on one channel. */
  boolean areLikely() {
    return spikesOnChannels().stream()
        .allMatch(own -> Collections.max(own.values()) >= MIN_ON_MAIN_CHANNEL * own.values().stream().mapToInt(Integer::intValue).sum());
  }

  private Collection<Map<Integer, Integer>> spikesOnChannels() {
    int[] counts = new int[units.length];
    Arrays.stream(combinations).forEach(combination -> counts[combination]++);
    return IntStream.range(0, counts.length).boxed()
        .collect(Collectors.groupingBy(i -> units[i], Collectors.toMap(i -> channels[i], i -> counts[i], Integer::sum))).values();
  }

  /** Counts the very short intervals between successive spikes of a unit on different channels. */
  private boolean isRefractory() {
    double expected = 0;
    int violations = 0;
    for (List<Integer> spikes : IntStream.range(0, Math.min(timesS.length, MAX_SPIKES)).boxed()
        .sorted(Comparator.comparingDouble(spike -> timesS[spike])).collect(Collectors.groupingBy(i -> units[combinations[i]])).values()) {
      double probability = -StrictMath.expm1(-REFRACTORY_S * spikes.size() / (timesS[spikes.getLast()] - timesS[spikes.getFirst()]));
      for (int i = 1; i < spikes.size(); i++) {
        if (channels[combinations[spikes.get(i)]] != channels[combinations[spikes.get(i - 1)]]) {
          expected += probability;
          violations += timesS[spikes.get(i)] - timesS[spikes.get(i - 1)] < REFRACTORY_S ? 1 : 0;
        }
      }
    }
    return expected >= MIN_EXPECTED && violations <= MAX_VIOLATIONS * expected;
  }
}
