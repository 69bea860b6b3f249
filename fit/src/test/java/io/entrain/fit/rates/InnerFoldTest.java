package io.entrain.fit.rates;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.Indices;
import io.entrain.comparison.SpikeTrains;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.engine.linalg.Vectors;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InnerFoldTest {
  private static final int TRIALS = 60;
  private static final int NEURONS = TRIALS + 2;

  /** Windows of 300 ms begin every 100 ms, and each neuron fires once, so its number identifies the spike. */
  private static final SpikeTrains CHAIN = new SpikeTrains(
      NEURONS, 300, IntStream.range(0, TRIALS).mapToObj(
          i -> new Trial(i % 2, 0, Vectors.of(3, spike -> 50 + 100 * spike), new int[] {i, i + 1, i + 2}).startingAt(0.1 * i)).toList());

  private static int[] firing(Psth psth) {
    return Indices.where(NEURONS, neuron -> Arrays.stream(psth.spikes()).anyMatch(row -> row[neuron] > 0));
  }

  private static int[] firing(SpikeTrains spikes) {
    return firing(Psth.of(spikes.trials(), 2, NEURONS, 3, 100));
  }

  @Test
  void shouldValidateWithNoSpikeOfTheTrainingTrials() {
    assertThat(InnerFold.of(CHAIN, 3, 100)).hasSize(5).allSatisfy(
        fold -> assertThat(firing(fold.validation())).hasSizeGreaterThan(8).doesNotContain(firing(fold.training())));
  }

  @Test
  void shouldHaveNoSpikeInBothHalves() {
    assertThat(firing(CHAIN.half(0))).hasSizeGreaterThan(25).doesNotContain(firing(CHAIN.half(1)));
  }
}
