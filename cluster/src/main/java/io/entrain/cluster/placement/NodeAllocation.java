package io.entrain.cluster.placement;

import io.entrain.cluster.placement.MembershipProbe.Decision;
import io.entrain.cluster.placement.NodeTable.Node;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.store.SharedDirectoryProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes the active run gets, when they are asked, and when they may leave the cluster. It gets what {@link NodeDirectory}
 * learns, and returns the effects that the directory must carry out, in this order. It has no clock, files or actors of its own. Not
 * thread-safe.
 *
 * @param <M> reference to the actor that manages a node
 */
final class NodeAllocation<M> {
  /** The run is told about nodes with which its loops take so many times longer, and again after they have been faster. */
  private static final double REPORTED_FACTOR = 2;

  private static final double FORGOTTEN_FACTOR = 1.5;

  private final PlacementSettings settings;
  private final NodeTable<M> nodes;
  private final List<Effect<M>> effects = new ArrayList<>();
  private final SlowNodes slowNodes = new SlowNodes();
  private Phase phase = Idle.IDLE;
  /** A question to the nodes that they have not all answered. */
  private @Nullable WritingTest writingTest;
  /** The nodes about which the run was told that they are slow. */
  private final Set<String> reportedSlow = new HashSet<>();

  /** Creates an allocation without nodes. {@code self}: address of this node, which counts as up. */
  NodeAllocation(String self, PlacementSettings settings) {
    this.settings = settings;
    nodes = new NodeTable<>(self);
  }

  /** What the directory must do. */
  sealed interface Effect<M> {
    /** Ask nodes to describe themselves. */
    record Describe<M>(List<M> managers) implements Effect<M> {}

    /** Ask nodes to describe themselves and whether they see the file of the probe, and wait for the answers for a limited time. */
    record Ask<M>(MembershipProbe probe, List<M> managers) implements Effect<M> {}

    /** Delete the file of the probe, and do not wait for answers any more. */
    record EndProbe<M>(MembershipProbe probe) implements Effect<M> {}

    /** Give these nodes to the run. */
    record Grant<M>(List<Node<M>> granted) implements Effect<M> {}

    /** Send another answer to the run. */
    record Answer<M>(NodeProtocol.Answer answer) implements Effect<M> {}

    /** Call {@link #rebalance} after {@link PlacementSettings#rebalanceAfter}. */
    record RebalanceLater<M>() implements Effect<M> {}

    /** Ask nodes whether they can write to the directory of the run, or to the root if there is none, and wait for a limited time. */
    record TestWriting<M>(List<M> managers) implements Effect<M> {}

    /** End this node, so that another one leads the runs. */
    record HandOver<M>(String reason) implements Effect<M> {}

    /** Make nodes leave the cluster. They hold no shards. */
    record Dismiss<M>(List<M> managers) implements Effect<M> {}
  }

  private sealed interface Phase {}

  private enum Idle implements Phase {
    /** No run needs nodes. */
    IDLE
  }

  /** The nodes were asked, and their answers do not suffice yet. */
  private record Asking(MembershipProbe probe) implements Phase {}

  /** The run has its nodes. */
  private enum Allocated implements Phase {
    ALLOCATED
  }

  /** The nodes that have described themselves. */
  NodeTable<M> nodes() {
    return nodes;
  }

  /** A run needs nodes; an earlier request ends. {@code probe}: new question for the nodes, whose file exists. */
  List<Effect<M>> request(MembershipProbe probe) {
    endRequest();
    phase = new Asking(probe);
    ask(probe);
    return takeEffects();
  }

  /** The run needs no nodes any more. */
  List<Effect<M>> release() {
    endRequest();
    return takeEffects();
  }

  /** The managers of all nodes that can be reached have changed. */
  List<Effect<M>> register(Collection<M> managers) {
    List<M> unknown = nodes.register(managers);
    if (!unknown.isEmpty()) {
      effects.add(new Effect.Describe<>(unknown));
    }
    return takeEffects();
  }

  /** A node has described itself. {@code now}: time of a monotonic clock. */
  List<Effect<M>> described(NodeFacts facts, M manager, Duration now) {
    boolean becameAvailable = nodes.describe(facts, manager);
    if (phase instanceof Asking(MembershipProbe probe) && probe.asked().contains(facts.name())) {
      probe.described(facts.name());
      evaluate(probe, now, false);
    } else if (becameAvailable) {
      onNewcomer();
    }
    return takeEffects();
  }

  /** A node has looked for the file of a probe. */
  List<Effect<M>> read(String node, SharedDirectoryProbe.Reading reading, Duration now) {
    if (phase instanceof Asking(MembershipProbe probe)) {
      probe.read(node, reading);
      evaluate(probe, now, false);
    }
    return takeEffects();
  }

  /** The time for answers is over. */
  List<Effect<M>> timeout(Duration now) {
    if (phase instanceof Asking(MembershipProbe probe)) {
      evaluate(probe, now, true);
    }
    return takeEffects();
  }

  List<Effect<M>> up(String address) {
    if (nodes.up(address)) {
      onNewcomer();
    }
    return takeEffects();
  }

  /** The node at an address has left the cluster or was removed from it. */
  void removed(String address) {
    nodes.removed(address);
  }

  /** Some time has passed since a node joined while a run had its nodes. */
  List<Effect<M>> rebalance() {
    if (phase == Allocated.ALLOCATED && !nodes.unused().isEmpty()) {
      answer(new NodeProtocol.Changed(String.join(", ", nodes.unused()) + " joined", Cause.PROGRESS));
    }
    return takeEffects();
  }

  /** A known node must leave the cluster as soon as it holds no shards. */
  List<Effect<M>> drain(String node) {
    nodes.drain(node);
    if (nodes.isReserved(node)) {
      answer(new NodeProtocol.Changed(node + " is being drained", Cause.PREEMPTED));
    } else {
      dismissDrained();
    }
    return takeEffects();
  }

  /**
   * Asks all nodes whether they can write.
   *
   * @param failure why the files of the run could not be written; null: as a precaution. The run then gets an answer only if nodes change
   */
  List<Effect<M>> testWriting(@Nullable Failure failure) {
    if (failure != null || writingTest == null) {
      var asked = nodes.staying();
      writingTest = new WritingTest(asked.keySet(), failure);
      effects.add(new Effect.TestWriting<>(asked.values().stream().map(Node::manager).toList()));
    }
    return takeEffects();
  }

  /** A node can write, or cannot because of {@code problem}. */
  List<Effect<M>> writingTested(String node, String problem) {
    if (writingTest != null) {
      writingTest.answered(node, problem);
      if (writingTest.isComplete()) {
        endWritingTest(writingTest);
      }
    }
    return takeEffects();
  }

  /** The time for answers to {@link Effect.TestWriting} is over. */
  List<Effect<M>> writingTimeout() {
    if (writingTest != null) {
      endWritingTest(writingTest);
    }
    return takeEffects();
  }

  private void endWritingTest(WritingTest test) {
    writingTest = null;
    Map<String, String> problems = test.problems();
    String leader = nodes.leader().filter(problems::containsKey).orElse(null);
    if (leader != null && test.writing().stream().anyMatch(nodes::mayLead)) {
      String message = "%s leads the runs, but it %s; another node takes over".formatted(leader, problems.get(leader));
      answer(new NodeProtocol.Waiting(message));
      effects.add(new Effect.HandOver<>(message));
      return;
    }
    boolean readmitted = test.writing().stream().filter(nodes::readmit).count() > 0;
    Map<String, String> added = new TreeMap<>();
    problems.forEach((node, problem) -> {
      if (exclude(node, "it " + problem)) {
        added.put(node, "it " + problem);
      }
    });
    if (test.failure().isPresent()) {
      answer(
          problems.isEmpty()
              ? new NodeProtocol.Unusable(test.failure().get())
              : new NodeProtocol.LeftOut(test.failure().get().message()));
    } else if (phase == Allocated.ALLOCATED && added.keySet().stream().anyMatch(nodes::isReserved)) {
      answer(new NodeProtocol.Changed(NodeTable.leftOut(added), Cause.DISK));
    } else if (phase == Allocated.ALLOCATED && readmitted) {
      effects.add(new Effect.RebalanceLater<>());
    }
  }

  /** Excludes a node, and says so if this is new. */
  private boolean exclude(String node, String reason) {
    boolean isNew = nodes.exclude(node, reason);
    if (isNew) {
      answer(new NodeProtocol.Noticed(NodeTable.leftOut(Map.of(node, reason)), Cause.DISK));
    }
    return isNew;
  }

  /** The nodes of the run have completed a loop. */
  List<Effect<M>> waited(LoopWaits loop) {
    slowNodes.add(loop);
    slowNodes.delays().forEach((node, delay) -> {
      double factor = SlowNodes.factor(delay);
      if (factor >= REPORTED_FACTOR && reportedSlow.add(node)) {
        String message = "the other nodes wait for %s in %.0f %% of the time; without it, loops could be %.1f times as fast"
            .formatted(node, 100 * delay, factor);
        answer(new NodeProtocol.Noticed(message, Cause.PROGRESS));
      } else if (factor < FORGOTTEN_FACTOR) {
        reportedSlow.remove(node);
      }
      if (settings.slowestFactor() > 0 && factor >= settings.slowestFactor() && nodes.canSpare(node, settings.minNodes())) {
        String reason = "loops take %.1f times longer with it, and at most %s is allowed; restart it to use it again"
            .formatted(factor, settings.slowestFactor());
        nodes.leaveOut(node, reason);
        answer(new NodeProtocol.Changed(NodeTable.leftOut(Map.of(node, reason)), Cause.PROGRESS));
      }
    });
    return takeEffects();
  }

  /** For each node of the run, the part of the time for which the others wait because of it; empty if it is not known. */
  Map<String, Double> delays() {
    return slowNodes.delays();
  }

  private void endRequest() {
    if (phase instanceof Asking(MembershipProbe probe)) {
      effects.add(new Effect.EndProbe<>(probe));
    }
    phase = Idle.IDLE;
    nodes.release();
    dismissDrained();
  }

  private void ask(MembershipProbe probe) {
    var available = nodes.available();
    probe.begin(available.keySet());
    effects.add(new Effect.Ask<>(probe, available.values().stream().map(Node::manager).toList()));
  }

  private void onNewcomer() {
    switch (phase) {
      case Idle _ -> {}
      case Asking(MembershipProbe probe) -> ask(probe);
      case Allocated _ -> effects.add(new Effect.RebalanceLater<>());
    }
  }

  private void evaluate(MembershipProbe probe, Duration now, boolean timedOut) {
    switch (probe.decide(nodes.available().keySet(), nodes.excluded(), settings, now, timedOut)) {
      case Decision.Pending _ -> {}
      case Decision.Granted(Set<String> granted, Map<String, String> excluded) -> {
        effects.add(new Effect.EndProbe<>(probe));
        phase = Allocated.ALLOCATED;
        slowNodes.clear();
        granted.forEach(nodes::readmit);
        excluded.forEach((node, reason) -> {
          nodes.exclude(node, reason);
          answer(new NodeProtocol.Noticed(NodeTable.leftOut(Map.of(node, reason)), Cause.DISK));
        });
        effects.add(new Effect.Grant<>(nodes.reserve(granted)));
      }
      case Decision.Waiting(String reason, boolean isNew) -> {
        if (isNew) {
          answer(new NodeProtocol.Waiting(reason));
        }
        if (timedOut) {
          ask(probe);
        }
      }
      case Decision.Refused(Failure failure) -> {
        effects.add(new Effect.EndProbe<>(probe));
        phase = Idle.IDLE;
        answer(new NodeProtocol.Unusable(failure));
      }
    }
  }

  private void answer(NodeProtocol.Answer answer) {
    effects.add(new Effect.Answer<>(answer));
  }

  private void dismissDrained() {
    List<M> drained = nodes.drained();
    if (!drained.isEmpty()) {
      effects.add(new Effect.Dismiss<>(drained));
    }
  }

  private List<Effect<M>> takeEffects() {
    List<Effect<M>> taken = List.copyOf(effects);
    effects.clear();
    return taken;
  }
}
