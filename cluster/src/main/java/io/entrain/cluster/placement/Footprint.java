package io.entrain.cluster.placement;

import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.config.ExperimentConfig;
import io.entrain.network.NeuronRange;

/**
 * The memory that a network needs on the nodes.
 *
 * @param neuronBytes memory that a neuron needs
 * @param gpusPossible whether GPUs can simulate the network
 */
public record Footprint(int neurons, long neuronBytes, boolean gpusPossible) {
  /** A network whose parameters cannot be read. It is assumed to fit on every node. */
  public static final Footprint UNKNOWN = new Footprint(1, 0, true);

  /** A fit that has not chosen its parameters yet. It needs at least 128 MiB. */
  public static final Footprint NEW_FIT = new Footprint(NeuronRange.LANES, (128L << 20) / NeuronRange.LANES, false);

  /** A time step of such a network, the default one, takes less time than an exchange of spikes between processes. */
  private static final int MAX_SMALL_NEURONS = 4096;
  private static final long MAX_SMALL_BYTES = 64L << 20;

  /** Estimates the memory from the parameters. */
  public static Footprint of(ExperimentConfig config) {
    return new Footprint(config.population().neurons(), NeuronMemory.of(config).bytes(), ShardPlacement.gpusPossible(config));
  }

  /** Whether the network is so small that further nodes are unlikely to make it faster. */
  public boolean isSmall() {
    return neurons <= MAX_SMALL_NEURONS && neurons * neuronBytes <= MAX_SMALL_BYTES;
  }

  /** Number of neurons of this network that fit on a node. The memory of GPUs is not known, so they have room for all. */
  int fitting(NodeFacts node) {
    if (neuronBytes == 0 || node.capacity().useGpus(gpusPossible)) {
      return neurons;
    }
    return (int) Math.min(neurons, new NeuronMemory(neuronBytes).fitting(node) / NeuronRange.LANES * NeuronRange.LANES);
  }
}
