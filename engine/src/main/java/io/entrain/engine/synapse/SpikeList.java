package io.entrain.engine.synapse;

/**
 * The neurons of one range that fired in one step, ascending. One thread fills the list; it then stays unchanged for two synaptic delays,
 * while all threads read it.
 */
public final class SpikeList {
  /** The size is the first element, so that another thread finds it in the same cache line as the first neurons. */
  private final int[] elements;

  /**
   * Creates an empty list for at most {@code capacity} neurons. A range needs its size as capacity, since all of its neurons may fire at
   * once.
   */
  public SpikeList(int capacity) {
    elements = new int[capacity + 1];
  }

  /** Does not write to an empty list, so that other threads keep it in their caches. */
  public void clear() {
    if (elements[0] != 0) {
      elements[0] = 0;
    }
  }

  public void add(int neuron) {
    elements[elements[0] + 1] = neuron;
    elements[0]++;
  }

  public int size() {
    return elements[0];
  }

  public int neuron(int index) {
    return elements[index + 1];
  }
}
