package io.entrain.cluster.placement;

import io.entrain.cluster.run.store.SharedDirectoryProbe;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Moves the nodes of a job that runs tasks towards the {@link NodePlan}, one node at a time. A node is granted when it is free and has
 * shown that it sees the data directory. Not thread-safe.
 *
 * @param <M> reference to the actor that manages a node
 */
final class TaskLease<M> {
  private final Lease lease;
  private final NodeTable<M> nodes;
  private final Consumer<Effect<M>> effects;
  /** The nodes that have not answered the probe yet. */
  private final Set<String> asked = new HashSet<>();
  /** The nodes that the job was told to return. */
  private final Set<String> reclaimed = new HashSet<>();
  private int reportedSize = -1;

  /** {@code lease}: its work must be tasks. */
  TaskLease(Lease lease, NodeTable<M> nodes, Consumer<Effect<M>> effects) {
    this.lease = lease;
    this.nodes = nodes;
    this.effects = effects;
    lease.phase = Lease.Phase.TASKS;
    lease.held.add(work().preferred());
  }

  private Demand.Work work() {
    return Objects.requireNonNull(lease.work);
  }

  /** The job needs this number of nodes from now on, and gives some back. */
  void resize(int wanted, List<String> returned) {
    if (wanted > work().usefulNodes()) {
      reportedSize = -1; // the next step of a job waits for the size, even if it stays the same
    }
    lease.work = Demand.Work.ofTasks(wanted, returned.contains(work().preferred()) ? "" : work().preferred())
        .needing(work().minJobHeapBytes());
    returned.forEach(lease.held::remove);
    returned.forEach(reclaimed::remove);
  }

  /** Takes the steps towards a plan that are possible now. {@code held}: the nodes of all runs. */
  void follow(NodePlan plan, Set<String> held) {
    Set<String> planned = plan.nodesOf(lease.run);
    for (String node : new TreeSet<>(lease.held)) {
      // A node that cannot be reached may be back before it counts as lost.
      if (!planned.contains(node) && nodes.get(node) != null && reclaimed.add(node)) {
        answer(new NodeProtocol.Reclaimed(node, whyReclaimed(node, plan)));
      }
    }
    if (planned.size() != reportedSize) {
      reportedSize = planned.size();
      answer(new NodeProtocol.Planned(reportedSize));
    }
    List<String> free = planned.stream().filter(node -> wantsMore() && !held.contains(node) && !asked.contains(node)).toList();
    if (!free.isEmpty()) {
      asked.addAll(free);
      effects.accept(new Effect.Ask<>(lease.run, lease.requireProbe(), free.stream().map(node -> known(node).manager()).toList()));
    }
  }

  private String whyReclaimed(String node, NodePlan plan) {
    if (nodes.isDraining(node)) {
      return node + " is being drained";
    }
    String problem = lease.excluded.get(node);
    return problem != null
        ? NodeTable.leftOut(Map.of(node, problem))
        : "it gives up " + node + plan.ownerOf(node).map(run -> " for run " + run).orElse("");
  }

  boolean hasProbe(String nonce) {
    return lease.requireProbe().nonce().equals(nonce);
  }

  /** A node has answered the probe. Returns whether the job gets it. {@code held}: the nodes of all runs. */
  boolean read(String node, SharedDirectoryProbe.Reading reading, NodePlan plan, Set<String> held) {
    if (!asked.remove(node)) {
      return false;
    }
    reading.obstacle().ifPresent(obstacle -> lease.excluded.put(node, obstacle));
    boolean granted = plan.nodesOf(lease.run).contains(node) && !held.contains(node) && lease.canUse(node) && wantsMore();
    if (granted) {
      lease.held.add(node);
      effects.accept(new Effect.GrantOne<>(lease.run, known(node)));
    }
    return granted;
  }

  /** The nodes that have not answered in time are left out until they answer a test of writing. */
  void timeout() {
    lease.silent.addAll(asked);
    asked.clear();
  }

  private boolean wantsMore() {
    return lease.held.size() < work().usefulNodes();
  }

  private NodeTable.Node<M> known(String node) {
    return Objects.requireNonNull(nodes.get(node));
  }

  private void answer(NodeProtocol.Answer answer) {
    effects.accept(new Effect.Answer<>(lease.run, answer));
  }
}
