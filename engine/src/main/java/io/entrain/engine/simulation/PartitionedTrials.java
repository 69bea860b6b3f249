package io.entrain.engine.simulation;

import io.entrain.engine.parallel.Parallel;
import io.entrain.network.NeuronRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates trials with the {@link Partition}s of any backend. Each of some copies of the network takes one trial after the other. If there
 * are fewer trials than workers, each copy may be divided among those that the job can spare.
 */
public final class PartitionedTrials implements TrialSimulator {
  private final NetworkModel model;
  private final Supplier<PartitionFactory> factories;
  private final int workers;
  private final int maxPartitions;
  private final List<LocalNetworkPart> copies = new ArrayList<>();

  /** That of the present copies; null if there are none. */
  private @Nullable PartitionFactory factory;

  /**
   * Takes no memory before the first run.
   *
   * @param workers the number of partitions that can be simulated at the same time: threads, or devices
   * @param maxPartitions the highest number of partitions into which a copy is divided
   */
  public PartitionedTrials(NetworkModel model, Supplier<PartitionFactory> factories, int workers, int maxPartitions) {
    this.model = model;
    this.factories = factories;
    this.workers = workers;
    this.maxPartitions = maxPartitions;
  }

  @Override
  public Map<Integer, ConditionSums> run(List<ProbedTrial> trials, ObjIntConsumer<SimulatedTrial> records) {
    if (trials.isEmpty()) {
      return Map.of();
    }
    int count = Math.min(workers, trials.size());
    int partitions = Math.min(maxPartitions, workers / count);
    try {
      return Parallel.withThreads(workers, () -> Parallel.withSpareThreads(count * (partitions - 1), spare -> {
        prepare(count, new NeuronRange(0, model.neurons()).split(1 + spare / count));
        Run run = new Run(trials, records, count);
        // With more turns than trials, no thread runs out of turns while another one still has a chunk of them.
        Parallel.forEach(Math.multiplyExact(2, trials.size()), _ -> run.takeTurn());
        return run.reducer.sums();
      }));
    } catch (RuntimeException | Error e) {
      copies.clear(); // a copy whose trial has failed cannot run another one
      factory = null;
      throw e;
    }
  }

  private void prepare(int count, List<NeuronRange> ranges) {
    if (!copies.isEmpty() && !copies.getFirst().ranges().equals(ranges)) {
      release();
    }
    PartitionFactory shared = factory == null ? factories.get() : factory;
    factory = shared;
    while (copies.size() < count) {
      copies.add(LocalNetworkPart.withoutLearning(shared, model, ranges, copies.size() * ranges.size()));
    }
  }

  /** One call of {@link #run}. */
  private final class Run {
    private final List<ProbedTrial> trials;
    private final ObjIntConsumer<SimulatedTrial> records;
    private final TrialReducer reducer = new TrialReducer(model.neurons());
    private final SharedLeadIns leadIns = new SharedLeadIns(model);
    private final Queue<LocalNetworkPart> idle;
    private final Semaphore idleCount;
    private final AtomicInteger next = new AtomicInteger();

    Run(List<ProbedTrial> trials, ObjIntConsumer<SimulatedTrial> records, int count) {
      this.trials = trials;
      this.records = records;
      idle = new ConcurrentLinkedQueue<>(copies.subList(0, count));
      idleCount = new Semaphore(count);
    }

    /** Simulates the next trial, if there is one. After a failure there is none. */
    void takeTurn() {
      int index = next.getAndIncrement();
      if (index < trials.size()) {
        try {
          records.accept(simulate(trials.get(index)), index);
        } catch (RuntimeException | Error e) {
          next.set(trials.size());
          throw e;
        }
      }
    }

    private SimulatedTrial simulate(ProbedTrial trial) {
      Queue<RangeRecord> parts = new ConcurrentLinkedQueue<>();
      idleCount.acquireUninterruptibly();
      LocalNetworkPart network = idle.remove();
      long start = System.nanoTime();
      DrawnInputs inputs;
      try {
        inputs = runOn(network, trial, parts::add);
      } finally {
        idle.add(network);
        idleCount.release();
      }
      return reducer.reduce(trial, parts, inputs, (System.nanoTime() - start) * 1e-9);
    }

    /** Returns the inputs of the trial. */
    private DrawnInputs runOn(LocalNetworkPart network, ProbedTrial trial, Consumer<RangeRecord> parts) {
      if (network.partitions().size() == 1 && network.partitions().getFirst() instanceof ResumablePartition whole) {
        return leadIns.simulate(whole, trial, new RangeRecorder(model, trial.probes(), whole.range(), parts));
      }
      DrawnInputs inputs = new DrawnInputs(model, trial.definition());
      if (trial.probes().inputSpikes()) {
        SimulatedSpikes _ = inputs.inputSpikes(); // so that they are drawn only once
      }
      network.run(TrialKind.TEST, inputs, range -> new RangeRecorder(model, trial.probes(), range, parts));
      return inputs;
    }
  }

  @Override
  public void release() {
    copies.forEach(copy -> IntStream.range(0, copy.ranges().size()).forEach(copy::release));
    copies.clear();
    factory = null;
  }
}
