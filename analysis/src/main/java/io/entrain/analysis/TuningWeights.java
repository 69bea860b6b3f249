package io.entrain.analysis;

import io.entrain.attributes.Indices;
import io.entrain.network.SynapseTable;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * Mean plastic weights between groups of like tuning, by which networks with different wiring can be compared. The neurons are divided into
 * {@value #GROUPS} groups of equal size by the time at which their target is highest. Each mean weight is that of the synapses from the
 * excitatory or the inhibitory neurons of one group onto the neurons of another, less the mean of all excitatory or all inhibitory ones.
 *
 * @param weights ms; first those from excitatory neurons, and within them by group that sends, then by group that receives; NaN: no synapse
 * @param reliability correlation to be expected between these weights and those of another sample of neurons from the same network
 */
public record TuningWeights(double[] weights, double reliability) {
  public static final int GROUPS = 8;

  /** Measures the plastic synapses, which are in order of the postsynaptic neuron, between neurons with targets. */
  public static TuningWeights of(SynapseTable table, TargetShapes targets, IntPredicate excitatory) {
    int[] groupOf = groups(table.rows().size(), targets);
    double halves =
        Correlations.pearson(
            means(table, groupOf, excitatory, neuron -> neuron % 2 == 0), means(table, groupOf, excitatory, neuron -> neuron % 2 == 1));
    return new TuningWeights(means(table, groupOf, excitatory, _ -> true), 2 * halves / (1 + halves));
  }

  /** The correlation of these weights with those of another network. */
  public double correlation(TuningWeights other) {
    return Correlations.pearson(weights, other.weights);
  }

  private static int[] groups(int neurons, TargetShapes targets) {
    int[] ordered =
        Indices.sortedBy(Indices.where(neurons, targets::has), targets::peak);
    int[] groupOf = new int[neurons];
    Arrays.fill(groupOf, -1);
    for (int i = 0; i < ordered.length; i++) {
      groupOf[ordered[i]] = (int) ((long) i * GROUPS / ordered.length);
    }
    return groupOf;
  }

  private static double[] means(SynapseTable table, int[] groupOf, IntPredicate excitatory, IntPredicate onto) {
    int pairs = GROUPS * GROUPS;
    double[] sums = new double[2 * pairs];
    int[] counts = new int[sums.length];
    for (int neuron = 0; neuron < groupOf.length; neuron++) {
      for (int synapse = table.begin(neuron); groupOf[neuron] >= 0 && onto.test(neuron) && synapse < table.end(neuron); synapse++) {
        int source = table.partners()[synapse];
        if (source < groupOf.length && groupOf[source] >= 0) {
          int at = (excitatory.test(source) ? 0 : pairs) + groupOf[source] * GROUPS + groupOf[neuron];
          sums[at] += table.weights().get(synapse);
          counts[at]++;
        }
      }
    }
    for (int first : new int[] {0, pairs}) {
      double mean = Arrays.stream(sums, first, first + pairs).sum() / Arrays.stream(counts, first, first + pairs).sum();
      for (int at = first; at < first + pairs; at++) {
        sums[at] = sums[at] / counts[at] - mean;
      }
    }
    return sums;
  }
}
