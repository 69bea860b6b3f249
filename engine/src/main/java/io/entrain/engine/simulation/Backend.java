package io.entrain.engine.simulation;

import io.entrain.config.ConfigException;
import io.entrain.config.ExperimentConfig;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/**
 * Hardware that simulates partitions. {@link ProcessorBackend} is built in; others are found as services ({@link ServiceLoader}). All
 * backends must give the same bits.
 */
public interface Backend {
  /** System property with the name of the backend to use. By default, processors are used. */
  String PROPERTY = "entrain.backend";

  /** System property with the number of GPUs among which a process divides its neurons. The default is 1. */
  String GPUS_PROPERTY = "entrain.gpus";

  /** Name of the backend for processors. */
  String CPU = "cpu";

  String GPU = "gpu";

  /** Another name for it. */
  String CUDA = "cuda";

  /** The beginning of each warning that says why processors take the place of GPUs. */
  String PROCESSORS_USED = "processors are used: ";

  /** Name for the system property. */
  String name();

  /** What this backend uses, for example {@code processors, vectors of 512 bits}. */
  String description();

  /**
   * Why this backend cannot be used on this machine; empty if it can. The answer changes during the life of a process if devices fail, see
   * {@link DeviceFailedException}.
   */
  Optional<String> unavailable();

  /** What of a network this backend cannot simulate, as a sentence; empty if it can simulate all of it. */
  default Optional<String> unsupported(ExperimentConfig config) {
    return Optional.empty();
  }

  /** One backend for each device. The processors of a machine count as one device. */
  default List<Backend> devices() {
    return List.of(this);
  }

  /** The names that vendors give its devices; none for processors. */
  default List<String> deviceNames() {
    return List.of();
  }

  /** This backend, as if the machine had only the devices with these numbers in {@link #devices}. */
  default Backend restrictedTo(List<Integer> numbers) {
    return this;
  }

  /** This backend, with the first {@code count} devices that work. Processors are always used together. */
  default Backend using(int count) {
    return this;
  }

  /**
   * Why a network cannot be simulated on the first {@code devices} devices, as a sentence that also says what would help; empty if it can.
   */
  default Optional<String> unsupported(NetworkSize network, int devices) {
    return unsupported(network.config());
  }

  /**
   * Memory that a network needs on each of some devices, among which it is divided; empty if this backend uses the memory of the machine.
   * The devices need not exist.
   */
  default Optional<NetworkMemory> deviceMemory(NetworkSize network, int devices) {
    return Optional.empty();
  }

  /** Bytes without which one device cannot simulate a network or a part of it; 0 if this is not known. The device need not exist. */
  default long minDeviceBytes(NetworkSize network) {
    return 0;
  }

  /** Bytes of memory of the smallest device that is used; 0 if this is not known. Does not open a device. */
  default long deviceBytes() {
    return 0;
  }

  /**
   * Estimates the seconds of a trial in which a device waits instead of computing in parallel; 0 if they are not known. The device need
   * not exist.
   *
   * @param acrossNodes whether other processes simulate parts of the network
   */
  default double latencySeconds(NetworkSize network, boolean acrossNodes) {
    return 0;
  }

  /**
   * As {@link #latencySeconds}, for all of some trials without learning together. Empty if they run one after the other. The device need
   * not exist.
   */
  default OptionalDouble batchLatencySeconds(NetworkSize network, long trials) {
    return OptionalDouble.empty();
  }

  /** The number of such networks whose {@linkplain #latencySeconds waiting} overlaps on one device. The device need not exist. */
  default int concurrentNetworks(NetworkSize network) {
    return 1;
  }

  /**
   * Measures how fast this backend copies arrays in the memory of its networks.
   *
   * @param threads number of threads that copy on processors
   * @return bytes per second, where reading a byte and writing it count as two
   */
  default double copyRate(int threads) {
    return CopyRate.ofProcessors(threads);
  }

  /** Number of partitions of a shard for which {@code threads} threads are available. */
  default int partitions(int threads) {
    return threads;
  }

  PartitionFactory partitions(NetworkModel model);

  /**
   * Returns a simulator for trials without learning. By default, each device has a copy of the whole network.
   *
   * @param model a whole network, whose plastic synapses have the weights that are tested
   * @param threads the number of threads that the simulator may use
   */
  default TrialSimulator trials(NetworkModel model, int threads) {
    return new PartitionedTrials(model, () -> partitions(model), partitions(threads), 1);
  }

  /**
   * The backend that the system properties name. Programs pass backends as values; this is how users choose one from outside.
   *
   * @throws ConfigException if there is none of this name, or if it cannot be used on this machine
   */
  static Backend selected() {
    String name = System.getProperty(PROPERTY, CPU);
    int gpus = Integer.getInteger(GPUS_PROPERTY, 1);
    ConfigException.requireAtLeast(1, GPUS_PROPERTY, gpus);
    Backend named =
        named(name)
            .orElseThrow(
                () -> new ConfigException(
                    PROPERTY + " = " + name + ": must be one of " + String.join(", ", all().stream().map(Backend::name).toList())))
            .using(gpus);
    named.unavailable().ifPresent(reason -> {
      throw new ConfigException(PROPERTY + " = " + name + ": cannot be used on this machine: " + reason);
    });
    return named;
  }

  static Backend processors() {
    return new ProcessorBackend();
  }

  /** The backend with this name, whether or not it can be used on this machine; empty if there is none. */
  static Optional<Backend> named(String name) {
    return installed().filter(backend -> backend.name().equals(name.equals(CUDA) ? GPU : name)).findFirst();
  }

  /** All backends of this installation, processors first. */
  static List<Backend> all() {
    return installed().toList();
  }

  /** Creates the backends one by one, because that for GPUs loads the driver. */
  private static Stream<Backend> installed() {
    return Stream.concat(Stream.of(new ProcessorBackend()), ServiceLoader.load(Backend.class).stream().map(ServiceLoader.Provider::get));
  }
}
