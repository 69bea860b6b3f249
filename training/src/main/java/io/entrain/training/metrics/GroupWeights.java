package io.entrain.training.metrics;

import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.linalg.RealArray;
import io.entrain.hdf5.Hdf5File;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.network.SynapseTable;
import java.util.List;
import java.util.Optional;

/**
 * How strongly groups of neurons, such as areas, act on each other through plastic synapses.
 *
 * @param groups names of the groups; those of the feed-forward neurons, if there are any, are the last
 * @param positive sum of the positive weights from the neurons of a group onto a neuron, averaged over the neurons of another group that
 *     have plastic synapses: [postsynaptic group][presynaptic group]; NaN if there are no such neurons
 * @param negative the same for negative weights
 */
public record GroupWeights(List<String> groups, double[][] positive, double[][] negative) {
  private static final String GROUPS = "weights/groups";
  private static final String POSITIVE = "weights/positive";
  private static final String NEGATIVE = "weights/negative";

  public GroupWeights {
    groups = List.copyOf(groups);
  }

  /**
   * Sums the weights.
   *
   * @param groupOf index in {@code groups} of each neuron, the feed-forward neurons last
   */
  public static GroupWeights of(SynapseTable synapses, LearnedRows weights, List<String> groups, int[] groupOf, int neurons) {
    GroupWeights sums = new GroupWeights(groups, new double[groups.size()][groups.size()], new double[groups.size()][groups.size()]);
    int[] members = new int[groups.size()];
    for (int neuron = 0; neuron < neurons; neuron++) {
      int first = synapses.begin(neuron);
      RealArray ofNeuron = RealArray.allocate(weights.precision(), synapses.end(neuron) - first);
      if (ofNeuron.length() > 0) {
        weights.copy(neuron, ofNeuron, 0);
        members[groupOf[neuron]]++;
      }
      for (int input = 0; input < ofNeuron.length(); input++) {
        double weight = ofNeuron.get(input);
        (weight > 0 ? sums.positive : sums.negative)[groupOf[neuron]][groupOf[synapses.partners()[first + input]]] += weight;
      }
    }
    for (int group = 0; group < members.length; group++) {
      for (int source = 0; source < members.length; source++) {
        sums.positive[group][source] /= members[group];
        sums.negative[group][source] /= members[group];
      }
    }
    return sums;
  }

  void addTo(Hdf5Writer writer) {
    writer.texts(GROUPS, groups).array(POSITIVE, positive).array(NEGATIVE, negative);
  }

  /** Empty if the file does not have them. */
  static Optional<GroupWeights> read(Hdf5File file) {
    if (!file.exists(GROUPS)) {
      return Optional.empty();
    }
    List<String> groups = file.texts(GROUPS);
    int size = groups.size();
    return Optional.of(
        new GroupWeights(groups, file.array(double[][].class, POSITIVE, size, size), file.array(double[][].class, NEGATIVE, size, size)));
  }
}
