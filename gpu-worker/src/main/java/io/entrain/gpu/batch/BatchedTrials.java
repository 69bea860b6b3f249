package io.entrain.gpu.batch;

import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.ConditionSums;
import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.ProbedTrial;
import io.entrain.engine.simulation.SimulatedTrial;
import io.entrain.engine.simulation.TrialSimulator;
import io.entrain.gpu.driver.DeviceFacts;
import io.entrain.gpu.kernel.Device;
import io.entrain.gpu.kernel.SharedDevice;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;

/**
 * Simulates the trials of a small network on GPUs, hundreds in one launch. The devices draw the inputs and reduce the currents, and take
 * groups of trials in turn. One thread of the host serves the devices, while the others pass on the records that it has read.
 *
 * <p>Another simulator gets the trials if the weights form no matrices, or if the memory of a device does not suffice for a group.
 */
public final class BatchedTrials implements TrialSimulator {
  private final NetworkModel model;
  private final Supplier<List<SharedDevice>> shared;
  private final int threads;
  private final TrialSimulator other;
  private final Function<DeviceFacts, BatchLimits> limits;

  /** The owners of the arrays on each device, and the networks there; both are empty until the first run. */
  private final List<Device> memories = new ArrayList<>();

  private final List<TrialDevice> devices = new ArrayList<>();

  /** Whether the other simulator takes all trials until the memory is released. */
  private boolean unsuited;

  BatchedTrials(
      NetworkModel model, Supplier<List<SharedDevice>> shared, int threads, TrialSimulator other,
      Function<DeviceFacts, BatchLimits> limits) {
    this.model = model;
    this.shared = shared;
    this.threads = threads;
    this.other = other;
    this.limits = limits;
  }

  /**
   * Returns the simulator for a network. It takes no memory before its first run.
   *
   * @param devices returns the devices that work
   * @param threads the number of threads of the host that prepare trials and pass on records
   * @param other simulates one trial after the other on the same devices; it is the result if the network is too large for a block
   */
  public static TrialSimulator of(NetworkModel model, Supplier<List<SharedDevice>> devices, int threads, TrialSimulator other) {
    return TrialLayout.of(model).fitsBlock()
        ? new BatchedTrials(model, devices, threads, other, facts -> BatchLimits.of(model, facts))
        : other;
  }

  @Override
  public Map<Integer, ConditionSums> run(List<ProbedTrial> trials, ObjIntConsumer<SimulatedTrial> records) {
    Run run = new Run(new PendingTrials(trials), records);
    try {
      return Parallel.withThreads(threads, run::complete);
    } catch (RuntimeException | Error e) {
      release(); // groups may be half done
      throw e;
    }
  }

  /** Copies the network to the devices, unless it is there. */
  private void prepare() {
    if (!devices.isEmpty()) {
      return;
    }
    Optional<DenseWeights> weights = DenseWeights.of(model, TrialLayout.of(model));
    unsuited = weights.isEmpty();
    weights.ifPresent(matrices -> shared.get().forEach(gpu -> {
      Device device = new Device(gpu, model.numerics().state());
      memories.add(device);
      devices.add(device.call(() -> new TrialDevice(device, model, matrices, limits.apply(device.facts()))));
    }));
  }

  /** Does work that takes memory of a device. Returns false if there is too little. */
  private boolean attempt(Runnable work) {
    try {
      work.run();
      return true;
    } catch (DeviceFailedException e) {
      if (!e.isOutOfMemory()) {
        throw e;
      }
      unsuited = true;
      return false;
    }
  }

  private void releaseDevices() {
    memories.forEach(Device::release);
    memories.clear();
    devices.clear();
  }

  @Override
  public void release() {
    releaseDevices();
    other.release();
    unsuited = false;
  }

  /** The state of one call of {@link #run}. */
  private final class Run {
    private final PendingTrials pending;
    private final ObjIntConsumer<SimulatedTrial> records;
    private final Map<Integer, ConditionSums> sums = new HashMap<>();

    /** The devices that have a group, in the order of their trials. */
    private final Queue<TrialDevice> busy = new ArrayDeque<>();

    /** The first trial that is in no group. */
    private int next;

    Run(PendingTrials pending, ObjIntConsumer<SimulatedTrial> records) {
      this.pending = pending;
      this.records = records;
    }

    Map<Integer, ConditionSums> complete() {
      if (pending.end() > 0 && !unsuited && attempt(BatchedTrials.this::prepare)) {
        devices.forEach(this::beginGroup);
        for (Optional<GroupRecords> read = nextRecords(); read.isPresent();) {
          GroupRecords present = read.get();
          read = Parallel.beside(() -> deliver(present), this::nextRecords);
        }
        devices.forEach(TrialDevice::endRun);
      }
      if (pending.first() < pending.end()) {
        releaseDevices();
        add(other.run(pending.asList(), (record, index) -> records.accept(record, pending.first() + index)));
      }
      return sums;
    }

    private void add(Map<Integer, ConditionSums> more) {
      more.forEach((condition, own) -> sums.merge(condition, own, ConditionSums::plus));
    }

    private void beginGroup(TrialDevice device) {
      int end = Math.min(pending.end(), next + Math.ceilDiv(pending.end(), devices.size()));
      if (next < end && !unsuited && attempt(() -> device.begin(pending::get, next, end))) {
        next += device.group().size();
        busy.add(device);
      }
    }

    /** Waits for the next records; empty after the last ones, or if memory is short. A device then begins its next group at once. */
    private Optional<GroupRecords> nextRecords() {
      TrialDevice device = busy.peek();
      if (device == null || !device.hasRecords() && !attempt(() -> add(device.finish()))) {
        return Optional.empty();
      }
      GroupRecords read = device.read();
      pending.remove(read.size());
      if (!device.hasRecords()) {
        beginGroup(busy.remove());
      }
      return Optional.of(read);
    }

    private void deliver(GroupRecords read) {
      Parallel.forEach(read.size(), index -> records.accept(read.get(index), read.first() + index));
    }
  }
}
