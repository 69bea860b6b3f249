package io.entrain.fit.coupling;

import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.parallel.Parallel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sparsity patterns of covariance matrices: for each neuron, the neurons with which its covariance is needed, in ascending order. */
final class NeuronPairs {
  private NeuronPairs() {}

  /** Each neuron with itself. */
  static int[][] diagonal(int neurons) {
    return IntStream.range(0, neurons).mapToObj(neuron -> new int[] {neuron}).toArray(int[][]::new);
  }

  /** Some neurons, each with all neurons. */
  static int[][] rows(int[] chosen, int neurons) {
    int[] all = IntStream.range(0, neurons).toArray();
    int[][] pairs = new int[neurons][0];
    Arrays.stream(chosen).forEach(neuron -> pairs[neuron] = all);
    return pairs;
  }

  /** The pairs whose neurons are in the same set. The pattern is symmetric. */
  static int[][] within(int[][] sets, int neurons) {
    if (Arrays.stream(sets).anyMatch(set -> set.length == neurons)) {
      return SparseMatrix.densePattern(neurons);
    }
    List<List<int[]>> ofNeuron = Stream.<List<int[]>>generate(ArrayList::new).limit(neurons).toList();
    for (int[] set : sets) {
      Arrays.stream(set).forEach(neuron -> ofNeuron.get(neuron).add(set));
    }
    return Parallel.map(ofNeuron, NeuronPairs::union).toArray(int[][]::new);
  }

  /** The neurons that are in any of the sets, in ascending order. */
  static int[] union(List<int[]> sets) {
    BitSet union = new BitSet();
    for (int[] set : sets) {
      for (int neuron : set) {
        union.set(neuron);
      }
    }
    return union.stream().toArray();
  }
}
