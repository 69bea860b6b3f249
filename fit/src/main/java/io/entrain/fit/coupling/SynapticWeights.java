package io.entrain.fit.coupling;

import io.entrain.config.PopulationConfig;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.network.SynapseTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Weights onto the neurons that are predicted to judge them, of synapses whose current decays with the same time constant.
 *
 * @param tauMs this time constant, ms
 * @param incoming weights {@code [target][presynaptic neuron]}, for the {@link CouplingEstimator#targets}; rows may be shared and must not
 *     be modified
 */
public record SynapticWeights(double tauMs, double[][] incoming) {
  /**
   * The weights between some neurons of a network, without those of a neuron onto itself.
   *
   * @param plastic plastic weights of this network
   * @param neurons those that were recorded together, in ascending order
   */
  public static List<SynapticWeights> of(NetworkModel model, SynapseTable plastic, int[] neurons) {
    List<SynapticWeights> all = new ArrayList<>();
    SynapseConstants constants = model.constants().synapses();
    double[] tausMs = Vectors.select(constants.tauPlasMs(), neurons);
    int[] targets = CouplingEstimator.targets(neurons.length);
    double[] none = new double[neurons.length];
    for (double tauMs : Arrays.stream(tausMs).distinct().toArray()) {
      double[][] incoming = new double[targets.length][];
      Arrays.setAll(incoming, i -> tausMs[targets[i]] == tauMs ? onto(targets[i], plastic, neurons) : none);
      all.add(new SynapticWeights(tauMs, incoming));
    }
    SynapseTable fixed = model.staticSynapses();
    if (fixed != null) {
      PopulationConfig population = model.population();
      all.add(new SynapticWeights(constants.tauBaleMs(), from(population::isExcitatory, fixed, targets, neurons)));
      all.add(new SynapticWeights(constants.tauBaliMs(), from(neuron -> !population.isExcitatory(neuron), fixed, targets, neurons)));
    }
    return all;
  }

  /** The rows of the targets in a matrix with a row for each postsynaptic neuron. */
  static SynapticWeights of(double tauMs, SparseMatrix incoming, int[] targets) {
    return new SynapticWeights(tauMs, Arrays.stream(targets).mapToObj(incoming::row).toArray(double[][]::new));
  }

  private static double[] onto(int target, SynapseTable plastic, int[] neurons) {
    double[] row = new double[neurons.length];
    for (int synapse = plastic.begin(neurons[target]); synapse < plastic.end(neurons[target]); synapse++) {
      int source = Arrays.binarySearch(neurons, plastic.partners()[synapse]);
      if (source >= 0 && source != target) {
        row[source] += plastic.weights().get(synapse);
      }
    }
    return row;
  }

  /** The static synapses of some presynaptic neurons. */
  private static double[][] from(IntPredicate chosen, SynapseTable fixed, int[] targets, int[] neurons) {
    double[][] incoming = new double[targets.length][neurons.length];
    int[] rows = IntStream.range(0, neurons.length).map(neuron -> Arrays.binarySearch(targets, neuron)).toArray();
    for (int source = 0; source < neurons.length; source++) {
      for (int synapse = fixed.begin(neurons[source]); chosen.test(neurons[source]) && synapse < fixed.end(neurons[source]); synapse++) {
        int target = Arrays.binarySearch(neurons, fixed.partners()[synapse]);
        if (target >= 0 && target != source && rows[target] >= 0) {
          incoming[rows[target]][source] += fixed.weights().get(synapse);
        }
      }
    }
    return incoming;
  }

  /** The same weights, with each synapse from another neuron: {@code sources[i]} takes the place of neuron {@code i}. */
  SynapticWeights exchanged(int[] sources, int[] targets) {
    double[][] changed = new double[targets.length][sources.length];
    for (int i = 0; i < targets.length; i++) {
      for (int source = 0; source < sources.length; source++) {
        changed[i][sources[source]] = sources[source] == targets[i] ? 0 : incoming[i][source];
      }
    }
    return new SynapticWeights(tauMs, changed);
  }
}
