package io.entrain.fit.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.linalg.BitSets;
import io.entrain.engine.linalg.SparseMatrix;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InputGroupsTest {
  /** Each neuron is coupled to so many of those that follow it at distances of 16. */
  private static List<BitSet> inputs(int neurons, int couplings) {
    double[][] weights = new double[neurons][neurons];
    for (int neuron = 0; neuron < neurons; neuron++) {
      for (int i = 1; i <= couplings; i++) {
        weights[neuron][(neuron + 16 * i) % neurons] = -1;
      }
    }
    return InputGroups.of(SparseMatrix.dense(weights), 40, new BitSet());
  }

  @Test
  void shouldGiveAGroupTheInputsOfAllItsNeurons() {
    List<BitSet> inputs = inputs(300, 2);
    assertThat(inputs).hasSize(300);
    assertThat(inputs.subList(0, 16)).allSatisfy(own -> assertThat(own.stream().toArray()).isEqualTo(IntStream.range(16, 48).toArray()));
    assertThat(inputs.getLast().cardinality()).isEqualTo(24);
  }

  @Test
  void shouldConnectAllNeuronsIfCouplingsAreDenseOrNeuronsFew() {
    assertThat(inputs(300, 12)).allMatch(own -> own.cardinality() == 300);
    assertThat(inputs(200, 1)).allMatch(own -> own.cardinality() == 200);
  }

  @Test
  void shouldDivideAGroupThatWouldSetTheTimeOfItsBatchAndKeepItsCouplings() {
    double[][] weights = new double[800][800];
    for (int neuron = 0; neuron < weights.length; neuron++) {
      int couplings = neuron < 16 ? 32 : 4;
      Arrays.fill(weights[neuron], neuron % 16 * couplings, (neuron % 16 + 1) * couplings, 1);
    }
    List<BitSet> inputs = InputGroups.of(SparseMatrix.dense(weights), 40, new BitSet());
    assertThat(inputs).hasSize(800).allMatch(own -> own.cardinality() == 64);
    assertThat(inputs.get(15)).isEqualTo(inputs.get(14)).isEqualTo(BitSets.of(IntStream.range(14 * 32, 16 * 32)));
  }
}
