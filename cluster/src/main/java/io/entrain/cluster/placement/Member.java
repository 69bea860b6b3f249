package io.entrain.cluster.placement;

import akka.actor.typed.ActorRef;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.ShardProtocol;

/** A node of the cluster, and the actor that manages it. A restarted node has another manager. */
public record Member(NodeFacts facts, ActorRef<ShardProtocol.Order> manager) {
  public String name() {
    return facts.name();
  }
}
