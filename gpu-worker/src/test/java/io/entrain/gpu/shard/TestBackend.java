package io.entrain.gpu.shard;

import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.PartitionFactory;
import io.entrain.gpu.TestDevices;
import io.entrain.gpu.driver.GpuDriver;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.kernel.SharedDevice;
import io.entrain.gpu.layout.Blocks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Simulates partitions on {@link TestDevices}. Blocks of threads are small, so that there are several, which wait for each other. */
public final class TestBackend implements Backend {
  static final String NAME = "interpreter";
  private static final int NEURONS_PER_BLOCK = 32;

  /** Much longer than any answer takes on a busy machine. */
  private static final Duration WAIT_LIMIT = Duration.ofSeconds(30);

  private final int neuronsPerBlock;
  private final List<SharedDevice> devices;

  /** A backend for {@link java.util.ServiceLoader}, which creates it in every search, so it opens no device before it is used. */
  public TestBackend() {
    this(NEURONS_PER_BLOCK, new SharedDevice("GPU 0 (interpreter)", () -> TestDevices.open(0), Device.ptx(), WAIT_LIMIT));
  }

  /**
   * Creates a backend.
   *
   * @param neuronsPerBlock neurons that a block of threads simulates, a multiple of 32
   */
  TestBackend(int neuronsPerBlock, SharedDevice... devices) {
    this.neuronsPerBlock = neuronsPerBlock;
    this.devices = List.of(devices);
  }

  /** A device for tests. */
  static SharedDevice device(int number, GpuDriver driver, String ptx) {
    return device(number, driver, ptx, WAIT_LIMIT);
  }

  static SharedDevice device(int number, GpuDriver driver, String ptx, Duration waitLimit) {
    return new SharedDevice("GPU " + number + " (interpreter)", () -> driver, ptx, waitLimit);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return NAME;
  }

  @Override
  public Optional<String> unavailable() {
    return Optional.empty();
  }

  @Override
  public int partitions(int threads) {
    return devices.size();
  }

  @Override
  public PartitionFactory partitions(NetworkModel model) {
    return new DevicePartitionFactory(devices, model, (_, neurons) -> Blocks.ofSize(neurons, neuronsPerBlock));
  }
}
