package io.entrain.engine.simulation;

import io.entrain.config.Precision;
import io.entrain.engine.learning.LearnedRows;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.parallel.Parallel;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.List;

/**
 * The rows of several ranges of neurons, found by the number of a neuron in the network.
 *
 * @param ranges neurons of each part, ascending
 * @param parts rows of each range, found by the index of a neuron in it
 */
record JoinedRows(List<NeuronRange> ranges, List<LearnedRows> parts) implements LearnedRows {
  /** Index of the range that contains a neuron. */
  private int part(int neuron) {
    int low = 0;
    int high = ranges.size() - 1;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (neuron < ranges.get(middle).to()) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    if (!ranges.get(low).contains(neuron)) {
      throw new IllegalArgumentException("neuron " + (neuron + 1) + ": not simulated by this process");
    }
    return low;
  }

  @Override
  public Precision precision() {
    return parts.getFirst().precision();
  }

  @Override
  public int length(int neuron) {
    int part = part(neuron);
    return parts.get(part).length(neuron - ranges.get(part).from());
  }

  @Override
  public int firstEqual(int neuron) {
    int part = part(neuron);
    int first = ranges.get(part).from();
    return first + parts.get(part).firstEqual(neuron - first);
  }

  @Override
  public void copy(int neuron, RealArray target, int at) {
    int part = part(neuron);
    if (length(neuron) > 0) {
      parts.get(part).copy(neuron - ranges.get(part).from(), target, at);
    }
  }

  @Override
  public void copyAll(int[] neurons, RealArray target) {
    if (neurons.length == 0 || part(neurons[0]) != part(neurons[neurons.length - 1])) {
      LearnedRows.super.copyAll(neurons, target);
      return;
    }
    int part = part(neurons[0]);
    int first = ranges.get(part).from();
    parts.get(part).copyAll(Arrays.stream(neurons).filter(neuron -> length(neuron) > 0).map(neuron -> neuron - first).toArray(), target);
  }

  @Override
  public boolean allowsConcurrentCopies() {
    return parts.stream().allMatch(LearnedRows::allowsConcurrentCopies);
  }

  @Override
  public void set(int neuron, RealArray source, int at, int length) {
    int part = part(neuron);
    if (length > 0 || length(neuron) > 0) {
      parts.get(part).set(neuron - ranges.get(part).from(), source, at, length);
    }
  }

  @Override
  public long bytes() {
    return parts.stream().mapToLong(LearnedRows::bytes).sum();
  }

  @Override
  public LearnedRows allocateCopy() {
    return new JoinedRows(ranges, parts.stream().map(LearnedRows::allocateCopy).toList());
  }

  @Override
  public void copyTo(LearnedRows blank) {
    List<LearnedRows> copies = ((JoinedRows) blank).parts;
    Parallel.forEach(parts.size(), part -> parts.get(part).copyTo(copies.get(part)));
  }
}
