package io.entrain.gpu;

import io.entrain.config.EquationCellConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.GlifConfig;
import io.entrain.config.LifConfig;
import io.entrain.config.PluginCellConfig;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.engine.simulation.NetworkMemory;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.engine.simulation.PartitionFactory;
import io.entrain.engine.simulation.TrialSimulator;
import io.entrain.gpu.batch.BatchedTrials;
import io.entrain.gpu.driver.DeviceFacts;
import io.entrain.gpu.driver.Devices;
import io.entrain.gpu.driver.GpuDriver;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.kernel.SharedDevice;
import io.entrain.gpu.layout.Blocks;
import io.entrain.gpu.layout.EquationLayout;
import io.entrain.gpu.layout.MemoryPlan;
import io.entrain.gpu.shard.DevicePartitionFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Simulates partitions on NVIDIA GPUs of this machine: on one, unless {@link #using} says how many. All networks of a process share them.
 * If one fails, the others are used, or the next one that the machine has, unless the error is one after which CUDA needs a new process.
 */
public final class GpuBackend implements Backend {
  private static final int GIBIBYTE_SHIFT = 30;

  /**
   * For so long, blocks and devices wait for each other: longer than the garbage collector stops the threads that launch kernels, and
   * shorter than the host waits, because only a kernel can tell who does not answer.
   */
  private static final Duration WAIT_LIMIT = GpuDriver.TIMEOUT.dividedBy(2);

  /** For plans on machines without a GPU. The memory that a network needs hardly depends on the device. */
  private static final DeviceFacts USUAL = new DeviceFacts("GPU", 80L << GIBIBYTE_SHIFT, 132, 227 << 10, 90, false);

  /** The queues between host and device, among which CUDA divides its streams. The launcher asks for this number, which is the highest. */
  private static final int QUEUES = 32;

  private final List<SharedDevice> devices;
  private final List<DeviceFacts> facts;
  private final Optional<String> problem;
  private final int count;
  private final GpuLatency latency;

  /** All GPUs of this machine. They stay open until the process ends. */
  private static final class OfMachine {
    static final List<SharedDevice> DEVICES =
        IntStream.range(0, Devices.find().facts().size())
            .mapToObj(
                number -> new SharedDevice(
                    "GPU " + number + " (" + Devices.find().facts().get(number).name() + ")", () -> Devices.find().open(number),
                    Device.ptx(), WAIT_LIMIT))
            .toList();
  }

  /** A backend for {@link java.util.ServiceLoader}. */
  public GpuBackend() {
    this(OfMachine.DEVICES, Devices.find().facts(), Devices.find().problem(), 1, GpuLatency.ESTIMATED);
  }

  /**
   * @param facts what each device is
   * @param problem why there are no devices; empty if there are
   */
  GpuBackend(List<SharedDevice> devices, List<DeviceFacts> facts, Optional<String> problem) {
    this(devices, facts, problem, 1, GpuLatency.UNKNOWN);
  }

  private GpuBackend(List<SharedDevice> devices, List<DeviceFacts> facts, Optional<String> problem, int count, GpuLatency latency) {
    this.devices = devices;
    this.facts = facts;
    this.problem = problem;
    this.count = count;
    this.latency = latency;
  }

  @Override
  public Backend using(int devicesToUse) {
    return new GpuBackend(devices, facts, problem, devicesToUse, latency);
  }

  @Override
  public Backend restrictedTo(List<Integer> numbers) {
    Optional<String> missing = numbers.stream().filter(number -> number >= devices.size()).findFirst()
        .map(number -> "There is no GPU " + number + "; 'entrain devices' lists the GPUs of this machine.");
    if (missing.isPresent()) {
      return new GpuBackend(List.of(), List.of(), problem.or(() -> missing), count, latency);
    }
    return new GpuBackend(
        numbers.stream().map(devices::get).toList(), numbers.stream().map(facts::get).toList(), problem, count, latency);
  }

  @Override
  public String name() {
    return GPU;
  }

  @Override
  public String description() {
    return facts.stream().map(GpuBackend::describe).collect(Collectors.joining("; "));
  }

  @Override
  public List<String> deviceNames() {
    return facts.stream().map(DeviceFacts::name).toList();
  }

  private static String describe(DeviceFacts facts) {
    return "%s, %d GiB, %d multiprocessors".formatted(facts.name(), facts.memoryBytes() >> GIBIBYTE_SHIFT, facts.multiprocessors());
  }

  @Override
  public Optional<String> unavailable() {
    if (problem.isPresent()) {
      return problem;
    } else if (count > devices.size()) {
      return Optional.of(count + " GPUs are to be used, but this machine has " + devices.size() + ".");
    }
    return used().isEmpty() ? Optional.of(failures()) : Optional.empty();
  }

  private String failures() {
    return devices.stream().flatMap(device -> device.failure().stream()).collect(Collectors.joining(" "));
  }

  @Override
  public Optional<String> unsupported(ExperimentConfig config) {
    return switch (config.dynamics().cell()) {
      case LifConfig _, GlifConfig _ -> Optional.empty();
      case EquationCellConfig cell -> new EquationLayout(cell.equations()).unsupported();
      case PluginCellConfig _ -> Optional.of("A GPU cannot simulate cells that are written in Java.");
    };
  }

  @Override
  public List<Backend> devices() {
    return IntStream.range(0, devices.size()).mapToObj(number -> restrictedTo(List.of(number)).using(1)).toList();
  }

  /** Opens the devices, so that those that refuse the kernels are known before training begins. */
  @Override
  public Optional<String> unsupported(NetworkSize network, int wanted) {
    Optional<String> reason = unsupported(network.config());
    if (reason.isPresent()) {
      return reason;
    } else if (wanted > devices.size()) {
      return Optional.of("This machine has " + (devices.size() == 1 ? "1 GPU." : devices.size() + " GPUs."));
    }
    List<SharedDevice> used = working().limit(wanted).toList();
    if (used.size() < wanted) {
      return Optional.of(failures());
    }
    try {
      return MemoryCheck.problem(network, used, facts.getFirst());
    } catch (DeviceFailedException e) {
      return Optional.of(e.getMessage() + ".");
    }
  }

  @Override
  public Optional<NetworkMemory> deviceMemory(NetworkSize network, int wanted) {
    return Optional.of(MemoryPlan.of(network, wanted, facts.isEmpty() ? USUAL : facts.getFirst()));
  }

  @Override
  public long minDeviceBytes(NetworkSize network) {
    return MemoryPlan.least(network, 1, facts.isEmpty() ? USUAL : facts.getFirst());
  }

  @Override
  public long deviceBytes() {
    return used().stream().mapToLong(device -> facts.get(devices.indexOf(device)).memoryBytes()).min().orElse(0);
  }

  @Override
  public double latencySeconds(NetworkSize network, boolean acrossNodes) {
    return latency.seconds(network, acrossNodes);
  }

  @Override
  public OptionalDouble batchLatencySeconds(NetworkSize network, long trials) {
    return latency.batchSeconds(network, trials, (facts.isEmpty() ? USUAL : facts.getFirst()).multiprocessors());
  }

  @Override
  public int concurrentNetworks(NetworkSize network) {
    DeviceFacts device = facts.isEmpty() ? USUAL : facts.getFirst();
    return Math.clamp(device.multiprocessors() / Blocks.of(network.neurons(), network.config(), device).count(), 1, QUEUES);
  }

  @Override
  public double copyRate(int threads) {
    return used().getFirst().copyRate();
  }

  /** One partition for each GPU. */
  @Override
  public int partitions(int threads) {
    return Math.max(1, used().size());
  }

  @Override
  public PartitionFactory partitions(NetworkModel model) {
    return new DevicePartitionFactory(usedOrFailed(), model);
  }

  /** A small network has one block for each trial. A larger one is divided among all blocks of a GPU, one trial after the other. */
  @Override
  public TrialSimulator trials(NetworkModel model, int threads) {
    return BatchedTrials.of(model, this::usedOrFailed, threads, Backend.super.trials(model, threads));
  }

  /** If no device works, the first use of one gives the reason. */
  private List<SharedDevice> usedOrFailed() {
    List<SharedDevice> used = used();
    return used.isEmpty() ? devices : used;
  }

  private List<SharedDevice> used() {
    return working().limit(count).toList();
  }

  /** The devices that have not failed; none after an error that ends the use of all. */
  private Stream<SharedDevice> working() {
    return devices.stream().anyMatch(SharedDevice::endedCuda)
        ? Stream.empty()
        : devices.stream().filter(device -> device.failure().isEmpty());
  }
}
