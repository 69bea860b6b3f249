package io.entrain.cluster.placement;

import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.protocol.NodeFacts;
import java.util.List;
import java.util.Optional;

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
   * @param preferred the node that runs the process of the job, and should be among them; empty: none
   * @param tasks whether the nodes run independent tasks, so that each of them can come and go without interrupting the others
   * @param minJobHeapBytes nodes whose jobs have a smaller heap are left out
   */
  public record Work(Footprint footprint, int usefulNodes, String preferred, boolean tasks, long minJobHeapBytes) {
    /** A stage of a job that runs in one process, which has a heap of its own. */
    public static final Work ONE_PROCESS = new Work(Footprint.UNKNOWN, 1, "");

    /** Work that all of its nodes do together. */
    public Work(Footprint footprint, int usefulNodes, String preferred) {
      this(footprint, usefulNodes, preferred, false, 0);
    }

    /** Tasks for this number of nodes. {@code node}: the one that the job has, and keeps at first. */
    public static Work ofTasks(int nodes, String node) {
      return new Work(Footprint.UNKNOWN, nodes, node, true, 0);
    }

    /** The same work, only on nodes whose jobs have at least this heap. */
    public Work needing(long jobHeapBytes) {
      return new Work(footprint, usefulNodes, preferred, tasks, jobHeapBytes);
    }

    /** The nodes as this work can use them. */
    List<NodeFacts> nodes(List<NodeFacts> available) {
      return available.stream().filter(node -> node.jobHeapBytes() >= minJobHeapBytes).map(this::on).toList();
    }

    /** A node with the heap that it has for this work. */
    NodeFacts on(NodeFacts node) {
      return node.name().equals(preferred) ? node.besideJob() : node;
    }

    /** Why the nodes have too little memory; empty if they have enough. {@code count}: the number that may be used; 0: all. */
    Optional<String> shortage(List<NodeFacts> available, int count) {
      if (!available.isEmpty() && nodes(available).isEmpty()) {
        return Optional.of("out of memory: the job needs a node with a job-heap of at least " + (minJobHeapBytes >> 20) + " MiB");
      }
      return footprint.shortage(nodes(available), count);
    }

    /** A training, whose best number of nodes is measured. */
    public static Work of(Footprint footprint) {
      return new Work(footprint, Integer.MAX_VALUE, "");
    }
  }
}
