package io.entrain.fit.coupling;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.comparison.SpikeTrains.Trial;
import org.junit.jupiter.api.Test;

final class SpikeCountsTest {
  @Test
  void shouldCountTheSpikesOfEachNeuronInOrderOfTime() {
    Trial trial = new Trial(0, 0, new double[] {25, 3, 21, 29, 9, 35}, new int[] {0, 0, 2, 0, 3, 2});

    SpikeCounts counts = SpikeCounts.of(trial, 5, 0, 4, _ -> true);

    assertThat(counts.offsets()).containsExactly(0, 2, 2, 4, 5, 5);
    assertThat(counts.bins()).containsExactly(0, 2, 2, 3, 0);
    assertThat(counts.counts()).containsExactly(1, 2, 1, 1, 1);
  }

  @Test
  void shouldLeaveOutOtherBinsAndUnobservedNeurons() {
    Trial trial = new Trial(0, 0, new double[] {5, 10, 15, 19, 30}, new int[] {0, 0, 1, 0, 0}, new double[] {1, 0.5, 1, 0.25, 1});

    SpikeCounts counts = SpikeCounts.of(trial, 2, 1, 3, neuron -> neuron == 0);

    assertThat(counts.offsets()).containsExactly(0, 1, 1);
    assertThat(counts.bins()).containsExactly(1);
    assertThat(counts.counts()).containsExactly(0.75);
  }
}
