package io.entrain.fit.network;

import io.entrain.engine.learning.LaneLayout;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.fit.coupling.CouplingEstimator;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the plastic inputs of a large network with sparse couplings. Each group of consecutive neurons shares the inputs that any of them
 * is coupled to, and with them one covariance P. Time and memory then grow with the number of neurons, not with its square.
 *
 * <p>Kernels update 16 P side by side, each padded to the largest of them, and one thread computes such a batch. A few groups with many
 * inputs would therefore set the time for any number of threads, so these are divided.
 */
final class InputGroups {
  /** Kernels compute the weights of so many neurons side by side. */
  private static final int GROUP_SIZE = 16;

  /** An update reads the weights twice, and the spikes of all trials of a fit read them about as often again. */
  private static final int WEIGHT_PASSES = 4;

  private final SparseMatrix weights;
  private final int feedForward;
  private final BitSet stimulated;

  /** Consecutive neurons and their inputs. */
  private record Group(int first, int size, BitSet inputs) {
    int inDegree() {
      return inputs.cardinality();
    }
  }

  private InputGroups(SparseMatrix weights, int feedForward, BitSet stimulated) {
    this.weights = weights;
    this.feedForward = feedForward;
    this.stimulated = stimulated;
  }

  /**
   * The inputs of each neuron: those of its group, or all neurons if the network is small or if that costs less.
   *
   * @param weights with a row for each postsynaptic neuron
   * @param feedForward the number of further inputs that every neuron has
   * @param stimulated the neurons that are inputs of all others, because a stimulation shows their effect
   */
  static List<BitSet> of(SparseMatrix weights, int feedForward, BitSet stimulated) {
    return weights.size() > CouplingEstimator.MAX_UNSCREENED
        ? new InputGroups(weights, feedForward, stimulated).choose()
        : all(weights.size());
  }

  private List<BitSet> choose() {
    int neurons = weights.size();
    List<Group> whole = IntStream.iterate(0, first -> first < neurons, first -> first + GROUP_SIZE)
        .mapToObj(first -> group(first, Math.min(GROUP_SIZE, neurons - first))).toList();
    double median = Quantiles.of(whole.stream().mapToDouble(Group::inDegree).toArray()).median();
    int largestOfNeuron = IntStream.range(0, neurons).map(neuron -> group(neuron, 1).inDegree()).max().orElseThrow();
    List<Group> divided = whole.stream().flatMap(group -> divide(group, Math.max(median, largestOfNeuron))).toList();
    List<Group> best = cost(divided) < cost(whole) ? divided : whole;
    double inputs = neurons + feedForward;
    return cost(best) < inputs * (inputs + WEIGHT_PASSES * neurons)
        ? best.stream().flatMap(group -> Collections.nCopies(group.size, group.inputs).stream()).toList()
        : all(neurons);
  }

  private Group group(int first, int size) {
    BitSet inputs = (BitSet) stimulated.clone();
    for (int neuron = first; neuron < first + size; neuron++) {
      int[] sources = weights.columns()[neuron];
      double[] row = weights.values()[neuron];
      IntStream.range(0, row.length).filter(i -> row[i] != 0).forEach(i -> inputs.set(sources[i]));
    }
    return new Group(first, size, inputs);
  }

  /** Halves a group until no part has more inputs than a limit, which no single neuron may exceed. */
  private Stream<Group> divide(Group group, double maxInputs) {
    int half = group.size / 2;
    return group.inDegree() <= maxInputs
        ? Stream.of(group)
        : Stream.of(group(group.first, half), group(group.first + half, group.size - half)).flatMap(part -> divide(part, maxInputs));
  }

  /** Every neuron has all neurons as inputs. */
  static List<BitSet> all(int neurons) {
    BitSet all = new BitSet();
    all.set(0, neurons);
    return Collections.nCopies(neurons, all);
  }

  /** The numbers that are read for each update, with their padding: half of each P, and the weights. */
  private double cost(List<Group> groups) {
    return groups.stream().sorted(Comparator.comparingInt(Group::inDegree)).gather(Gatherers.windowFixed(LaneLayout.LANES))
        .mapToDouble(batch -> {
          double inputs = batch.getLast().inDegree() + feedForward;
          return LaneLayout.LANES * inputs * (inputs / 2 + WEIGHT_PASSES * batch.stream().mapToInt(Group::size).max().orElseThrow());
        }).sum();
  }
}
