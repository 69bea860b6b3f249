package io.entrain.coupling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.coupling.LinearModel.Influence;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LinearModelTest {
  private static final int[] SECOND_HALF = {4, 5, 6, 7};
  private static final double[] FIRST_HALF_LOSES_10_HZ = {-10, -10, -10, -10, 0, 0, 0, 0};
  private static final double LONG_MS = 4000;

  /** Each of the first four neurons passes half of its rate on to one of the others. */
  private static LinearModel ofRelay() {
    PoissonNetwork network = new PoissonNetwork(8);
    IntStream.range(0, 4).forEach(from -> network.couplings[from + 4][from] = 0.5);
    return new LinearModel(network.trials(300), PoissonNetwork.TAU_MS);
  }

  @Test
  void shouldFindTheSizeAndDirectionOfAnInfluence() {
    LinearModel model = ofRelay();
    Influence influence = model.influence(FIRST_HALF_LOSES_10_HZ, SECOND_HALF, LONG_MS);
    assertThat(influence.forward().mean()).isCloseTo(-5, within(0.75));
    assertThat(influence.forward().error()).isBetween(0.1, 0.5);
    assertThat(influence.backward().mean()).isCloseTo(0, within(1.5));
    Influence reverse = model.influence(new double[] {0, 0, 0, 0, -10, -10, -10, -10}, new int[] {0, 1, 2, 3}, LONG_MS);
    assertThat(reverse.forward().isBeyondErrors()).isFalse();
    assertThat(reverse.backward().mean()).isLessThan(-2);
  }

  @Test
  void shouldFindSharedInputEquallyStrongInBothDirectionsOfTime() {
    LinearModel model = new LinearModel(PoissonNetwork.withoutLast(PoissonNetwork.withSharedInput().trials(300)), PoissonNetwork.TAU_MS);
    Influence influence = model.influence(FIRST_HALF_LOSES_10_HZ, SECOND_HALF, LONG_MS);
    assertThat(influence.forward().isBeyondErrors()).isTrue();
    assertThat(influence.backward().mean() / influence.forward().mean()).isCloseTo(1, within(0.25));
  }

  /** The responses of neurons i and i + 4 are sines with a difference of 4 in their phase, so the relay explains little of them. */
  @Test
  void shouldExplainTheResponsesOfNeuronsThatOnlyFollowOthers() {
    PoissonNetwork network = new PoissonNetwork(8);
    IntStream.range(0, 4).forEach(from -> {
      network.couplings[from + 4][from] = 1;
      network.ratesHz[from + 4] = 0;
    });
    BitSet firstHalf = BitSet.valueOf(new long[] {0b1111});
    assertThat(new LinearModel(network.trials(300), PoissonNetwork.TAU_MS).explainedResponse(firstHalf, SECOND_HALF).mean())
        .isBetween(0.8, 1.05); // the noise of the mean responses cannot be explained
    assertThat(ofRelay().explainedResponse(firstHalf, SECOND_HALF).mean()).isLessThan(0.2);
  }
}
