package io.entrain.cluster.placement;

import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.protocol.NodeFacts;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A run that wants nodes.
 *
 * @param run id of the run
 * @param nodes fixed number of nodes; 0: those into whose memory the network fits, and free ones that make it faster
 * @param begun whether it has had nodes before. If they have too little memory now, it waits for more instead of failing
 */
public record Demand(String run, int nodes, Work work, boolean begun) {
  /**
   * What the nodes are wanted for. That of a job changes from stage to stage.
   *
   * @param maxNodes the largest number of nodes that it has work for
   * @param firstNode the node of the process that runs the stages of the job, which should be among them; empty: none
   * @param tasks whether the nodes run independent tasks, for which a fixed number of nodes is only a maximum
   */
  public record Work(Footprint footprint, int maxNodes, String firstNode, boolean tasks) {
    /** The shards of a network. */
    public static Work ofShards(Footprint network, String firstNode) {
      return new Work(network, Integer.MAX_VALUE, firstNode, false);
    }

    /** A stage of a job that runs in one separate process, with a separate heap. */
    public static Work ofProcess(String firstNode) {
      return new Work(Footprint.UNKNOWN, 1, firstNode, false);
    }

    public static Work ofTasks(int nodes, String firstNode) {
      return new Work(Footprint.UNKNOWN, nodes, firstNode, true);
    }

    /** A node with the heap that it has for this work. */
    NodeFacts on(NodeFacts node) {
      return node.name().equals(firstNode) ? node.besideJob() : node;
    }

    /** Why the nodes have too little memory; empty if they have enough. {@code count}: the number that may be used; 0: all. */
    Optional<String> shortage(Collection<Member> nodes, int count) {
      return footprint.shortage(nodes.stream().map(node -> on(node.facts())).toList(), count);
    }

    /** For each of these nodes, the number of neurons that fit there. The fastest node comes first. */
    Map<String, Integer> room(Collection<Member> nodes) {
      Comparator<NodeFacts> fastestFirst =
          Comparator.comparingDouble((NodeFacts node) -> footprint.seconds(node.capacity()))
              .thenComparingInt(node -> -node.capacity().threads());
      Map<String, Integer> room = new LinkedHashMap<>();
      for (NodeFacts node : nodes.stream().map(Member::facts).sorted(fastestFirst).toList()) {
        room.put(node.name(), footprint.fitting(on(node)));
      }
      return room;
    }

    /** An estimate of the largest number of nodes that make it faster, if all are as fast as the fastest of these. */
    int usefulNodes(Collection<Member> nodes) {
      double secondsOnOne = nodes.stream().mapToDouble(node -> footprint.seconds(node.facts().capacity())).min().orElse(0);
      return footprint.speed().usefulNodes(secondsOnOne, footprint.usefulNodes());
    }
  }
}
