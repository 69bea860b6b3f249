package io.entrain.analysis;

import io.entrain.attributes.Indices;
import io.entrain.network.SynapseTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The mean synaptic current that the neurons of each group receive from those of each other group, over time, in trials without learning.
 *
 * @param rowMs time between two rows, ms; the first row ends this long after stim_off
 * @param currents [task][group that receives][group that sends][row], in units of the threshold; NaN if a group has no neurons that could
 *     receive
 */
public record GroupCurrents(double rowMs, List<String> groups, double[][][][] currents) {
  /**
   * Computes the currents from firing rates and traces: static synapses, whose currents decay within milliseconds, follow the rates.
   *
   * @param staticSynapses by presynaptic neuron; null: none
   * @param plasticSynapses by postsynaptic neuron
   * @param activity of each task
   * @param groupOf index in {@code groups} of each neuron, the feed-forward neurons last
   */
  public static GroupCurrents of(
      @Nullable SynapseTable staticSynapses, SynapseTable plasticSynapses, List<MeanActivity> activity, double rowMs, List<String> groups,
      int[] groupOf) {
    int neurons = plasticSynapses.rows().size();
    double[][] staticWeights = new double[groups.size()][groupOf.length];
    double[][] plasticWeights = new double[groups.size()][groupOf.length];
    int[] sizes = new int[groups.size()];
    for (int neuron = 0; neuron < neurons; neuron++) {
      sizes[groupOf[neuron]]++;
      for (int synapse = plasticSynapses.begin(neuron); synapse < plasticSynapses.end(neuron); synapse++) {
        plasticWeights[groupOf[neuron]][plasticSynapses.partners()[synapse]] += plasticSynapses.weights().get(synapse);
      }
    }
    for (int source = 0; staticSynapses != null && source < neurons; source++) {
      for (int synapse = staticSynapses.begin(source); synapse < staticSynapses.end(source); synapse++) {
        staticWeights[groupOf[staticSynapses.partners()[synapse]]][source] += staticSynapses.weights().get(synapse);
      }
    }
    double[][][][] currents = new double[activity.size()][][][];
    for (int task = 0; task < currents.length; task++) {
      MeanActivity mean = activity.get(task);
      currents[task] = new double[groups.size()][groups.size()][mean.rates().length];
      for (int onto = 0; onto < groups.size(); onto++) {
        for (int row = 0; row < mean.rates().length; row++) {
          for (int source = 0; source < groupOf.length; source++) {
            double sum =
                staticWeights[onto][source] * mean.rates()[row][source] + plasticWeights[onto][source] * mean.traces()[row][source];
            currents[task][onto][groupOf[source]][row] += sum / sizes[onto];
          }
        }
      }
    }
    return new GroupCurrents(rowMs, groups, currents);
  }

  /** The groups that have neurons with synapses. */
  public int[] receiving() {
    double[][][] first = currents[0];
    return Indices.where(first.length, onto -> !Double.isNaN(first[onto][onto][0]));
  }
}
