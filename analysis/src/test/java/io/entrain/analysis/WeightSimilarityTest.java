package io.entrain.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.analysis.RandomSynapses.Weight;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WeightSimilarityTest {
  private static final int NEURONS = 300;

  private final double[] phases = RandomSynapses.phases(NEURONS, 1);
  private final TargetShapes targets = TargetShapes.of(List.of(RandomSynapses.sinusoids(phases)));
  private final double[] rates = new Random(2).doubles(NEURONS).toArray();

  private WeightSimilarity measure(Weight weight) {
    return WeightSimilarity.of(RandomSynapses.of(NEURONS, 40, 3, weight), targets, neuron -> neuron < 200, rates, 4);
  }

  @Test
  void shouldFindWeightsThatFollowTheSimilarityOfTargets() {
    WeightSimilarity measured = measure((source, neuron) -> 2 * Math.cos(phases[source] - phases[neuron]) - 1);
    assertThat(measured.correlation()).isGreaterThan(0.999);
    assertThat(measured.chanceCorrelation().upper()).isLessThan(0.3);
    for (int bin = 0; bin < measured.weight().length; bin++) {
      assertThat(measured.weight()[bin]).isCloseTo(2 * measured.similarity()[bin] - 1, within(1e-9));
    }
  }

  @Test
  void shouldFindNothingInRandomWeights() {
    Random random = new Random(5);
    WeightSimilarity measured = measure((_, _) -> random.nextGaussian());
    assertThat(measured.correlation()).isBetween(-0.04, 0.04);
    assertThat(measured.chanceCorrelation().lower()).isBetween(-0.05, -0.005);
    assertThat(measured.chanceCorrelation().upper()).isBetween(0.005, 0.05);
  }

  /** Neurons with higher rates have stronger synapses and later targets here, so weight and similarity are related for no other reason. */
  @Test
  void shouldKeepTheRatesOfNeuronsWhenItExchangesTargets() {
    double[] ordered = phases.clone();
    Arrays.setAll(ordered, neuron -> 3 * rates[neuron]);
    TargetShapes late = TargetShapes.of(List.of(RandomSynapses.sinusoids(ordered)));
    Weight byRate = (source, neuron) -> rates[source] * rates[neuron];
    WeightSimilarity measured =
        WeightSimilarity.of(RandomSynapses.of(NEURONS, 40, 3, byRate), late, _ -> true, rates, 4);
    assertThat(measured.chanceCorrelation().upper()).isGreaterThan(0.9 * measured.correlation());
  }

  @Test
  void shouldLeaveOutNeuronsWithoutATarget() {
    double[] some = phases.clone();
    Arrays.fill(some, 0, 150, Double.NaN);
    TargetShapes few = TargetShapes.of(List.of(RandomSynapses.sinusoids(some)));
    WeightSimilarity measured =
        WeightSimilarity.of(RandomSynapses.of(NEURONS, 40, 3, (_, _) -> 1), few, neuron -> neuron < 150, rates, 4);
    assertThat(measured.synapses()).isZero();
    assertThat(measured.correlation()).isNaN();
  }
}
