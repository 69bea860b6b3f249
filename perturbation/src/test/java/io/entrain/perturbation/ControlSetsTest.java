package io.entrain.perturbation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.config.ConfigException;
import io.entrain.config.PopulationConfig;
import java.util.BitSet;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;

class ControlSetsTest {
  private static final int NEURONS = 2000;
  private static final PopulationConfig POPULATION = new PopulationConfig(NEURONS, 1500);

  private final double[] ratesHz = new SplittableRandom(1).doubles(NEURONS).map(number -> -5 * Math.log(1 - number)).toArray();

  /** Neurons that fire more than most. */
  private BitSet active() {
    BitSet active = new BitSet();
    IntStream.range(0, NEURONS).filter(neuron -> ratesHz[neuron] > 5 && neuron % 4 == 0).forEach(active::set);
    return active;
  }

  private double meanHz(BitSet set) {
    return set.stream().mapToDouble(neuron -> ratesHz[neuron]).average().orElseThrow();
  }

  @Test
  void shouldDrawOtherNeuronsOfTheSamePopulationsAndRates() {
    BitSet active = active();
    ControlSets sets = new ControlSets(active, ratesHz, POPULATION, 7);
    for (int number = 0; number < 20; number++) {
      BitSet set = sets.draw(number);
      assertThat(set.cardinality()).isEqualTo(active.cardinality());
      assertThat(set.intersects(active)).isFalse();
      assertThat(set.get(0, 1500).cardinality()).isEqualTo(active.get(0, 1500).cardinality());
      assertThat(meanHz(set)).isCloseTo(meanHz(active), Percentage.withPercentage(3));
    }
  }

  @Test
  void shouldDrawDifferentSetsThatDependOnTheSeed() {
    ControlSets sets = new ControlSets(active(), ratesHz, POPULATION, 7);
    assertThat(sets.draw(0)).isNotEqualTo(sets.draw(1)).isEqualTo(new ControlSets(active(), ratesHz, POPULATION, 7).draw(0));
    assertThat(new ControlSets(active(), ratesHz, POPULATION, 8).draw(0)).isNotEqualTo(sets.draw(0));
  }

  @Test
  void shouldRefuseIfThereAreNotEnoughOthers() {
    BitSet most = new BitSet();
    most.set(0, 800);
    assertThatThrownBy(
        () -> ControlSets.requirePossible(most, POPULATION, neuron -> POPULATION.isExcitatory(neuron) ? "excitatory" : "inhibitory"))
        .isInstanceOf(ConfigException.class)
        .hasMessage(
            "--controls: 800 of 1500 excitatory neurons are chosen; must be less than half, because random sets are drawn from the others");
  }
}
