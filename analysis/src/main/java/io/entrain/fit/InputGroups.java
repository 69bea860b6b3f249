package io.entrain.fit;

import io.entrain.coupling.CouplingEstimator;
import io.entrain.linalg.SparseMatrix;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Chooses the plastic inputs of a large network with sparse couplings. Each group of consecutive neurons shares the inputs that any of them
 * is coupled to, and with them one covariance P. Time and memory then grow with the number of neurons, not with its square.
 */
final class InputGroups {
  /** Kernels compute the weights of so many neurons side by side. */
  private static final int GROUP_SIZE = 16;

  private InputGroups() {}

  /**
   * The inputs of each neuron: those of its group, or all neurons if the network is small or if that costs less.
   *
   * @param weights with a row for each postsynaptic neuron
   * @param feedForward the number of further inputs that every neuron has
   * @param stimulated the neurons that are inputs of all others, because a stimulation shows their effect
   */
  static List<BitSet> of(SparseMatrix weights, int feedForward, BitSet stimulated) {
    int neurons = weights.size();
    List<BitSet> inputs = new ArrayList<>();
    double cost = 0;
    for (int first = 0; first < neurons; first += GROUP_SIZE) {
      int size = Math.min(GROUP_SIZE, neurons - first);
      BitSet shared = (BitSet) stimulated.clone();
      for (int neuron = first; neuron < first + size; neuron++) {
        int[] sources = weights.columns()[neuron];
        double[] row = weights.values()[neuron];
        IntStream.range(0, row.length).filter(i -> row[i] != 0).forEach(i -> shared.set(sources[i]));
      }
      inputs.addAll(Collections.nCopies(size, shared));
      cost += cost(size, shared.cardinality() + feedForward);
    }
    return neurons > CouplingEstimator.MAX_UNSCREENED && cost < cost(neurons, neurons + feedForward) ? inputs : all(neurons);
  }

  /** Every neuron has all neurons as inputs. */
  static List<BitSet> all(int neurons) {
    BitSet all = new BitSet();
    all.set(0, neurons);
    return Collections.nCopies(neurons, all);
  }

  /** The numbers that an update of a group reads: half of P, and the weights twice. */
  private static double cost(int size, double inputs) {
    return inputs * inputs / 2 + 2 * size * inputs;
  }
}
