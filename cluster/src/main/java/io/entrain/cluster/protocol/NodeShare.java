package io.entrain.cluster.protocol;

import io.entrain.network.NeuronRange;
import io.entrain.training.ShardTime;
import io.entrain.training.metrics.PartSummary;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The neurons that a node simulates in an epoch.
 *
 * @param node number of the node in the epoch, from 0
 * @param name name of the node, for messages
 * @param shards ranges of neurons, ascending and without gaps
 * @param links where the node accepts links from other nodes; null: there are none
 * @param gpusSlower whether the node is to leave its GPUs unused, because processors are estimated to be faster
 */
public record NodeShare(int node, String name, List<NeuronRange> shards, NodeFacts.@Nullable LinkAddress links, boolean gpusSlower) {
  public NodeShare {
    shards = List.copyOf(shards);
  }

  /** All neurons of the node. */
  public NeuronRange range() {
    return new NeuronRange(shards.getFirst().from(), shards.getLast().to());
  }

  /** What the shards of this node did in a loop. {@code all}: the results of all shards of the network. */
  public Stream<ShardTime> times(List<PartSummary> all) {
    return all.stream().filter(shard -> shards.contains(shard.range())).map(shard -> ShardTime.of(name, shard));
  }
}
