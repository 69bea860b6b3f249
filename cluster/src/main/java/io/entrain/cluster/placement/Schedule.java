package io.entrain.cluster.placement;

import java.util.List;
import java.util.Map;

/**
 * What the scheduler learns about the division of the nodes.
 *
 * @param placed ids of the runs that need a supervisor, in the order of the queue
 * @param waits by the ids of runs. A placed run waits while other runs still hold its nodes
 */
public record Schedule(List<String> placed, Map<String, Wait> waits) {
  public static final Schedule EMPTY = new Schedule(List.of(), Map.of());
}
