package io.entrain.engine.simulation;

import io.entrain.network.NeuronRange;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/**
 * A whole network in one process that is divided into shards, as the nodes of a cluster divide it: each shard has its own state and
 * receives copies of the spikes of the others. It shows that the division changes no result. {@link LocalNetworkPart} is faster.
 */
public final class DividedNetwork implements NetworkPart {
  private final LocalSpikeExchange links;
  private final List<NeuronRange> ranges;
  private final List<LocalNetworkPart> shards;
  private final LearnedState learned;

  private DividedNetwork(Backend backend, NetworkModel model, int shards, int threads, ShardFactory factory) {
    ranges = new NeuronRange(0, model.neurons()).split(shards);
    links = new LocalSpikeExchange(ranges);
    this.shards =
        IntStream.range(0, ranges.size())
            .mapToObj(shard -> factory.create(backend, model, ranges.get(shard).split(threads), links.join(shard)))
            .toList();
    learned =
        LearnedState.join(model.neurons(), this.shards.stream().flatMap(shard -> shard.partitions().stream()).toList());
  }

  private interface ShardFactory {
    LocalNetworkPart create(Backend backend, NetworkModel model, List<NeuronRange> partitions, RemoteSpikes remote);
  }

  /** Creates a network that can be trained, with at most {@code shards} shards and at most {@code threads} threads for each of them. */
  public static DividedNetwork forTraining(Backend backend, NetworkModel model, int shards, int threads) {
    return new DividedNetwork(backend, model, shards, threads, LocalNetworkPart::forTraining);
  }

  /** As {@link #forTraining}, for trials without learning. */
  public static DividedNetwork withoutLearning(Backend backend, NetworkModel model, int shards, int threads) {
    return new DividedNetwork(backend, model, shards, threads, LocalNetworkPart::withoutLearning);
  }

  @Override
  public int[] run(TrialKind kind, TrialInputs inputs, TrialObserver observer) {
    int[] counts = new int[neurons()];
    try (ExecutorService threads = Executors.newThreadPerTaskExecutor(Thread.ofPlatform().name("entrain-shard-", 1).daemon().factory())) {
      IntStream.range(0, shards.size()).forEach(shard -> threads.execute(() -> run(shard, kind, inputs, observer, counts)));
    }
    PartitionThreads.rethrow(links.failure());
    return counts;
  }

  /** Runs one shard through a trial and writes the numbers of spikes of its neurons to {@code counts}. */
  private void run(int shard, TrialKind kind, TrialInputs inputs, TrialObserver observer, int[] counts) {
    NeuronRange range = ranges.get(shard);
    try {
      System.arraycopy(shards.get(shard).run(kind, inputs, observer), range.from(), counts, range.from(), range.size());
    } catch (RuntimeException | Error thrown) {
      links.abort(thrown);
    }
  }

  @Override
  public LearnedState learned() {
    return learned;
  }

  private int neurons() {
    return ranges.getLast().to();
  }
}
