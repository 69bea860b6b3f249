package io.entrain.gpu.batch;

import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.simulation.ConditionSums;
import io.entrain.engine.simulation.DrawnInputs;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.ProbedTrial;
import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.kernel.Device;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A device that simulates one group of trials after the other: {@link #begin}, {@link #finish}, and then {@link #read} until all records
 * are on the host. Only the first two take memory.
 *
 * <p>A block of threads simulates one trial, and each thread keeps four neurons in its registers. A spike is a row of a dense matrix of
 * weights, which the threads add in ascending order, as processors do. The numbers of launches and copies do not depend on the steps.
 *
 * <p>A group passes through four kernels. {@code draw_inputs} draws initial potentials, except those of equations, and trial currents and
 * input spikes. {@code trials_*} simulates the steps, and suspends a trial after a fixed amount of work, so that no launch comes near the
 * timeout. {@code reduce_currents} computes averages, correlations and the sums of each condition, and {@code list_spikes} lists the spikes
 * in the bitmaps of the steps.
 */
final class TrialDevice {
  private static final int PARTS = TrialKernels.LISTED_PARTS;

  /** Tables may take this part of the heap, because their originals are there as long as their copies are used. */
  private static final int HEAP_PARTS = 8;

  private final Device device;
  private final NetworkModel model;
  private final TrialLayout layout;
  private final BatchLimits limits;
  private final TrialKernels kernels;
  private final GrowingBuffer arrays;
  private final GrowingBuffer structures;

  /** The steps that the trials have reached, and later the counts and places of their spikes. */
  private final GrowingBuffer counters;

  private final GrowingBuffer spikeLists;
  private TrialWriter writer;
  private TrialGroup group = new TrialGroup(0);
  private long beganNanos;
  private double secondsPerTrial;

  /** The numbers of spikes in the parts of the trials, as {@link TrialKernels#listSpikes} has them. */
  private int[] spikeCounts = {};

  /** The numbers of trials of the group that have ended, which are all or none, and of those whose records were read. */
  private int ended;

  private int read;

  /** The memories of the host into which results are copied in turn. */
  private final Queue<MemorySegment> stagings = new ArrayDeque<>(List.of(MemorySegment.NULL, MemorySegment.NULL));

  /** Only for work that the device runs. */
  TrialDevice(Device device, NetworkModel model, DenseWeights weights, BatchLimits limits) {
    this.device = device;
    this.model = model;
    this.limits = limits;
    layout = TrialLayout.of(model);
    kernels = new TrialKernels(device, model, weights);
    writer = new TrialWriter(device, model, kernels.currentSums());
    arrays = new GrowingBuffer(device);
    structures = new GrowingBuffer(device);
    counters = new GrowingBuffer(device);
    spikeLists = new GrowingBuffer(device);
  }

  /** Forgets the tables and the conditions of the last run. */
  void endRun() {
    writer = new TrialWriter(device, model, kernels.currentSums());
    group = new TrialGroup(0);
  }

  TrialGroup group() {
    return group;
  }

  /** Takes at least one trial from {@code first} on, and at most those before {@code end}. Returns while the device simulates them. */
  void begin(IntFunction<ProbedTrial> trials, int first, int end) {
    long maxBytes = Math.min(limits.deviceBytes(), (device.shared().freeBytes(0) + arrays.buffer().bytes()) / 2);
    long maxTableBytes = Math.min(maxBytes / 2, Runtime.getRuntime().maxMemory() / HEAP_PARTS);
    writer.beginGroup(maxTableBytes);
    group = new TrialGroup(first);
    for (int index = first; index < end && group.size() < limits.trials() && writer.tableBytes() <= maxTableBytes; index++) {
      ProbedTrial trial = trials.apply(index);
      if (!device.call(() -> add(trial, maxBytes))) {
        break;
      }
    }
    Optional<RealArray> potentials = kernels.drawsPotentials() ? Optional.empty() : Optional.of(initialPotentials());
    device.run(() -> {
      beganNanos = System.nanoTime();
      DeviceBuffer memory = arrays.atLeast(group.bytes());
      MemorySegment described = writer.structures(group, memory);
      structures.atLeast(described.byteSize()).write(0, described);
      potentials.ifPresent(drawn -> memory.write(group.offset(TrialArray.INITIAL_POTENTIALS, 0), drawn.segment()));
      DeviceBuffer reached = counters.atLeast(2L * PARTS * group.size() * Integer.BYTES);
      kernels.draw(structures.buffer(), group.size());
      kernels.simulate(structures.buffer(), group.size(), reached, false, limits.work());
    });
  }

  /** Returns false, and adds nothing, if the trial is not the first and the memory does not suffice for it. */
  private boolean add(ProbedTrial trial, long maxBytes) {
    long[] sizes = writer.arrayBytes(trial);
    long needed = group.bytes() + LongStream.of(sizes).sum() + (group.size() + 1) * kernels.cellBytes() + writer.tableBytes();
    if (group.size() > 0 && needed > maxBytes) {
      return false;
    }
    writer.add(trial);
    group.add(trial, sizes);
    return true;
  }

  private RealArray initialPotentials() {
    RealArray all = RealArray.allocate(layout.precision(), group.size() * layout.neurons());
    Parallel.forEach(group.size(), index -> {
      double[] potentials = new double[layout.neurons()];
      new DrawnInputs(model, group.trial(index).definition()).initialPotentials(layout.range(), potentials);
      all.copyFrom(RealArray.copyOf(layout.precision(), potentials, potentials.length), index * layout.neurons());
    });
    return all;
  }

  /** Waits until the trials have ended, and returns their sums. Other networks can use the device between the launches. */
  Map<Integer, ConditionSums> finish() {
    while (device.call(() -> IntStream.of(readCounters(group.size())).anyMatch(step -> step < layout.time().steps()))) {
      device.run(() -> kernels.simulate(structures.buffer(), group.size(), counters.buffer(), true, limits.work()));
    }
    return device.call(() -> {
      kernels.requireBounded();
      kernels.reduceCurrents(structures.buffer(), group.size());
      kernels.listSpikes(structures.buffer().address(), group.size(), counters.buffer(), 0, 0);
      spikeCounts = readCounters(2 * PARTS * group.size());
      secondsPerTrial = (System.nanoTime() - beganNanos) * 1e-9 / group.size();
      ended = group.size();
      read = 0;
      long mostSpikes = 0;
      for (int from = 0, to; from < group.size(); from = to) {
        to = endOfSlice(from);
        mostSpikes = Math.max(mostSpikes, spikes(from, to));
      }
      DeviceBuffer _ = spikeLists.atLeast(GroupRecords.SPIKE_BYTES * mostSpikes);
      return writer.takeSums();
    });
  }

  private int[] readCounters(int count) {
    int[] numbers = new int[count];
    counters.buffer().read(0, MemorySegment.ofArray(numbers));
    return numbers;
  }

  /** The number of spikes in the trials from {@code from} to {@code to - 1}. */
  private long spikes(int from, int to) {
    return Arrays.stream(spikeCounts, 2 * PARTS * from, 2 * PARTS * to).asLongStream().sum();
  }

  private long resultBytes(int from, int to) {
    return GroupRecords.SPIKE_BYTES * spikes(from, to) + TrialArray.RESULTS.stream().mapToLong(array -> group.bytes(array, from, to)).sum();
  }

  /** The end of the trials from this one on whose records are read together. */
  private int endOfSlice(int from) {
    int to = from + 1;
    for (long bytes = resultBytes(from, to); to < group.size(); to++) {
      bytes += resultBytes(to, to + 1);
      if (bytes > limits.hostBytes()) {
        break;
      }
    }
    return to;
  }

  /** Whether the group is finished, and has records that were not read. */
  boolean hasRecords() {
    return read < ended;
  }

  /** Copies the next records to the host. They stay valid during the next call, also if another group has begun. */
  GroupRecords read() {
    int from = read;
    read = endOfSlice(from);
    int count = read - from;
    int[] places = new int[2 * PARTS * count + 1];
    for (int part = 1; part < places.length; part++) {
      places[part] = Math.addExact(places[part - 1], spikeCounts[2 * PARTS * from + part - 1]);
    }
    long bytes = resultBytes(from, read);
    MemorySegment staging = stagings.remove();
    if (staging.byteSize() < bytes) {
      staging = Arena.ofAuto().allocate(Math.max(bytes, Math.min(2 * bytes, limits.hostBytes())));
    }
    stagings.add(staging);
    GroupRecords records = new GroupRecords(layout, group, from, places, staging, secondsPerTrial);
    device.run(() -> {
      DeviceBuffer lists = spikeLists.buffer();
      counters.buffer().write(0, MemorySegment.ofArray(places).asSlice(0, (places.length - 1L) * Integer.BYTES));
      if (records.spikeLists().byteSize() > 0) {
        long trials = structures.buffer().address() + (long) from * writer.structureBytes();
        kernels.listSpikes(trials, count, counters.buffer(), lists.address(), lists.address() + records.spikeLists().byteSize() / 2);
        lists.read(0, records.spikeLists());
      }
      TrialArray.RESULTS.forEach(array -> arrays.buffer().read(group.offset(array, from), records.results(array)));
    });
    return records;
  }
}
