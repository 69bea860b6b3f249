package io.entrain.cluster.shard;

import io.entrain.cluster.protocol.Capacity;
import io.entrain.cluster.protocol.EpochOrder;
import io.entrain.cluster.protocol.Failure;
import io.entrain.config.ConfigException;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.engine.simulation.NetworkPartLostException;
import io.entrain.engine.simulation.NetworkSize;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The hardware with which a node simulates. A node with GPUs uses those that work. It uses its processors for a network that they cannot
 * simulate, and if none works any more, unless GPUs are required. Thread-safe.
 */
public final class NodeHardware {
  private static final Logger LOG = LoggerFactory.getLogger(NodeHardware.class);

  private final Optional<Backend> gpus;
  private final boolean required;
  private final int threads;
  private final int threadsPerGpu;

  /** Is told why processors take the place of the GPUs. */
  private final Consumer<String> fallback;

  /** Why parts did not fit on the GPUs although the estimate said that they would. */
  private final Map<Part, String> shortages = new ConcurrentHashMap<>();

  /** The number of neurons of a run that this node simulates. */
  public record Part(String run, int neurons) {
    public static Part of(EpochOrder order) {
      return new Part(order.run(), order.own().range().size());
    }
  }

  private NodeHardware(Optional<Backend> gpus, boolean required, int threads, int threadsPerGpu, Consumer<String> fallback) {
    this.gpus = gpus;
    this.required = required;
    this.threads = threads;
    this.threadsPerGpu = threadsPerGpu;
    this.fallback = fallback;
  }

  /** A node that simulates with its processors, by this number of threads. */
  public static NodeHardware processors(int threads) {
    return new NodeHardware(Optional.empty(), false, threads, 1, _ -> {});
  }

  /**
   * A node that simulates on {@code backend}. If this fails, processors take its place.
   *
   * @param threads number of threads for processors
   * @param fallback is told the reason then
   */
  public static NodeHardware of(Backend backend, int threads, Consumer<String> fallback) {
    return backend.name().equals(Backend.CPU) ? processors(threads) : new NodeHardware(Optional.of(backend), false, threads, 1, fallback);
  }

  /**
   * A node that simulates with GPUs.
   *
   * @param gpus backend for the GPUs
   * @param required whether processors must not take their place
   * @param threads number of threads with which processors take their place
   * @param threadsPerGpu number of threads that are about as fast as one GPU
   */
  public static NodeHardware gpus(Backend gpus, boolean required, int threads, int threadsPerGpu) {
    return new NodeHardware(
        Optional.of(gpus), required, threads, threadsPerGpu, reason -> LOG.warn("the network is simulated by processors: {}", reason));
  }

  /** What the node offers now. */
  public Capacity capacity() {
    return new Capacity(threads, working(), threadsPerGpu, gpus.map(Backend::deviceBytes).orElse(0L), required);
  }

  /** The names of the GPUs that the node may use. */
  public List<String> gpuNames() {
    return gpus.map(Backend::deviceNames).orElse(List.of());
  }

  private int working() {
    return gpus.filter(backend -> backend.unavailable().isEmpty()).map(backend -> backend.partitions(1)).orElse(0);
  }

  /** Why the node cannot simulate any more; empty if it can. */
  public Optional<String> failure() {
    return required ? gpus.flatMap(Backend::unavailable) : Optional.empty();
  }

  /** Whether a backend that {@link #backend} has returned is that of the GPUs. */
  boolean isGpus(Backend backend) {
    return gpus.isPresent() && backend == gpus.get();
  }

  /** Number of threads for processors. */
  int threads() {
    return threads;
  }

  /**
   * Chooses the hardware for a new network part. Blocks while the GPUs are opened.
   *
   * @param network size of the whole network; computed only if there are GPUs
   * @throws NetworkPartLostException if GPUs are required and none works any more; the node ends then
   * @throws ConfigException if GPUs are required and cannot simulate this network
   */
  Backend backend(Part part, Supplier<NetworkSize> network) {
    failure().ifPresent(reason -> {
      throw new NetworkPartLostException(reason);
    });
    Optional<String> obstacle = gpus.flatMap(backend -> backend.unavailable().or(() -> obstacle(backend, part, network.get())));
    if (obstacle.isPresent() && required) {
      shortages.remove(part); // The run ends; if it is resumed, other processes may have left the GPUs.
      throw new ConfigException("this node may simulate with GPUs only: " + obstacle.get());
    }
    obstacle.ifPresent(fallback);
    return obstacle.isPresent() ? Backend.processors() : gpus.orElseGet(Backend::processors);
  }

  private Optional<String> obstacle(Backend backend, Part part, NetworkSize network) {
    int working = working();
    return backend.unsupported(network.config()).or(() -> Optional.ofNullable(shortages.get(part)))
        // A GPU that fails during the check says nothing about the network: the others take its place, or the epoch reports the failure.
        .or(() -> backend.unsupported(network.part(part.neurons()), working).filter(_ -> working() == working));
  }

  /** Notes why a part has failed. If the GPUs had too little memory for it, they do not get it again. */
  public void failed(Part part, Failure failure) {
    for (Throwable cause = failure.cause(); cause != null; cause = cause.getCause()) {
      if (cause instanceof DeviceFailedException device && device.isOutOfMemory()) {
        shortages.put(part, device.getMessage() + ".");
      }
    }
  }
}
