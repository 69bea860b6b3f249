package io.entrain.cluster.memory;

import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.config.CovarianceConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.NumericsConfig;
import io.entrain.config.PluginConfig;
import io.entrain.config.TimeConfig;
import io.entrain.config.catalog.ArgumentCatalog;
import io.entrain.engine.simulation.NetworkMemory;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.network.NeuronRange;
import io.entrain.training.DataSizes;
import io.entrain.training.experiment.ExperimentGenerator;
import java.util.stream.Stream;

/**
 * How many neurons of a network fit into the heap of a node.
 *
 * @param bytes memory that a neuron needs
 * @param threadBytes memory that each thread needs for any number of them: at most one covariance P, however many neurons share it
 * @param nodeBytes memory that each node needs for any number of them; it grows with the tasks and the length of a trial
 */
public record NeuronMemory(long bytes, long threadBytes, long nodeBytes) {
  /** Heap that a node needs without neurons. */
  public static final long BASE = 96L << 20;
  /** Ratio of the heap to the data in it with which the JVM still works well. */
  private static final double ROOM = 1.3;
  /** The same two for a node that barely works. It is never given more. */
  private static final long MIN_BASE = 48L << 20;
  private static final double MIN_ROOM = 1.1;
  /** What a row of a table takes beside its numbers, in objects that are aligned to cache lines. */
  private static final int ROW_BYTES = 128;
  /** A table is drawn in blocks of this number of neurons, in double precision. */
  private static final int DRAWN_NEURONS = 64;
  /**
   * For each step of the synaptic delay, a partition has three arrays of charges and two lists of spikes. Twice as many are counted,
   * because a node has run out of memory when these arrays filled two thirds of its heap.
   */
  private static final int DELAYED_ARRAYS = 10;
  /** The initial pass collects a number for each step, and copies them. */
  private static final int STEP_BYTES = 4 * Double.BYTES;

  /** Estimates the memory of a network with this number of tasks. */
  public static NeuronMemory of(NetworkSize size, int tasks) {
    NetworkMemory memory =
        DataSizes.of(size.learns() ? size : new NetworkSize(size.config(), size.plasticInputs(), 0, false), tasks).memory();
    long covariances = size.learns() ? memory.covariances() : 0;
    long others = covariances - covariances / Math.max(1, size.inputLists());
    ExperimentConfig config = size.config();
    long delayed = (long) config.time().delaySteps() * DELAYED_ARRAYS * config.numerics().state().bytes();
    return new NeuronMemory(
        (memory.total() - memory.covariances() + others) / size.neurons() + delayed, size.learns() ? firstCovariance(size) : 0,
        nodeBytes(config, tasks));
  }

  /** The rows of all tables, the rates of the feed-forward neurons, the buffer in which a table is drawn, and the initial pass. */
  private static long nodeBytes(ExperimentConfig config, int tasks) {
    TimeConfig time = config.time();
    double real = config.numerics().state().bytes();
    int neurons = config.population().neurons();
    int feedForward = config.population().feedForward();
    int stimulusRows = real * neurons * tasks * time.stimulusRows() > ExperimentGenerator.LARGEST_STIMULUS ? 0 : time.stimulusRows();
    int rateRows = feedForward == 0 ? 0 : time.feedForwardRows();
    PluginConfig rates = config.generators().feedForwardRates();
    double rateTables = rates.args().get("tasks") instanceof Double differing && differing > 1 ? tasks : 1;
    double rows = (double) tasks * (stimulusRows + time.targetRows()) + rateTables * rateRows + (double) time.delaySteps() * DELAYED_ARRAYS;
    double drawn = Math.max(
        (double) Math.min(neurons, DRAWN_NEURONS) * Math.max(stimulusRows, time.targetRows()),
        (double) Math.min(feedForward, DRAWN_NEURONS) * rateRows);
    double numbers = real * feedForward * rateTables * rateRows + drawn * Double.BYTES + (double) time.steps() * STEP_BYTES;
    return (long) Math.min(DataSizes.MAX_SIZE, rows * ROW_BYTES + numbers);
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
    return BASE + (long) (ROOM * (fixedBytes(node) + neurons * bytes));
  }

  /** The heap with which it barely works. */
  long minHeapFor(NodeFacts node, long neurons) {
    return MIN_BASE + (long) (MIN_ROOM * (fixedBytes(node) + neurons * bytes));
  }

  private long fixedBytes(NodeFacts node) {
    return nodeBytes + threadBytes * node.capacity().threads();
  }

  private long fitting(NodeFacts node, long base, double room) {
    return node.membership() == null
        ? Long.MAX_VALUE
        : (long) (Math.max(0, (node.membership().process().heapBytes() - base) / room - fixedBytes(node)) / Math.max(1, bytes));
  }
}
