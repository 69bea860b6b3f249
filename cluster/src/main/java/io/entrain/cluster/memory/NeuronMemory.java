package io.entrain.cluster.memory;

import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.config.CovarianceConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.NumericsConfig;
import io.entrain.config.PluginConfig;
import io.entrain.config.catalog.ArgumentCatalog;
import io.entrain.network.NeuronRange;
import io.entrain.simulation.NetworkMemory;
import io.entrain.simulation.NetworkSize;
import io.entrain.training.DataSizes;
import java.util.stream.Stream;

/**
 * How many neurons of a network fit into the heap of a node.
 *
 * @param bytes memory that a neuron needs
 * @param threadBytes memory that each thread needs for any number of them: at most one covariance P, however many neurons share it
 */
public record NeuronMemory(long bytes, long threadBytes) {
  /** Heap that a node needs without neurons. */
  public static final long BASE = 96L << 20;
  /** Ratio of the heap to the data in it with which the JVM still works well. */
  private static final double ROOM = 1.3;
  /** The same two for a node that barely works. It is never given more. */
  private static final long MIN_BASE = 48L << 20;
  private static final double MIN_ROOM = 1.1;

  /** Estimates the memory of a network with this number of tasks. */
  public static NeuronMemory of(NetworkSize size, int tasks) {
    NetworkMemory memory =
        DataSizes.of(size.learns() ? size : new NetworkSize(size.config(), size.plasticInputs(), 0, false), tasks).memory();
    long covariances = size.learns() ? memory.covariances() : 0;
    long others = covariances - covariances / Math.max(1, size.inputLists());
    return new NeuronMemory((memory.total() - memory.covariances() + others) / size.neurons(), size.learns() ? firstCovariance(size) : 0);
  }

  /**
   * A single P is stored as a square, or in all lanes of a batch if it has another format than the state. It is built from two triangles.
   */
  private static long firstCovariance(NetworkSize size) {
    NumericsConfig numerics = size.config().numerics();
    if (!(numerics.covariance() instanceof CovarianceConfig.Stored stored)) {
      return 0;
    }
    long triangle = (long) size.plasticInputs() * (size.plasticInputs() + 1) / 2;
    int state = numerics.state().bytes();
    int format = stored.format().bytes();
    return triangle * ((format == state ? 2 : NeuronRange.LANES) * format + Double.BYTES + state);
  }

  /** Estimates the size of a network from its parameters. Plastic inputs are known only if the wiring has the usual arguments. */
  public static NetworkSize size(ExperimentConfig config) {
    PluginConfig wiring = config.generators().plasticWiring();
    int inputs = Stream.of("Lexc", "Linh").filter(wiring.args()::containsKey).mapToInt(wiring::integer).sum();
    int neurons = config.population().neurons();
    int group = wiring.plugin().equals(ArgumentCatalog.SHARED_WIRING) ? Math.max(1, wiring.integer("group")) : 1;
    return new NetworkSize(config, inputs + config.population().feedForward(), inputs == 0 ? 1 : Math.ceilDiv(neurons, group), true);
  }

  /** Number of neurons that fit well into the heap of a node; those of a process without a cluster are not limited. */
  public long fitting(NodeFacts node) {
    return fitting(node, BASE, ROOM);
  }

  /** Number of neurons above which the heap of a node would probably be exhausted. */
  public long limit(NodeFacts node) {
    return fitting(node, MIN_BASE, MIN_ROOM);
  }

  /** The heap with which a node works well with this number of neurons. */
  long heapFor(NodeFacts node, long neurons) {
    return BASE + (long) (ROOM * (threadBytes * node.capacity().threads() + neurons * bytes));
  }

  /** The heap with which it barely works. */
  long minHeapFor(NodeFacts node, long neurons) {
    return MIN_BASE + (long) (MIN_ROOM * (threadBytes * node.capacity().threads() + neurons * bytes));
  }

  private long fitting(NodeFacts node, long base, double room) {
    return node.membership() == null
        ? Long.MAX_VALUE
        : (long) (Math.max(0, (node.membership().process().heapBytes() - base) / room - threadBytes * node.capacity().threads())
            / Math.max(1, bytes));
  }
}
