package io.entrain.gpu.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.engine.learning.Sharing;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.synapse.StaticRow;
import io.entrain.network.NeuronRange;
import io.entrain.network.SynapseTable;
import io.entrain.training.BackendSpeed;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ForkJoinPool;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpikeTargetsTest {
  /** 72 000 static synapses: more than weights that can be shared. */
  private static final String PARAMETERS =
      "seed = 1, Ncells = 600, K = 60, L = 8, stim_on = 1 ms, stim_off = 2 ms, train_duration = 20 ms, u0_skip_time = 0";

  private static final Blocks BLOCKS = Blocks.ofSize(600, 32);

  private static NetworkModel generated;

  @BeforeAll
  static void generate() {
    generated =
        BackendSpeed.generate(ConfigLoader.parse(PARAMETERS, Path.of("")).experiment(), PluginLoader.ofAnySource(), 1).model();
  }

  /** The network. If {@code different}, no two static synapses have the same weight. */
  private static NetworkModel model(boolean different) {
    SynapseTable table = generated.staticSynapses();
    SplittableRandom random = new SplittableRandom(1);
    double[] weights = random.doubles(table.synapses(), -1, 1).toArray();
    RealArray own = different ? RealArray.copyOf(table.weights().precision(), weights, weights.length) : table.weights();
    return new NetworkModel(
        generated.time(), generated.constants(), generated.numerics(), generated.learning(),
        new SynapseTable(table.rows(), table.offsets(), table.partners(), own), generated.plasticSynapses(), generated.population());
  }

  private static SpikeTargets targets(NetworkModel model, int threads) {
    PlasticLayout layout = new PlasticLayout(model.plasticSynapses(), new NeuronRange(0, model.neurons()), Sharing.NONE);
    try (ForkJoinPool pool = new ForkJoinPool(threads)) {
      return pool.submit(() -> new SpikeTargets(model, layout, BLOCKS, model.neurons(), IntUnaryOperator.identity())).join();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotDependOnTheNumberOfThreads(boolean different) {
    SpikeTargets one = targets(model(different), 1);
    SpikeTargets four = targets(model(different), 4);
    assertThat(four.begin()).isEqualTo(one.begin());
    assertThat(four.synapses()).isEqualTo(one.synapses());
    assertThat(four.staticWeights()).usingRecursiveComparison().isEqualTo(one.staticWeights());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldListStaticSynapsesInTheOrderOfProcessors(boolean different) {
    NetworkModel model = model(different);
    SpikeTargets targets = targets(model, 2);
    StaticRow row = new StaticRow(model.staticSynapses(), new NeuronRange(0, model.neurons()));
    for (int neuron = 0; neuron < model.neurons(); neuron++) {
      row.read(neuron);
      for (int block = 0; block < BLOCKS.count(); block++) {
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < row.size(); i++) {
          if (row.postsynaptic(i) / BLOCKS.neuronsPerBlock() == block) {
            expected.add(row.postsynaptic(i) + " " + row.weight(i));
          }
        }
        assertThat(staticSynapses(targets, neuron, block)).isEqualTo(expected);
      }
    }
  }

  /** Postsynaptic neuron and weight of each static synapse in a list. */
  private static List<String> staticSynapses(SpikeTargets targets, int neuron, int block) {
    List<String> found = new ArrayList<>();
    int list = neuron * BLOCKS.count() + block;
    for (int i = targets.begin()[list]; i < targets.begin()[list + 1]; i++) {
      int target = (int) targets.synapses()[i];
      int weight = (int) (targets.synapses()[i] >>> Integer.SIZE);
      if ((target & 3) < 2) {
        found.add(block * BLOCKS.neuronsPerBlock() + (target >> 2) + " " + targets.staticWeights().get(weight));
      }
    }
    return found;
  }
}
