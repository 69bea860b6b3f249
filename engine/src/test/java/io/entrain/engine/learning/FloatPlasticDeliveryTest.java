package io.entrain.engine.learning;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.SpikeList;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FloatPlasticDeliveryTest {
  private static final int SOURCES = 30;
  private static final int INPUTS = 12;

  /** The neurons of a group have the same inputs, in ascending order, but their own weights. */
  private static SynapseTable synapses(int neurons, IntUnaryOperator groupOf) {
    int[] offsets = IntStream.rangeClosed(0, neurons).map(neuron -> neuron * INPUTS).toArray();
    int[] partners =
        IntStream.range(0, neurons).map(groupOf).flatMap(group -> new Random(group).ints(0, SOURCES).distinct().limit(INPUTS).sorted())
            .toArray();
    double[] weights = new Random(1).doubles(partners.length, -1, 1).toArray();
    return new SynapseTable(new NeuronRange(0, neurons), offsets, partners, RealArray.copyOf(Precision.FLOAT32, weights, weights.length));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "whole segments, 64, 32, false, true",
    "complete rows among others, 64, 48, false, true",
    "only complete rows, 40, 40, false, true",
    "padded segments that reach into the next group, 69, 23, false, true",
    "a padded segment that would reach beyond the range, 63, 21, false, false",
    "groups whose neurons alternate, 64, 16, true, false",
    "single synapses, 64, 1, true, true"
  })
  void shouldAddTheWeightOfEachSynapseThatFired(String name, int neurons, int groupSize, boolean interleaved, boolean segmented) {
    SynapseTable table = synapses(neurons, neuron -> interleaved ? neuron % (neurons / groupSize) : neuron / groupSize);
    FloatPlasticSynapses synapses = new FloatPlasticSynapses(table, new LaneLayout(table, table.rows(), Sharing.OF_INPUTS), SOURCES);
    SpikeList spikes = new SpikeList(SOURCES);
    IntStream.range(0, SOURCES).filter(FloatPlasticDeliveryTest::fires).forEach(spikes::add);
    float[] charge = new FloatNeuronArrays(table.rows()).of(neuron -> neuron);
    float[] expected = charge.clone();
    IntStream.range(0, neurons * INPUTS).filter(synapse -> fires(table.partners()[synapse]))
        .forEach(synapse -> expected[FloatNeuronArrays.BEGIN + synapse / INPUTS] += (float) table.weights().get(synapse));

    float[] fromCopy = charge.clone();
    FloatPlasticDelivery delivery = new FloatPlasticDelivery(synapses);
    delivery.deliver(spikes, charge);
    delivery.begin(false);
    delivery.deliver(spikes, fromCopy);

    assertThat(synapses.segments != null).as(name).isEqualTo(segmented);
    assertThat(charge).isEqualTo(expected).isEqualTo(fromCopy);
    assertThat(synapses.frozen() == null).isEqualTo(interleaved);
  }

  @ParameterizedTest(name = "{0} with the same inputs")
  @ValueSource(ints = {1, 16})
  void shouldDeliverTheNewWeightsAfterTrainingAndAfterARestore(int groupSize) {
    SynapseTable table = synapses(16, neuron -> neuron / groupSize);
    FloatPlasticSynapses synapses = new FloatPlasticSynapses(table, new LaneLayout(table, table.rows(), Sharing.OF_INPUTS), SOURCES);
    assertThat(frozenCharge(synapses)).isNotZero();

    new FloatPlasticDelivery(synapses).begin(true);
    Arrays.fill(synapses.weights(), 1);
    assertThat(frozenCharge(synapses)).isEqualTo(INPUTS);

    synapses.set(0, RealArray.allocate(Precision.FLOAT32, INPUTS), 0, INPUTS);
    assertThat(frozenCharge(synapses)).isZero();
  }

  /** What the first neuron receives if all fire in a trial without learning. */
  private static float frozenCharge(FloatPlasticSynapses synapses) {
    SpikeList spikes = new SpikeList(SOURCES);
    IntStream.range(0, SOURCES).forEach(spikes::add);
    float[] charge = new FloatNeuronArrays(synapses.layout().range()).zeros();
    FloatPlasticDelivery delivery = new FloatPlasticDelivery(synapses);
    delivery.begin(false);
    delivery.deliver(spikes, charge);
    return charge[FloatNeuronArrays.BEGIN];
  }

  private static boolean fires(int source) {
    return source % 3 != 1;
  }
}
