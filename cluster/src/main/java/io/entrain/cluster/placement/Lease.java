package io.entrain.cluster.placement;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What {@link NodeAllocation} knows about one run that has a supervisor. Not thread-safe. */
final class Lease {
  final String run;
  /** The nodes that hold its shards. No node is in two leases. */
  final Set<String> held = new HashSet<>();
  /** Why nodes cannot use its directory. They are asked again for each epoch. */
  final Map<String, String> excluded = new TreeMap<>();
  /** The nodes that did not answer its last probe, and nothing since. */
  final Set<String> silent = new HashSet<>();
  /** The nodes that became usable after it had got its nodes. */
  final Set<String> joined = new HashSet<>();
  final SlowNodes slowNodes = new SlowNodes();
  /** The nodes about which the run was told that they are slow. */
  final Set<String> reportedSlow = new HashSet<>();
  final RunSize size;
  /** The last number of nodes that the run was told to be its best one; 0: none. */
  int reportedSize;
  Phase phase = Phase.IDLE;
  /** What a job has last asked for; null: what its demand says. */
  Demand.@Nullable Work work;
  /** The question of its last request; null: there was none. */
  @Nullable
  MembershipProbe probe;
  /** A question to the nodes that they have not all answered. */
  @Nullable
  WritingTest writingTest;

  enum Phase {
    /** The run has not asked for nodes. */
    IDLE,
    /** The nodes were asked, and their answers do not suffice yet. */
    ASKING,
    /** All nodes have answered, but other runs have them. They are asked again when those of this run are free. */
    QUEUED,
    /** The run has its nodes. */
    ALLOCATED,
    /** The run was told to release its nodes at a checkpoint. */
    RELEASING,
    /** The run is a job that gets and returns nodes one at a time, by a {@link TaskLease}. */
    TASKS
  }

  Lease(String run, Duration sizeTrial) {
    this.run = run;
    size = new RunSize(sizeTrial);
  }

  MembershipProbe requireProbe() {
    return Objects.requireNonNull(probe);
  }

  boolean canUse(String node) {
    return !excluded.containsKey(node) && !silent.contains(node);
  }

  /** A node has answered that it can use the directory. */
  void readmit(String node) {
    boolean wasSilent = silent.remove(node);
    if (excluded.remove(node) != null || wasSilent) {
      joined.add(node);
    }
  }

  void allocate(Set<String> nodes) {
    phase = Phase.ALLOCATED;
    held.addAll(nodes);
    joined.clear();
    slowNodes.clear();
    size.beginEpoch();
  }

  /** Whether the run has asked for nodes and not got them. */
  boolean isWaiting() {
    return phase == Phase.ASKING || phase == Phase.QUEUED;
  }
}
