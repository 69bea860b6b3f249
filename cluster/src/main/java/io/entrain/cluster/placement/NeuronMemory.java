package io.entrain.cluster.placement;

import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.PluginConfig;
import io.entrain.simulation.NetworkSize;
import io.entrain.training.DataSizes;
import java.util.stream.Stream;

/**
 * How many neurons of a network fit into the heap of a node.
 *
 * @param bytes memory that a neuron needs
 */
record NeuronMemory(long bytes) {
  /** Heap that a node needs without neurons. */
  static final long BASE = 96L << 20;

  /** Ratio of the heap to the data in it with which the JVM still works well. */
  private static final double ROOM = 1.3;

  /** Estimates the memory from the parameters. */
  static NeuronMemory of(ExperimentConfig config) {
    return new NeuronMemory(DataSizes.of(size(config), 1).memory().total() / config.population().neurons());
  }

  /** Estimates the size of a network from its parameters. Plastic inputs are known only if the wiring has the usual arguments. */
  static NetworkSize size(ExperimentConfig config) {
    PluginConfig wiring = config.generators().plasticWiring();
    int inputs = Stream.of("Lexc", "Linh").filter(wiring.args()::containsKey).mapToInt(wiring::integer).sum();
    return new NetworkSize(config, inputs, config.population().neurons(), true);
  }

  /** Number of neurons that fit into the heap of a node; those of a process without a cluster are not limited. */
  long fitting(NodeFacts node) {
    return node.membership() == null
        ? Long.MAX_VALUE
        : (long) (Math.max(0, node.membership().process().heapBytes() - BASE) / (ROOM * Math.max(1, bytes)));
  }
}
