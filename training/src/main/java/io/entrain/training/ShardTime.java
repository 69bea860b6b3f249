package io.entrain.training;

import io.entrain.metrics.PartSummary;
import io.entrain.network.NeuronRange;
import io.entrain.simulation.TrialTime;

/**
 * What a shard did in one or more loops.
 *
 * @param node name of its node; empty: this process
 */
public record ShardTime(String node, NeuronRange neurons, TrialTime time) {
  public static ShardTime of(String node, PartSummary shard) {
    return new ShardTime(node, shard.range(), shard.time());
  }
}
