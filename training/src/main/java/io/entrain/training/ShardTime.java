package io.entrain.training;

import io.entrain.engine.simulation.TrialTime;
import io.entrain.network.NeuronRange;
import io.entrain.training.metrics.PartSummary;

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
