package io.entrain.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.analysis.RandomSynapses.Weight;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TuningWeightsTest {
  private static final int NEURONS = 400;

  /** A network with weights that follow the tuning of the neurons as far as {@code strength} says. */
  private static TuningWeights network(long seed, double strength) {
    double[] phases = RandomSynapses.phases(NEURONS, seed);
    Random noise = new Random(seed);
    Weight weight =
        (source, neuron) -> (source < 200 ? 1 : -1) + strength * Math.cos(phases[source] - phases[neuron]) + noise.nextGaussian();
    return TuningWeights.of(
        RandomSynapses.of(NEURONS, 60, seed, weight), TargetShapes.of(List.of(RandomSynapses.sinusoids(phases))), neuron -> neuron < 200);
  }

  @Test
  void shouldAgreeIfWeightsDependOnTuningInTheSameWay() {
    TuningWeights one = network(1, 1);
    TuningWeights other = network(2, 1);
    assertThat(one.correlation(other)).isGreaterThan(0.9);
    assertThat(one.reliability()).isGreaterThan(0.9);
  }

  @Test
  void shouldNotAgreeBecauseExcitationAndInhibitionDiffer() {
    assertThat(network(1, 0).correlation(network(2, 0))).isBetween(-0.3, 0.3);
  }
}
