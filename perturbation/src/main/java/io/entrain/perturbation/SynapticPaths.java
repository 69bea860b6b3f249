package io.entrain.perturbation;

import io.entrain.attributes.Indices;
import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.parallel.Lazy;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.network.SynapseTable;
import io.entrain.training.TestedNetwork;
import io.entrain.training.experiment.SynapseCut;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Finds the neurons that a perturbation can reach through synapses whose weights are not 0. Its effect on all others is zero by
 * construction, however many trials are simulated.
 */
final class SynapticPaths {
  private final TestedNetwork network;
  private final int neurons;

  /** The sources of the plastic synapses onto each neuron, without those whose weight is 0. */
  private final Lazy<int[][]> plasticSources = new Lazy<>(this::plasticSources);

  SynapticPaths(TestedNetwork network) {
    this.network = network;
    neurons = network.experiment().model().neurons();
  }

  /** These neurons, and those to which a chain of synapses leads from them. */
  BitSet reachedFrom(BitSet sources) {
    BitSet reached = (BitSet) sources.clone();
    int known = -1;
    while (reached.cardinality() > known && reached.nextClearBit(0) < neurons) {
      known = reached.cardinality();
      for (int to = reached.nextClearBit(0); to < neurons; to = reached.nextClearBit(to + 1)) {
        reached.set(to, Arrays.stream(plasticSources.get()[to]).anyMatch(reached::get));
      }
      // The static synapses of a network that is divided among nodes have to be read from their files, so they come last.
      if (reached.cardinality() == known) {
        forStaticSynapses(table -> addTargets(table, reached, (from, _) -> reached.get(from)));
      }
    }
    return reached;
  }

  /** The neurons that lose a synapse, and those to which a chain of synapses leads from them. */
  BitSet reachedBy(SynapseCut cut) {
    BitSet targets = new BitSet();
    for (int to = 0; to < neurons; to++) {
      for (int from : plasticSources.get()[to]) {
        targets.set(to, targets.get(to) || cut.includes(from, to));
      }
    }
    forStaticSynapses(table -> addTargets(table, targets, cut::includes));
    return reachedFrom(targets);
  }

  private interface SynapseFilter {
    boolean includes(int from, int to);
  }

  private void forStaticSynapses(Consumer<SynapseTable> action) {
    network.models().map(NetworkModel::staticSynapses).filter(Objects::nonNull).forEach(action);
  }

  /** The rows of static synapses belong to presynaptic neurons. */
  private static void addTargets(SynapseTable table, BitSet targets, SynapseFilter filter) {
    for (int from = table.rows().from(); from < table.rows().to(); from++) {
      for (int synapse = table.begin(from); synapse < table.end(from); synapse++) {
        if (table.weights().get(synapse) != 0 && filter.includes(from, table.partners()[synapse])) {
          targets.set(table.partners()[synapse]);
        }
      }
    }
  }

  private int[][] plasticSources() {
    SynapseTable table = network.experiment().model().plasticSynapses();
    LearnedRows weights = network.weights();
    int[][] sources = new int[neurons][];
    for (int to = 0; to < neurons; to++) {
      RealArray row = RealArray.allocate(weights.precision(), weights.length(to));
      weights.copy(to, row, 0);
      int begin = table.begin(to);
      sources[to] = Arrays.stream(Indices.where(row.length(), i -> row.get(i) != 0)).map(i -> table.partners()[begin + i]).toArray();
    }
    return sources;
  }
}
