package io.entrain.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunawaysTest {
  /** A trial in which the second neuron fires this number of spikes in each of two windows of 100 ms. */
  private static SpikeTrains trials(int... spikes) {
    return new SpikeTrains(2, 200, Arrays.stream(spikes).mapToObj(count -> {
      double[] timesMs = IntStream.range(0, 2 * count).mapToDouble(spike -> (spike + 0.5) * 100 / count).toArray();
      return new SpikeTrains.Trial(0, 0, timesMs, IntStream.generate(() -> 1).limit(timesMs.length).toArray());
    }).toList());
  }

  @Test
  void shouldCountEachTrialOnceAndNameTheNeuronsOfAllSessions() {
    List<Runaways> sessions = List.of(
        Runaways.of(new int[] {0, 1}, trials(1, 69, 1, 1), trials(2, 3)), Runaways.of(new int[] {2, 7}, trials(1, 30, 21, 1), trials(5)));
    assertThat(Runaways.warning(sessions, neuron -> "n" + neuron).orElseThrow()).contains("in 2 of the 4 simulated", "690 Hz", "n1, n7");
  }

  @ParameterizedTest
  @CsvSource({"20, 1", "40, 20"})
  void shouldAcceptBurstsThatAreSlowOrLikeRecordedOnes(int simulated, int recorded) {
    assertThat(Runaways.warning(List.of(Runaways.of(new int[] {0, 1}, trials(simulated), trials(recorded))), String::valueOf)).isEmpty();
  }
}
