package io.entrain.engine.learning;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the traces that are kept from update to update with those of the network. */
class FloatChangedTracesTest {
  private static final int NEURONS = 620;
  private static final int PRESYNAPTIC = 90;
  private static final int BEGIN = FloatPackedKernel.BEGIN;
  private static final float DECAY = 0.9355f;

  /** Groups of neurons have the same 0 to 22 inputs, in no order and some of them twice. */
  private static FloatPlasticSynapses synapses(int group) {
    int[] offsets = new int[NEURONS + 1];
    Arrays.setAll(offsets, neuron -> neuron == 0 ? 0 : offsets[neuron - 1] + (neuron - 1) / group % 23);
    int[] partners =
        IntStream.range(0, NEURONS)
            .flatMap(neuron -> new SplittableRandom(neuron / group).ints(offsets[neuron + 1] - offsets[neuron], 0, PRESYNAPTIC))
            .toArray();
    NeuronRange range = new NeuronRange(0, NEURONS);
    SynapseTable table = new SynapseTable(range, offsets, partners, RealArray.allocate(Precision.FLOAT32, partners.length));
    return new FloatPlasticSynapses(table, new LaneLayout(table, range, Sharing.OF_INPUTS), PRESYNAPTIC);
  }

  /** Few changes are listed, and many are searched for; if a quarter of the neurons fire, both happens. */
  @ParameterizedTest
  @CsvSource({"1, 0", "1, 0.04", "1, 0.27", "1, 1", "3, 0.04", "3, 0.27", "12, 0.04", "12, 1"})
  void shouldHaveTheTracesOfTheNetworkAndTheirChanges(int group, double shareThatFires) {
    FloatPlasticSynapses synapses = synapses(group);
    FloatChangedTraces kept = new FloatChangedTraces(synapses, DECAY);
    FloatInputTraces gathered = new FloatGatheredTraces(synapses);
    SplittableRandom random = new SplittableRandom(3);
    float[] traces = new float[PRESYNAPTIC + 1];
    int batches = synapses.layout().batches();
    for (int update = 0; update < 30; update++) {
      float[] last = traces.clone();
      for (int neuron = 0; neuron < PRESYNAPTIC; neuron++) {
        float spike = random.nextDouble() < shareThatFires ? random.nextFloat(0.01f, 0.02f) : 0;
        traces[neuron] = update == 20 ? spike : traces[neuron] * DECAY + spike; // a new trial begins without traces
      }
      kept.begin(traces);
      gathered.begin(traces);
      for (int next = 0; next < batches; next++) {
        int batch = update % 2 == 0 ? next : batches - 1 - next;
        int[] sources = Arrays.copyOfRange(synapses.sources(), synapses.layout().offset(batch), synapses.layout().offset(batch + 1));
        float[] expected = new float[sources.length];
        float[] changes = new float[kept.changes.length];
        for (int i = 0; i < sources.length; i++) {
          expected[i] = traces[sources[i]];
          changes[BEGIN + i] = traces[sources[i]] - last[sources[i]] * DECAY;
        }
        assertThat(Arrays.copyOfRange(gathered.of(batch), BEGIN, BEGIN + sources.length)).isEqualTo(expected);
        assertThat(Arrays.copyOfRange(kept.of(batch), BEGIN, BEGIN + sources.length)).isEqualTo(expected);
        assertThat(kept.changes).isEqualTo(changes);
        assertThat(Arrays.copyOf(kept.places, kept.size))
            .isEqualTo(IntStream.range(0, changes.length).filter(i -> changes[i] != 0).toArray());
      }
    }
  }
}
