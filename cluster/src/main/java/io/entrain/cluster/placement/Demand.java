package io.entrain.cluster.placement;

import io.entrain.cluster.memory.Footprint;

/**
 * A run that wants nodes.
 *
 * @param run id of the run
 * @param nodes fixed number of nodes; 0: at least those into whose memory the network fits, and more if they are free
 * @param begun whether it has had nodes before. If they have too little memory now, it waits for more instead of failing
 */
public record Demand(String run, int nodes, Work work, boolean begun) {
  /** A training that has not begun. */
  public Demand(String run, int nodes, Footprint footprint) {
    this(run, nodes, Work.of(footprint), false);
  }

  /**
   * What the nodes are wanted for. That of a job changes from stage to stage.
   *
   * @param usefulNodes the largest number of nodes that can make it faster
   * @param preferred the node that should be among them; empty: none
   */
  public record Work(Footprint footprint, int usefulNodes, String preferred) {
    /** A stage of a job that runs in one process, which has a heap of its own. */
    public static final Work ONE_PROCESS = new Work(Footprint.UNKNOWN, 1, "");

    /** A training, whose best number of nodes is measured. */
    public static Work of(Footprint footprint) {
      return new Work(footprint, Integer.MAX_VALUE, "");
    }
  }
}
