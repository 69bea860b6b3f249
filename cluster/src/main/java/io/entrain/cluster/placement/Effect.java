package io.entrain.cluster.placement;

import akka.actor.typed.ActorRef;
import io.entrain.cluster.protocol.ShardProtocol;

/** What {@link NodeDirectory} must do for {@link NodeAllocation}. */
sealed interface Effect {
  /** Ask a new node to describe itself. */
  record Describe(ActorRef<ShardProtocol.Order> manager) implements Effect {}

  /** Ask a node whether it sees the file of a check, and can write beside it. */
  record Ask(Member node, NodeCheck check) implements Effect {}

  /** Make a node leave the cluster. No run uses it. */
  record Dismiss(Member node) implements Effect {}

  record Answer(String run, NodeProtocol.Answer answer) implements Effect {}

  /** Tell the scheduler which runs are placed and why the others wait. */
  record Report(Schedule schedule) implements Effect {}

  /** End this node, so that another one leads the runs. */
  record HandOver(String reason) implements Effect {}
}
