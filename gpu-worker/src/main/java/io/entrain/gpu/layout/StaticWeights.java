package io.entrain.gpu.layout;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.parallel.Parallel;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The weights of static synapses on a device. Synapses share them if there are few different ones; otherwise, each has its own. */
final class StaticWeights {
  private static final int MOST_SHARED = 1 << 16;

  /** The different weights, ascending; null: each synapse has its own. */
  private final double @Nullable [] shared;

  private final RealArray weights;

  /**
   * @param table the static synapses; null if there are none
   * @param synapses number of synapses in the lists, which may have weights of their own
   */
  StaticWeights(@Nullable SynapseTable table, Precision precision, int synapses) {
    Set<Double> different = table == null ? Set.of() : different(table);
    if (different.size() > MOST_SHARED) {
      shared = null;
      weights = RealArray.allocate(precision, synapses);
    } else {
      double[] all = different.stream().mapToDouble(Double::doubleValue).sorted().toArray();
      shared = all;
      weights = RealArray.copyOf(precision, all, all.length);
    }
  }

  /** Finds all different weights, or more than can be shared. */
  private static Set<Double> different(SynapseTable table) {
    Set<Double> found = ConcurrentHashMap.newKeySet();
    Parallel.forEach(table.rows().size(), row -> {
      int neuron = table.rows().from() + row;
      double last = 0;
      for (int synapse = table.begin(neuron); synapse < table.end(neuron); synapse++) {
        double weight = table.weights().get(synapse);
        if (weight != last && found.size() <= MOST_SHARED) {
          found.add(weight);
        }
        last = weight;
      }
    });
    return found;
  }

  /** Index of the weight of a synapse, which has the index {@code synapse} in the lists. Several threads may call this. */
  int index(double weight, int synapse) {
    if (shared == null) {
      weights.set(synapse, weight);
      return synapse;
    }
    return Arrays.binarySearch(shared, weight);
  }

  /** All weights, in the order of their indices. */
  RealArray all() {
    return weights;
  }
}
