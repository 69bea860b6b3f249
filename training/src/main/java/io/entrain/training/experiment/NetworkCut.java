package io.entrain.training.experiment;

import io.entrain.engine.simulation.LocalNetworkPart;
import io.entrain.engine.simulation.TrialInputs;
import io.entrain.engine.simulation.TrialKind;
import io.entrain.engine.simulation.TrialObserver;
import io.entrain.engine.simulation.TrialTime;
import io.entrain.network.NeuronRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/** Divides the neurons that a process simulates into shards, and each shard into partitions, one per thread. */
public final class NetworkCut {
  private final List<NeuronRange> shards;
  private final List<NeuronRange> partitions = new ArrayList<>();

  /** Index of the first partition of each shard; the last entry is the total number of partitions. */
  private final int[] firstPartition;

  /**
   * @param shards neurons of each shard, in ascending order and without gaps
   * @param threads number of threads per shard
   */
  public NetworkCut(List<NeuronRange> shards, int threads) {
    this.shards = List.copyOf(shards);
    firstPartition = new int[shards.size() + 1];
    for (int shard = 0; shard < shards.size(); shard++) {
      partitions.addAll(shards.get(shard).split(threads));
      firstPartition[shard + 1] = partitions.size();
    }
  }

  public List<NeuronRange> shards() {
    return shards;
  }

  public List<NeuronRange> partitions() {
    return partitions;
  }

  public NeuronRange neurons() {
    return new NeuronRange(shards.getFirst().from(), shards.getLast().to());
  }

  /**
   * Runs one trial of a shard, as {@link LocalNetworkPart#runPartitions}.
   *
   * @param local network part with the partitions of this object
   * @return total number of spikes in the shard
   */
  public long run(LocalNetworkPart local, int shard, int trial, TrialKind phase, TrialInputs inputs, TrialObserver observer) {
    int first = firstPartition[shard];
    int end = firstPartition[shard + 1];
    local.runPartitions(first, end - first, trial, phase, inputs, observer);
    return sum(shard, partition -> Arrays.stream(local.spikeCounts(partition)).asLongStream().sum());
  }

  /** Gives back the memory of devices that a shard uses, as {@link LocalNetworkPart#release}. */
  public void release(LocalNetworkPart local, int shard) {
    IntStream.range(firstPartition[shard], firstPartition[shard + 1]).forEach(local::release);
  }

  /** What the threads of a shard did in the last trial, as {@link LocalNetworkPart#time}. */
  public TrialTime time(LocalNetworkPart local, int shard) {
    return IntStream.range(firstPartition[shard], firstPartition[shard + 1]).mapToObj(local::time).reduce(TrialTime.NONE, TrialTime::plus);
  }

  /** Adds up a number that {@code ofPartition} returns for the index of each partition of a shard. */
  public long sum(int shard, IntToLongFunction ofPartition) {
    return IntStream.range(firstPartition[shard], firstPartition[shard + 1]).mapToLong(ofPartition).sum();
  }
}
