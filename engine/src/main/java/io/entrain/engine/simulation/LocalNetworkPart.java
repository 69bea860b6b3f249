package io.entrain.engine.simulation;

import io.entrain.engine.learning.GainState;
import io.entrain.engine.parallel.Parallel;
import io.entrain.engine.synapse.TraceUpdater;
import io.entrain.network.NeuronRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The neurons of a network that this process simulates, usually all of them. They are divided into partitions, which run in lockstep, one
 * thread per partition. The results do not depend on the division, not even in the last bit.
 */
public final class LocalNetworkPart implements NetworkPart {
  private final int neurons;
  private final List<Partition> partitions;
  private final Lockstep lockstep;
  private final LearnedState learned;

  private LocalNetworkPart(
      NetworkModel model, PartitionFactory factory, List<? extends Partition> partitions, @Nullable RemoteSpikes remote) {
    neurons = model.neurons();
    this.partitions = List.copyOf(partitions);
    lockstep = lockstep(model, factory, this.partitions, remote);
    learned = LearnedState.join(neurons, this.partitions);
  }

  private static Lockstep lockstep(
      NetworkModel model, PartitionFactory factory, List<Partition> partitions, @Nullable RemoteSpikes remote) {
    List<TraceUpdater> remoteTraces = new ArrayList<>();
    if (remote != null) {
      remote.ranges().forEach(range -> remoteTraces.add(factory.traceUpdater(range)));
    }
    FeedForwardSpikes feedForward = null;
    if (model.feedForward() > 0) {
      NeuronRange neurons = new NeuronRange(model.neurons(), model.neurons() + model.feedForward());
      feedForward = new FeedForwardSpikes(model, neurons, factory.traceUpdater(neurons));
    }
    return new Lockstep(partitions, remote, feedForward, remoteTraces, model.time(), GainState.pendingUpdates(model.numerics()));
  }

  /**
   * Creates the part of a network that this process trains.
   *
   * @param ranges neurons of each partition, ascending; each range must begin at a multiple of {@link NeuronRange#LANES}
   * @param remote spikes of the neurons that other processes simulate; null: there are none
   */
  public static LocalNetworkPart forTraining(Backend backend, NetworkModel model, List<NeuronRange> ranges, @Nullable RemoteSpikes remote) {
    PartitionFactory factory = backend.partitions(model);
    return new LocalNetworkPart(model, factory, create(ranges, factory::forTraining), remote);
  }

  /** If one partition cannot be created, the others give back the memory of their devices. */
  private static <P extends Partition> List<P> create(List<NeuronRange> ranges, BiFunction<NeuronRange, Integer, P> factory) {
    Queue<P> created = new ConcurrentLinkedQueue<>();
    try {
      return Parallel.map(ranges.size(), index -> {
        P partition = factory.apply(ranges.get(index), index);
        created.add(partition);
        return partition;
      });
    } catch (DeviceFailedException e) {
      created.forEach(Partition::release);
      throw e;
    }
  }

  /** As {@link #forTraining}, for trials without learning. */
  public static LocalNetworkPart withoutLearning(
      Backend backend, NetworkModel model, List<NeuronRange> ranges, @Nullable RemoteSpikes remote) {
    PartitionFactory factory = backend.partitions(model);
    return new LocalNetworkPart(model, factory, create(ranges, factory::withoutLearning), remote);
  }

  /** Creates a whole network without learning. {@code firstIndex}: that of its first partition among all that the factory creates. */
  static LocalNetworkPart withoutLearning(PartitionFactory factory, NetworkModel model, List<NeuronRange> ranges, int firstIndex) {
    return new LocalNetworkPart(model, factory, create(ranges, (range, index) -> factory.withoutLearning(range, firstIndex + index)), null);
  }

  List<Partition> partitions() {
    return partitions;
  }

  /** Neurons of each partition, ascending. */
  public List<NeuronRange> ranges() {
    return partitions.stream().map(Partition::range).toList();
  }

  @Override
  public int[] run(TrialKind kind, TrialInputs inputs, TrialObserver observer) {
    runPartitions(0, partitions.size(), 0, kind, inputs, observer);
    int[] counts = new int[neurons];
    for (Partition partition : partitions) {
      NeuronRange range = partition.range();
      System.arraycopy(partition.spikeCounts(), 0, counts, range.from(), range.size());
    }
    return counts;
  }

  /**
   * Runs some partitions through a trial, the first one on the calling thread and each other one on a new thread. Other callers must run
   * the remaining partitions through the same trial at the same time.
   *
   * @param first index in {@link #ranges} of the first partition
   * @param count number of partitions
   * @param trial number of the trial, the same in all processes
   * @throws NetworkPartLostException if the trial was aborted or another process was lost; this object cannot run any more trials then
   */
  public void runPartitions(int first, int count, int trial, TrialKind kind, TrialInputs inputs, TrialObserver observer) {
    if (kind == TrialKind.TRAINING) {
      partitions.forEach(LocalNetworkPart::trainable);
    }
    PartitionThreads.run(first, count, lockstep, partition -> lockstep.run(partition, trial, kind, inputs, observer));
  }

  /** Number of spikes of each neuron of a partition in its last trial; valid until the next trial. */
  public int[] spikeCounts(int partition) {
    return partitions.get(partition).spikeCounts();
  }

  /** Contribution of a partition to the digest of the plastic weights. */
  public long weightDigest(int partition) {
    return trainable(partitions.get(partition)).weightDigest();
  }

  /** What the thread of a partition did in its last training trial. Valid until the next trial. */
  public TrialTime time(int partition) {
    TrialTime time = lockstep.time(partition);
    return new TrialTime(time.total(), trainable(partitions.get(partition)).learningNanos(), time.threads(), time.processes());
  }

  /** As {@link TrainablePartition#takeSaturated}, for a partition. */
  public long takeSaturated(int partition) {
    return trainable(partitions.get(partition)).takeSaturated();
  }

  /**
   * Aborts the running trial and all later ones: their threads fail with a {@link NetworkPartLostException}. May be called from any thread.
   */
  public void abort(String reason) {
    lockstep.abort(new NetworkPartLostException(reason));
  }

  /** Gives back the memory of devices that a partition uses. No trial may run any more. */
  public void release(int partition) {
    partitions.get(partition).release();
  }

  @Override
  public LearnedState learned() {
    return learned;
  }

  /** Bytes that a copy of {@link #learned} needs on the heap. */
  public long learnedBytes() {
    return partitions.stream().map(LocalNetworkPart::trainable).mapToLong(TrainablePartition::learnedBytes).sum();
  }

  private static TrainablePartition trainable(Partition partition) {
    if (partition instanceof TrainablePartition trainable) {
      return trainable;
    }
    throw new IllegalStateException("this network was created for trials without learning");
  }
}
