package io.entrain.engine.synapse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the charge that spikes deliver with a plain sum over the table of synapses. */
class StaticSynapsesTest {
  private static final int NEURONS = 83;
  private static final int OUT_DEGREE = 40;

  private static DoubleSynapticCurrents currents(double tauInhibitory, NeuronRange range) {
    double[] ones = new double[NEURONS];
    Arrays.fill(ones, 1);
    return new DoubleSynapticCurrents(new SynapseConstants(0.1, 1, 3, tauInhibitory, ones, ones), range, false);
  }

  /** Draws synapses with repeated partners, some weights of zero, and {@code kinds} different absolute weights. */
  private static SynapseTable table(int kinds) {
    Random random = new Random(kinds);
    int[] offsets = new int[NEURONS + 1];
    Arrays.setAll(offsets, i -> i * OUT_DEGREE);
    int[] partners = random.ints((long) NEURONS * OUT_DEGREE, 0, NEURONS).toArray();
    double[] weights = new double[partners.length];
    for (int i = 0; i < weights.length; i++) {
      weights[i] = i % 11 == 0 ? 0 : (random.nextBoolean() ? 1 : -0.5) * (1 + random.nextInt(kinds));
    }
    return new SynapseTable(new NeuronRange(0, NEURONS), offsets, partners, new RealArray.Float64(weights));
  }

  private static double[] charge(SynapseTable table, int[] spikes, NeuronRange range, int sign) {
    double[] charge = new double[range.size()];
    for (int neuron : spikes) {
      for (int synapse = table.begin(neuron); synapse < table.end(neuron); synapse++) {
        double weight = table.weights().get(synapse);
        if (range.contains(table.partners()[synapse]) && Math.signum(weight) == sign) {
          charge[table.partners()[synapse] - range.from()] += weight;
        }
      }
    }
    return charge;
  }

  @ParameterizedTest
  @CsvSource({"1,0,83", "2,0,83", "1,16,48", "1000000,0,83", "1000000,32,83"})
  void shouldDeliverTheSumOfTheWeights(int kinds, int from, int to) {
    SynapseTable table = table(kinds);
    NeuronRange range = new NeuronRange(from, to);
    int[] spikes = {3, 17, 18, 82};
    SpikeList list = new SpikeList(NEURONS);
    Arrays.stream(spikes).forEach(list::add);
    DoubleSynapticCurrents currents = currents(4, range);
    new DoubleStaticSynapses(table, range).deliver(list, currents, 0);
    double[] excitatory = charge(table, spikes, range, 1);
    double[] inhibitory = charge(table, spikes, range, -1);
    assertThat(charges(currents.inE[0], range.size())).containsExactly(excitatory, within(1e-9));
    assertThat(charges(currents.inI[0], range.size())).containsExactly(inhibitory, within(1e-9));
  }

  @Test
  void shouldAddBothSignsToOneCurrentIfTheDecayTimesAreEqual() {
    SynapseTable table = table(3);
    NeuronRange all = new NeuronRange(0, NEURONS);
    SpikeList list = new SpikeList(NEURONS);
    list.add(5);
    DoubleSynapticCurrents currents = currents(3, all);
    new DoubleStaticSynapses(table, all).deliver(list, currents, 0);
    double[] expected = charge(table, new int[] {5}, all, 1);
    double[] inhibitory = charge(table, new int[] {5}, all, -1);
    Arrays.setAll(expected, i -> expected[i] + inhibitory[i]);
    assertThat(charges(currents.inE[0], NEURONS)).containsExactly(expected, within(1e-9));
    assertThat(currents.inI[0]).containsOnly(0);
  }

  @Test
  void shouldGiveANeuronTheSameBitsInAnyRange() {
    SynapseTable table = table(1_000_000);
    SpikeList list = new SpikeList(NEURONS);
    for (int neuron = 0; neuron < NEURONS; neuron += 2) {
      list.add(neuron);
    }
    NeuronRange all = new NeuronRange(0, NEURONS);
    NeuronRange part = new NeuronRange(48, NEURONS);
    DoubleSynapticCurrents whole = currents(3, all);
    DoubleSynapticCurrents cut = currents(3, part);
    new DoubleStaticSynapses(table, all).deliver(list, whole, 0);
    new DoubleStaticSynapses(table, part).deliver(list, cut, 0);
    assertThat(charges(cut.inE[0], part.size())).isEqualTo(Arrays.copyOfRange(charges(whole.inE[0], NEURONS), 48, NEURONS));
  }

  /** Dense runs without repeated partners are stored as bits. Each neuron reaches the neurons from its own on, with two weights. */
  @ParameterizedTest
  @CsvSource({"0,83", "16,48", "32,83"})
  void shouldAddDenseSynapsesWithTheBitsOfAPlainSum(int from, int to) {
    Random random = new Random(from);
    int[] offsets = new int[NEURONS + 1];
    List<Integer> partners = new ArrayList<>();
    List<Double> weights = new ArrayList<>();
    SpikeList list = new SpikeList(NEURONS);
    for (int neuron = 0; neuron < NEURONS; neuron++) {
      double weight = random.nextGaussian();
      for (int partner = neuron; partner < NEURONS; partner += 1 + random.nextInt(2)) {
        partners.add(partner);
        weights.add(partner < 43 ? weight : -0.3 * weight);
      }
      offsets[neuron + 1] = partners.size();
      list.add(neuron);
    }
    SynapseTable table =
        new SynapseTable(
            new NeuronRange(0, NEURONS), offsets, partners.stream().mapToInt(Integer::intValue).toArray(),
            new RealArray.Float64(weights.stream().mapToDouble(Double::doubleValue).toArray()));
    NeuronRange range = new NeuronRange(from, to);
    DoubleSynapticCurrents currents = currents(4, range);
    DoubleStaticSynapses synapses = new DoubleStaticSynapses(table, range);
    currents.prefetched = synapses.prefetch(list);
    synapses.deliver(list, currents, 0);
    int[] all = IntStream.range(0, NEURONS).toArray();
    assertThat(charges(currents.inE[0], range.size())).isEqualTo(charge(table, all, range, 1));
    assertThat(charges(currents.inI[0], range.size())).isEqualTo(charge(table, all, range, -1));
  }

  /** Charge that arrived at the first {@code neurons} neurons of a range. */
  private static double[] charges(double[] slot, int neurons) {
    return Arrays.copyOfRange(slot, DoubleNeuronArrays.BEGIN, DoubleNeuronArrays.BEGIN + neurons);
  }
}
