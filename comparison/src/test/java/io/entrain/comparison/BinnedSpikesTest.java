package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BinnedSpikesTest {
  /** Both antithetic pairs have a mean of exactly 5 spikes. Taken as independent, they would seem to have a negative squared error. */
  @Test
  void shouldNotSubtractNoiseThatAntitheticPairsHaveCancelled() {
    List<SpikeTrains.Trial> trials =
        IntStream.of(9, 3, 1, 7).mapToObj(count -> new SpikeTrains.Trial(0, 0, new double[count], new int[count])).toList();
    BinnedSpikes paired = new BinnedSpikes(new SpikeTrains(1, 50, 0, true, trials).select(_ -> true), 1, 1, 1, 50);
    assertThat(paired.squaredDistance(new double[] {5}, 0)).isZero();
    assertThat(paired.squaredDistance(new double[] {3}, 0)).isEqualTo(4);
    assertThat(new BinnedSpikes(new SpikeTrains(1, 50, trials), 1, 1, 1, 50).squaredDistance(new double[] {5}, 0)).isNegative();
  }
}
