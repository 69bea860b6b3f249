package io.entrain.engine.simulation;

import java.util.Arrays;
import java.util.List;

/**
 * Spikes of one trial, in order of step and then of neuron. The arrays are not copied.
 *
 * @param steps the step of each spike, from 1
 * @param neurons the neuron of each spike, from 0
 */
public record SimulatedSpikes(int[] steps, int[] neurons) {
  public static final SimulatedSpikes NONE = new SimulatedSpikes(new int[0], new int[0]);

  public int size() {
    return steps.length;
  }

  long bytes() {
    return 2L * Integer.BYTES * size();
  }

  /** The index of the first spike after a step; {@link #size} if there is none. */
  public int firstAfter(int step) {
    int low = 0;
    int high = steps.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (steps[middle] <= step) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The number of spikes of each neuron of a network of this size. */
  public int[] counts(int networkSize) {
    int[] counts = new int[networkSize];
    for (int neuron : neurons) {
      counts[neuron]++;
    }
    return counts;
  }

  /** The steps of the spikes of each of some distinct neurons of a network of this size. */
  public int[][] stepsOf(int[] chosen, int networkSize) {
    int[] remaining = counts(networkSize);
    int[][] ofNeuron = new int[networkSize][];
    for (int neuron : chosen) {
      ofNeuron[neuron] = new int[remaining[neuron]];
    }
    for (int spike = size() - 1; spike >= 0; spike--) {
      if (ofNeuron[neurons[spike]] != null) {
        ofNeuron[neurons[spike]][--remaining[neurons[spike]]] = steps[spike];
      }
    }
    return Arrays.stream(chosen).mapToObj(neuron -> ofNeuron[neuron]).toArray(int[][]::new);
  }

  /** The spikes of the neurons for which the array says so. */
  public SimulatedSpikes ofNeurons(boolean[] kept) {
    int[] keptSteps = new int[size()];
    int[] keptNeurons = new int[size()];
    int count = 0;
    for (int spike = 0; spike < size(); spike++) {
      keptSteps[count] = steps[spike];
      keptNeurons[count] = neurons[spike];
      count += kept[neurons[spike]] ? 1 : 0;
    }
    return count == size() ? this : new SimulatedSpikes(Arrays.copyOf(keptSteps, count), Arrays.copyOf(keptNeurons, count));
  }

  /** The spikes without those that a perturbation would silence. All others stay as they are. */
  public SimulatedSpikes without(NeuronPerturbation perturbation) {
    Builder kept = new Builder();
    for (int spike = 0; spike < size(); spike++) {
      if (!perturbation.silences(steps[spike], neurons[spike])) {
        kept.add(steps[spike], neurons[spike]);
      }
    }
    return kept.build();
  }

  /** Joins the spikes of ranges of neurons, which must be in ascending order. */
  public static SimulatedSpikes join(List<SimulatedSpikes> ranges) {
    if (ranges.size() == 1) {
      return ranges.getFirst();
    }
    Builder joined = new Builder();
    int[] next = new int[ranges.size()];
    long total = ranges.stream().mapToLong(SimulatedSpikes::size).sum();
    for (int step = 1; joined.size < total; step++) {
      for (int range = 0; range < next.length; range++) {
        SimulatedSpikes own = ranges.get(range);
        for (; next[range] < own.size() && own.steps[next[range]] == step; next[range]++) {
          joined.add(step, own.neurons[next[range]]);
        }
      }
    }
    return joined.build();
  }

  /** Collects spikes that are already in order. */
  public static final class Builder {
    private int[] steps = new int[1024];
    private int[] neurons = new int[steps.length];
    private int size;

    public void add(int step, int neuron) {
      if (size == steps.length) {
        grow(size);
      }
      steps[size] = step;
      neurons[size++] = neuron;
    }

    /** Adds the spikes of the first {@code count} neurons of a list, whose numbers begin at {@code offset}. */
    void add(int step, int offset, int[] fired, int count) {
      for (int i = 0; i < count; i++) {
        add(step, offset + fired[i]);
      }
    }

    void addAll(SimulatedSpikes later) {
      grow(2 * later.size());
      System.arraycopy(later.steps, 0, steps, size, later.size());
      System.arraycopy(later.neurons, 0, neurons, size, later.size());
      size += later.size();
    }

    private void grow(int more) {
      steps = Arrays.copyOf(steps, Math.addExact(steps.length, more));
      neurons = Arrays.copyOf(neurons, steps.length);
    }

    public SimulatedSpikes build() {
      return new SimulatedSpikes(Arrays.copyOf(steps, size), Arrays.copyOf(neurons, size));
    }
  }
}
