package io.entrain.cluster.protocol;

import io.entrain.training.checkpoint.CheckpointId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that a node needs to know to take part in an epoch.
 *
 * @param run id of the run
 * @param epoch number of the epoch, ascending within a run
 * @param directory data directory, absolute
 * @param parametersDigest digest of the parameters as the supervisor has read them
 * @param node number of the node that receives this order
 * @param nodes all nodes of the epoch, ascending by number
 * @param restore checkpoint to start from; null: start from the beginning
 * @param trials the name of the folder with the trials that an epoch of {@link EpochKind#TRIALS} simulates; null for others
 */
public record EpochOrder(
    String run,
    long epoch,
    String directory,
    String parametersDigest,
    int node,
    List<NodeShare> nodes,
    EpochKind kind,
    @Nullable CheckpointId restore, @Nullable String trials) {
  public EpochOrder {
    nodes = List.copyOf(nodes);
  }

  /** The share of the node that receives this order. */
  public NodeShare own() {
    return nodes.get(node);
  }

  /** The order for another node of the same epoch. */
  public EpochOrder of(int other) {
    return new EpochOrder(run, epoch, directory, parametersDigest, other, nodes, kind, restore, trials);
  }

  @Override
  public String toString() {
    return "epoch " + epoch + " of run " + run;
  }
}
