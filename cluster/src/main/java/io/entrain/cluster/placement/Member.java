package io.entrain.cluster.placement;

import akka.actor.typed.ActorRef;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.ShardProtocol;

/**
 * A node that can hold shards, and the actor that manages it.
 *
 * @param largerAvailable whether another node had a larger heap for jobs when the run got this one
 */
public record Member(NodeFacts facts, ActorRef<ShardProtocol.Order> manager, boolean largerAvailable) {
  /** The only node, or one of the largest. */
  public Member(NodeFacts facts, ActorRef<ShardProtocol.Order> manager) {
    this(facts, manager, false);
  }
}
