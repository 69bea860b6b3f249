package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains.Trial;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MeanRatesTest {
  /** Trials of one second, in which a neuron fires 20 spikes in task 1, and none in task 0. */
  private static SpikeTrains trials(int... tasks) {
    return new SpikeTrains(
        1, 1000,
        Arrays.stream(tasks)
            .mapToObj(task -> new Trial(task, 0, IntStream.range(0, 20 * task).mapToDouble(i -> 50 * i + 1).toArray(), new int[20 * task]))
            .toList());
  }

  @Test
  void shouldCountARareConditionAsMuchAsAFrequentOne() {
    MeanRates rates = MeanRates.of(Responses.of(trials(0, 1), trials(0, 0, 0, 0, 0, 0, 0, 0, 0, 1), 50));
    assertThat(rates.recordedHz()[0]).isCloseTo(10, within(1e-9));
    assertThat(rates.modelHz()[0]).isCloseTo(10, within(1e-9));
  }

  @Test
  void shouldListTheRatesThatDifferByALargeFactorAndBySeveralHzWithTheWorstFirst() {
    MeanRates rates = new MeanRates(new double[] {0.5, 110, 2, 29, 5}, new double[] {0.1, 100, 9, 0.2, Double.NaN});
    assertThat(rates.farOff()).containsExactly(3, 2);
  }
}
