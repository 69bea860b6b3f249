package io.entrain.fit.coupling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.recordings.Stimulation;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One neuron that fires 8 spikes in undisturbed trials of one second, and other numbers in two trials with a stimulation. */
class StimulationResponseTest {
  private static Trial trial(int task, int spikes) {
    return new Trial(task, 0, IntStream.range(0, spikes).mapToDouble(i -> 5 + 50 * i).toArray(), new int[spikes]);
  }

  private static double linearisedChangeHz(int first, int second) {
    SpikeTrains trials = new SpikeTrains(2, 1000, List.of(trial(0, 8), trial(0, 8), trial(1, first), trial(1, second)));
    Stimulation light = new Stimulation(1, 0, "light", 0, 1000, BitSet.valueOf(new long[] {0b10}), true);
    return 1000 * StimulationResponse.of(trials, List.of(light)).getFirst().linearisedRates()[0];
  }

  /** An eighth of the rate means half of the input, and the slope at 8 Hz is 24 Hz for the whole input. */
  @Test
  void shouldEnlargeACertainDecrease() {
    assertThat(linearisedChangeHz(1, 1)).isCloseTo(-12, within(1e-9));
    assertThat(linearisedChangeHz(0, 0)).isCloseTo(-24, within(1e-3));
  }

  @Test
  void shouldKeepADecreaseThatMayBeNoise() {
    assertThat(linearisedChangeHz(1, 9)).isCloseTo(-3, within(1e-9));
  }

  @Test
  void shouldKeepAnIncrease() {
    assertThat(linearisedChangeHz(12, 12)).isCloseTo(4, within(1e-9));
  }
}
