package io.entrain.network;

/** Which plastic synapses a user permits. Neurons of one group may receive synapses from the same neurons. */
public interface PermittedSynapses {
  PermittedSynapses ALL = new PermittedSynapses() {
    @Override
    public int group(int postsynaptic) {
      return 0;
    }

    @Override
    public boolean permits(int presynaptic, int group) {
      return true;
    }
  };

  /** Group of a postsynaptic neuron, from 0. */
  int group(int postsynaptic);

  /** Whether the neurons of a group may receive a synapse from a neuron. */
  boolean permits(int presynaptic, int group);
}
