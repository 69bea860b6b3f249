package io.entrain.synapse;

/**
 * The neurons of one range that fired in one step, ascending. One thread fills the list; it then stays unchanged for two synaptic delays,
 * while all threads read it.
 */
public final class SpikeList {
  private final int[] neurons;
  private int size;

  /**
   * Creates an empty list for at most {@code capacity} neurons. A range needs its size as capacity, since all of its neurons may fire at
   * once.
   */
  public SpikeList(int capacity) {
    neurons = new int[capacity];
  }

  /** Does not write to an empty list, so that other threads keep it in their caches. */
  public void clear() {
    if (size != 0) {
      size = 0;
    }
  }

  public void add(int neuron) {
    neurons[size++] = neuron;
  }

  public int size() {
    return size;
  }

  public int neuron(int index) {
    return neurons[index];
  }
}
