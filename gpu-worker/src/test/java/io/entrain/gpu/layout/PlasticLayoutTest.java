package io.entrain.gpu.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.Precision;
import io.entrain.engine.learning.Sharing;
import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlasticLayoutTest {
  private static final int NEURONS = 70;

  /** Neuron i has {@code i % 5} inputs, and the same as all others with as many. */
  private static final SynapseTable PLASTIC = table();

  private static SynapseTable table() {
    int[] offsets = new int[NEURONS + 1];
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      offsets[neuron + 1] = offsets[neuron] + neuron % 5;
    }
    int[] partners = IntStream.range(0, NEURONS).flatMap(neuron -> IntStream.range(0, neuron % 5)).toArray();
    return new SynapseTable(new NeuronRange(0, NEURONS), offsets, partners, RealArray.allocate(Precision.FLOAT32, partners.length));
  }

  @Test
  void shouldGiveEachWeightAPlaceOfItsOwn() {
    PlasticLayout layout = new PlasticLayout(PLASTIC, PLASTIC.rows(), Sharing.OF_INPUTS);
    Set<Integer> places = new HashSet<>();
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      for (int input = 0; input < layout.inDegree(neuron); input++) {
        places.add(layout.weight(neuron, input));
      }
    }
    assertThat(places).hasSize(PLASTIC.synapses()).allMatch(place -> place < layout.weights());
  }

  @Test
  void shouldKeepOneCovarianceForEachListOfInputs() {
    PlasticLayout shared = new PlasticLayout(PLASTIC, PLASTIC.rows(), Sharing.OF_INPUTS);
    assertThat(shared.batches()).isEqualTo(1);
    assertThat(shared.firstWithSameLane(64)).isEqualTo(4);
    assertThat(shared.covariances(64)).isEqualTo(shared.covariances(4));
    PlasticLayout separate = new PlasticLayout(PLASTIC, PLASTIC.rows(), Sharing.NONE);
    assertThat(separate.batches()).isEqualTo(2);
    assertThat(separate.firstWithSameLane(64)).isEqualTo(64);
  }

  @Test
  void shouldLetUnusedInputsReadANeuronThatNeverFires() {
    PlasticLayout layout = new PlasticLayout(PLASTIC, PLASTIC.rows(), Sharing.OF_INPUTS);
    int[] sources = layout.sources(PLASTIC, IntUnaryOperator.identity(), NEURONS);
    assertThat(sources).hasSize(4 * PlasticLayout.LANES);
    assertThat(IntStream.of(sources).filter(source -> source < NEURONS).count()).isEqualTo(1 + 2 + 3 + 4);
    assertThat(sources[layout.vector(4, 3)]).isEqualTo(3);
  }
}
