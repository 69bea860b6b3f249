package io.entrain.cluster.placement;

import io.entrain.cluster.protocol.Capacity;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.config.ExperimentConfig;
import io.entrain.experiment.ExperimentFiles;
import io.entrain.network.NeuronRange;
import io.entrain.simulation.Backend;
import io.entrain.simulation.NetworkSize;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.IntToLongFunction;

/**
 * The memory that a network needs on the nodes.
 *
 * @param neuronBytes heap that a neuron needs on processors
 * @param gpusPossible whether GPUs can simulate the network
 * @param gpuBytes memory that a GPU needs for a number of neurons; a part of it depends on the whole network
 */
public record Footprint(int neurons, long neuronBytes, boolean gpusPossible, IntToLongFunction gpuBytes) {
  /** A network whose parameters cannot be read. It is assumed to fit on every node. */
  public static final Footprint UNKNOWN = new Footprint(1, 0, true, _ -> 0);

  /** A fit that has not chosen its parameters yet. It needs at least 128 MiB. */
  public static final Footprint NEW_FIT = new Footprint(NeuronRange.LANES, (128L << 20) / NeuronRange.LANES, false, _ -> 0);

  /** The fraction of the memory of a GPU that is left beside the driver and the kernels. */
  private static final double USABLE_GPU_MEMORY = 0.9;

  /** Estimates the memory of the network in a data directory, which need not be initialised. Reads a file. */
  public static Footprint of(ExperimentConfig config, Path directory) {
    boolean stimulated = !ExperimentFiles.stimulations(directory).isEmpty();
    Optional<Backend> gpus = Backend.named(Backend.GPU);
    NetworkSize size = NeuronMemory.size(config);
    boolean possible = gpus.flatMap(backend -> backend.unsupported(config, stimulated)).isEmpty();
    return new Footprint(
        size.neurons(), NeuronMemory.of(config).bytes(), possible,
        count -> gpus.map(backend -> backend.minDeviceBytes(size.part(count))).orElse(0L));
  }

  /** Number of neurons of this network that fit on a node, on its GPUs or its processors. */
  int fitting(NodeFacts node) {
    if (neuronBytes == 0) {
      return neurons;
    }
    return (int) Math.min(neurons, Math.max(fittingOnGpus(node), fittingOnProcessors(node)) / NeuronRange.LANES * NeuronRange.LANES);
  }

  /** Number of such neurons that the GPUs of a node can simulate. If their memory is not known, it is assumed to have room for all. */
  long fittingOnGpus(NodeFacts node) {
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

  /** Number of such neurons that the processors of a node may simulate. A new fit begins on processors on any node. */
  long fittingOnProcessors(NodeFacts node) {
    return node.capacity().gpusRequired() && !equals(NEW_FIT) ? 0 : new NeuronMemory(neuronBytes).fitting(node);
  }
}
