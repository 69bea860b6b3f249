package io.entrain.cluster.memory;

import io.entrain.cluster.protocol.Capacity;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.files.DataFileException;
import io.entrain.network.NeuronRange;
import io.entrain.training.SpeedEstimate;
import io.entrain.training.experiment.ExperimentDirectory;
import io.entrain.training.experiment.ExperimentFiles;
import io.entrain.training.experiment.NeuronWork;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The memory and the time that a network needs on the nodes.
 *
 * @param neuronBytes heap that a neuron needs on processors
 * @param threadBytes heap that each thread needs for any number of them
 * @param gpusPossible whether GPUs can simulate the network
 * @param gpuBytes memory that a GPU needs for a number of neurons; a part of it depends on the whole network
 * @param speed how long a trial takes
 * @param work the time that the first n neurons take on processors, in any unit
 * @param nodeBytes heap that each node needs for any number of them
 */
public record Footprint(
    int neurons, long neuronBytes, long threadBytes, boolean gpusPossible, IntToLongFunction gpuBytes, SpeedEstimate speed,
    IntToLongFunction work, long nodeBytes) {
  /** A network whose parameters cannot be read. It is assumed to fit on every node, and to gain nothing from GPUs. */
  public static final Footprint UNKNOWN = new Footprint(1, 0, 0, true, _ -> 0, new SpeedEstimate(1, Integer.MAX_VALUE, 1, 1));

  /** The fraction of the memory of a GPU that is left beside the driver and the kernels. */
  private static final double USABLE_GPU_MEMORY = 0.9;

  /** The fraction of {@code -Xmx} that is left beside a survivor space of the garbage collector. */
  private static final double USABLE_HEAP = 0.96;

  /** With fewer neurons on a node, the exchange of spikes usually takes longer than the node saves. */
  private static final int MIN_NEURONS_PER_NODE = 2000;

  /** A network whose neurons all take the same time. */
  public Footprint(int neurons, long neuronBytes, long threadBytes, boolean gpusPossible, IntToLongFunction gpuBytes, SpeedEstimate speed) {
    this(neurons, neuronBytes, threadBytes, gpusPossible, gpuBytes, speed, count -> count, 0);
  }

  /** Estimates the memory for the training of the network in a data directory, which need not be initialised. Reads files. */
  public static Footprint of(LoadedConfig loaded, Path directory) {
    return of(loaded, directory, true);
  }

  /** The same for a run that first initialises the directory with this number of tasks, unless that was done. */
  public static Footprint withInitialisation(LoadedConfig loaded, Path directory, int initTasks) {
    return of(loaded, directory, true, initTasks);
  }

  /** As the other method. {@code learns}: false for trials without learning. */
  public static Footprint of(LoadedConfig loaded, Path directory, boolean learns) {
    return of(loaded, directory, learns, 1);
  }

  private static Footprint of(LoadedConfig loaded, Path directory, boolean learns, int initTasks) {
    ExperimentConfig config = loaded.experiment();
    NetworkSize trained = NeuronMemory.size(config);
    int tasks = Math.max(1, initTasks);
    IntToLongFunction work = count -> count;
    try {
      ExperimentFiles files = ExperimentDirectory.local(directory, loaded).files();
      trained = files.storedSize().orElse(trained);
      tasks = files.complete() ? files.tasks() : Math.max(tasks, files.tasks());
      work = NeuronWork.cumulative(files);
    } catch (DataFileException _) {
      // The shards report what is wrong with the files.
    }
    NetworkSize size = learns ? trained : trained.withoutLearning();
    Optional<Backend> gpus = Backend.named(Backend.GPU);
    boolean possible = gpus.flatMap(backend -> backend.unsupported(config)).isEmpty();
    NeuronMemory memory = NeuronMemory.of(size, tasks);
    return new Footprint(
        size.neurons(), memory.bytes(), memory.threadBytes(), possible,
        count -> gpus.map(backend -> backend.minDeviceBytes(size.part(count))).orElse(0L),
        SpeedEstimate.of(size, Backend.named(System.getProperty(Backend.PROPERTY, Backend.GPU)).orElseGet(Backend::processors)), work,
        memory.nodeBytes());
  }

  /** The estimated seconds of a trial on one node, with the faster hardware that it may use. */
  public double seconds(Capacity node) {
    double onGpus = node.useGpus(gpusPossible) ? speed.onGpus((double) node.speed(true), false) : Double.POSITIVE_INFINITY;
    return node.gpusRequired() ? onGpus : Math.min(onGpus, speed.onProcessors(node.threads()));
  }

  /** An estimate of the largest number of nodes that make the network faster. */
  public int usefulNodes() {
    return Math.max(1, neurons / MIN_NEURONS_PER_NODE);
  }

  /** The heap that the whole network needs on one thread. */
  public long bytes() {
    return nodeBytes + threadBytes + neurons * neuronBytes;
  }

  /**
   * Why the network would exhaust the memory of these nodes; empty if it would not.
   *
   * @param count the number of them that it may use; 0: all
   */
  public Optional<String> shortage(List<NodeFacts> nodes, int count) {
    if (neuronBytes == 0) {
      return Optional.empty();
    }
    NeuronMemory memory = new NeuronMemory(neuronBytes, threadBytes, nodeBytes);
    int used = count == 0 ? nodes.size() : count;
    long room = nodes.stream().map(node -> Math.min(neurons, Math.max(fittingOnGpus(node), memory.limit(node))))
        .sorted(Comparator.reverseOrder()).limit(used).mapToLong(Long::longValue).sum();
    if (nodes.size() < Math.max(1, used) || room >= neurons) {
      return Optional.empty();
    }
    long heap = nodes.stream().mapToLong(node -> Objects.requireNonNull(node.membership()).process().heapBytes()).max().orElseThrow();
    String where = used == 1 ? " on one node" : " on the largest of " + used + " nodes";
    String shared = threadBytes >= 1 << 20 ? ", " + (threadBytes >> 20) + " MiB of them for each thread" : "";
    String advice = advice(memory, nodes, used) + (count == 0 ? ", or add nodes" : ", or submit the run with more --nodes");
    return Optional.of(Failure.outOfMemory(heap, where + ", but the network needs about " + (bytes() >> 20) + " MiB" + shared, advice));
  }

  /** Names the heap with which the network fits on this number of nodes, if their machines have the memory for it. */
  private String advice(NeuronMemory memory, List<NodeFacts> nodes, int used) {
    ToLongFunction<NodeFacts> maxHeap = node -> Objects.requireNonNull(node.membership()).memory().maxHeapBytes();
    List<NodeFacts> largest = nodes.stream().sorted(Comparator.comparingLong(maxHeap).reversed()).limit(used).toList();
    NodeFacts mostThreads = Collections.max(largest, Comparator.comparingInt(node -> node.capacity().threads()));
    long share = Math.ceilDiv(neurons, used * NeuronRange.LANES) * (long) NeuronRange.LANES;
    long least = memory.minHeapFor(mostThreads, share);
    long advised = Math.min(memory.heapFor(mostThreads, share), maxHeap.applyAsLong(largest.getLast()));
    String need = "with the node's own data, that takes a heap of at least %d MiB; ".formatted(least >> 20);
    if (advised * USABLE_HEAP < least) {
      return need + "use machines with more memory";
    }
    String names = largest.stream().map(NodeFacts::name).collect(Collectors.joining(", "));
    return need + "start %s with ENTRAIN_JAVA_OPTS=-Xmx%dm".formatted(names, advised >> 20);
  }

  /** Number of neurons of this network that fit on a node, on its GPUs or its processors. */
  public int fitting(NodeFacts node) {
    if (neuronBytes == 0) {
      return neurons;
    }
    return (int) Math.min(neurons, Math.max(fittingOnGpus(node), fittingOnProcessors(node)) / NeuronRange.LANES * NeuronRange.LANES);
  }

  /** Number of such neurons that the GPUs of a node can simulate. If their memory is not known, it is assumed to have room for all. */
  public long fittingOnGpus(NodeFacts node) {
    Capacity capacity = node.capacity();
    if (!capacity.useGpus(gpusPossible)) {
      return 0;
    }
    double usable = USABLE_GPU_MEMORY * capacity.gpuBytes();
    if (usable == 0 || gpuBytes.applyAsLong(Math.ceilDiv(neurons, capacity.usedGpus())) <= usable) {
      return Long.MAX_VALUE;
    }
    int batches = 0; // on each GPU, found by binary search
    for (int step = Integer.highestOneBit(neurons / NeuronRange.LANES); step > 0; step /= 2) {
      if (gpuBytes.applyAsLong((batches + step) * NeuronRange.LANES) <= usable) {
        batches += step;
      }
    }
    return (long) capacity.usedGpus() * batches * NeuronRange.LANES;
  }

  /** Number of such neurons that the processors of a node may simulate.  */
  public long fittingOnProcessors(NodeFacts node) {
    return node.capacity().gpusRequired() ? 0 : new NeuronMemory(neuronBytes, threadBytes, nodeBytes).fitting(node);
  }
}
