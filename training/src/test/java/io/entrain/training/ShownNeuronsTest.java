package io.entrain.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.attributes.AttributeTable;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** 100 neurons, of which neuron i has the fit -i. */
class ShownNeuronsTest {
  private static final double[] FIT = IntStream.range(0, 100).mapToDouble(i -> -i).toArray();

  private static AttributeTable areas(int areas) {
    return AttributeTable.ofRows(100).with("area", IntStream.range(0, 100).mapToObj(i -> "area " + i % areas).toArray(String[]::new));
  }

  @Test
  void shouldChooseTheBestTheMedianAndTheWorstNeurons() {
    int[] chosen = ShownNeurons.choose(FIT, areas(1), 1);
    assertThat(chosen).hasSize(12).doesNotHaveDuplicates().contains(0, 1, 2, 48, 49, 50, 97, 98, 99).isSorted();
  }

  @Test
  void shouldChooseRandomNeuronsOfAreasThatAreMissing() {
    int[] chosen = ShownNeurons.choose(FIT, areas(12), 1);
    assertThat(Arrays.stream(chosen).map(neuron -> neuron % 12).distinct().count()).isEqualTo(4 + 3);
    assertThat(ShownNeurons.choose(FIT, areas(1), 1)).isNotEqualTo(ShownNeurons.choose(FIT, areas(1), 2));
  }

  @Test
  void shouldLeaveOutNeuronsWithoutTarget() {
    double[] fit = FIT.clone();
    Arrays.fill(fit, 5, 100, Double.NaN);
    assertThat(ShownNeurons.choose(fit, AttributeTable.ofRows(100), 1)).containsExactly(0, 1, 2, 3, 4);
  }
}
