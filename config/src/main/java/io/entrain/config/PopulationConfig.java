package io.entrain.config;

import java.util.BitSet;

/**
 * The populations of the network. Feed-forward neurons send spikes to the network and receive none; where they have numbers, these follow
 * those of the others.
 *
 * @param neurons number of neurons, without feed-forward neurons
 * @param excitatory number of excitatory neurons; the others are inhibitory
 * @param excitatoryNeurons the excitatory neurons; by default, these are the first ones
 */
public record PopulationConfig(int neurons, int excitatory, int feedForward, BitSet excitatoryNeurons) {
  /** The largest size of a population. Merely reading the parameters takes a few bits for each neuron, also on a node of a cluster. */
  public static final int MAX_NEURONS = 50_000_000;

  public PopulationConfig {
    excitatoryNeurons = (BitSet) excitatoryNeurons.clone();
  }

  /** A network whose first neurons are excitatory. */
  public PopulationConfig(int neurons, int excitatory, int feedForward) {
    this(neurons, excitatory, feedForward, first(excitatory));
  }

  /** A network without feed-forward neurons. */
  public PopulationConfig(int neurons, int excitatory) {
    this(neurons, excitatory, 0);
  }

  private static BitSet first(int count) {
    BitSet first = new BitSet();
    first.set(0, Math.max(0, count));
    return first;
  }

  @Override
  public BitSet excitatoryNeurons() {
    return (BitSet) excitatoryNeurons.clone();
  }

  public boolean isExcitatory(int neuron) {
    return excitatoryNeurons.get(neuron);
  }

  /** Whether the excitatory neurons are the first ones. */
  public boolean isOrdered() {
    return excitatoryNeurons.equals(first(excitatory));
  }

  /** The same sizes with these excitatory neurons, of which there must be as many. */
  public PopulationConfig with(BitSet chosen) {
    return new PopulationConfig(neurons, excitatory, feedForward, chosen);
  }

  /** The same neurons without feed-forward ones. */
  public PopulationConfig withoutFeedForward() {
    return new PopulationConfig(neurons, excitatory, 0, excitatoryNeurons);
  }

  public int inhibitory() {
    return neurons - excitatory;
  }
}
