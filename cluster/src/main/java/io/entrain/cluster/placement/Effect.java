package io.entrain.cluster.placement;

import java.util.List;

/**
 * What {@link NodeDirectory} must do for {@link NodeAllocation}.
 *
 * @param <M> reference to the actor that manages a node
 */
sealed interface Effect<M> {
  /** Ask nodes to describe themselves. */
  record Describe<M>(List<M> managers) implements Effect<M> {}

  /** Ask nodes to describe themselves and whether they see the file of the probe, and wait for the answers for a limited time. */
  record Ask<M>(String run, MembershipProbe probe, List<M> managers) implements Effect<M> {}

  /** Delete the file of the probe, and do not wait for answers any more. */
  record EndProbe<M>(String run, MembershipProbe probe) implements Effect<M> {}

  /** Give these nodes to a run. */
  record Grant<M>(String run, List<NodeTable.Node<M>> granted) implements Effect<M> {}

  /** Give one more node to a job that runs tasks. */
  record GrantOne<M>(String run, NodeTable.Node<M> granted) implements Effect<M> {}

  /** Send another answer to a run. */
  record Answer<M>(String run, NodeProtocol.Answer answer) implements Effect<M> {}

  /** Call {@link NodeAllocation#rebalance} after {@link PlacementSettings#rebalanceAfter}, in place of an earlier call for this run. */
  record RebalanceLater<M>(String run) implements Effect<M> {}

  /** Ask nodes whether they can write to a directory, and wait for a limited time. */
  record TestWriting<M>(String run, String directory, List<M> managers) implements Effect<M> {}

  /** End this node, so that another one leads the runs. */
  record HandOver<M>(String reason) implements Effect<M> {}

  /** Make nodes leave the cluster. They hold no shards. */
  record Dismiss<M>(List<M> managers) implements Effect<M> {}

  /** Tell the scheduler which runs are placed and why the others wait. */
  record Report<M>(Schedule schedule) implements Effect<M> {}
}
