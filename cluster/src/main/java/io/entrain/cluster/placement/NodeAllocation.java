package io.entrain.cluster.placement;

import io.entrain.cluster.placement.Lease.Phase;
import io.entrain.cluster.placement.MembershipProbe.Decision;
import io.entrain.cluster.placement.NodeTable.Node;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.store.SharedDirectoryProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes the runs get, when they are asked, and when they may leave the cluster. {@link NodePlan} says which run should have
 * which node. A run that holds other nodes is told to release them at a checkpoint, and a run gets its nodes when no other run holds them.
 * The allocation gets what {@link NodeDirectory} learns, and returns the effects that the directory must carry out, in this order. It is
 * deterministic and free of I/O. Not thread-safe.
 *
 * @param <M> reference to the actor that manages a node
 */
final class NodeAllocation<M> {
  /** A run is told about nodes with which its loops take so many times longer, and again after they have been faster. */
  private static final double REPORTED_FACTOR = 2;

  private static final double FORGOTTEN_FACTOR = 1.5;

  private final PlacementSettings settings;
  private final String root;
  private final NodeTable<M> nodes;
  private final Leases leases;
  private final List<Effect<M>> effects = new ArrayList<>();
  /** By the ids of runs, in the order of the queue. */
  private final Map<String, Demand> demands = new LinkedHashMap<>();
  /** Why the nodes have too little memory for runs, by the ids of these. The plan leaves them out. */
  private final Map<String, String> shortages = new LinkedHashMap<>();
  /** By the ids of the runs whose lease is in the phase of tasks. */
  private final Map<String, TaskLease<M>> taskLeases = new LinkedHashMap<>();

  private NodePlan plan = NodePlan.EMPTY;
  private Schedule reported = new Schedule(List.of(), Map.of(), 0);

  /** Creates an allocation without nodes. {@code self}: address of this node, which counts as up; {@code root}: contains all runs. */
  NodeAllocation(String self, PlacementSettings settings, String root) {
    this.settings = settings;
    this.root = root;
    nodes = new NodeTable<>(self);
    leases = new Leases(settings.sizeTrial());
  }

  /** The nodes that have described themselves. */
  NodeTable<M> nodes() {
    return nodes;
  }

  /** What the runs hold. */
  Leases leases() {
    return leases;
  }

  /** These runs want nodes from now on, in this order. Other runs get none. */
  List<Effect<M>> demand(List<Demand> queue) {
    demands.clear();
    queue.forEach(demand -> demands.put(demand.run(), demand));
    return settle();
  }

  /** A run needs nodes; its earlier request ends. {@code probe}: new question for the nodes, whose file exists. */
  List<Effect<M>> request(String run, MembershipProbe probe) {
    return request(run, null, probe);
  }

  /** The same for a stage of a job. {@code work}: takes the place of that in its demand, unless it is null. */
  List<Effect<M>> request(String run, Demand.@Nullable Work work, MembershipProbe probe) {
    Lease lease = leases.open(run);
    endRequest(lease);
    lease.work = work;
    lease.probe = probe;
    if (work != null && work.tasks()) {
      taskLeases.put(run, new TaskLease<>(lease, nodes, effects::add));
    } else {
      ask(lease);
    }
    return settle();
  }

  /** The tasks of a job need this number of nodes from now on. {@code returned}: the nodes that it gives back. */
  List<Effect<M>> resizeTasks(String run, int wanted, List<String> returned) {
    TaskLease<M> tasks = taskLeases.get(run);
    if (tasks != null) {
      tasks.resize(wanted, returned);
      plan = plan.without(run, returned);
      dismissDrained();
    }
    return settle();
  }

  /** A run holds no shards any more. The plan keeps its nodes for its next epoch, as long as it has a demand. */
  List<Effect<M>> release(String run) {
    leases.find(run).ifPresent(this::endRequest);
    return settle();
  }

  /** The supervisor of a run has stopped. */
  List<Effect<M>> end(String run) {
    leases.find(run).ifPresent(this::endRequest);
    leases.remove(run);
    return settle();
  }

  /** The managers of all nodes that can be reached have changed. */
  List<Effect<M>> register(Collection<M> managers) {
    List<M> unknown = nodes.register(managers);
    leases.retainNodes(node -> nodes.get(node) != null);
    if (!unknown.isEmpty()) {
      effects.add(new Effect.Describe<>(unknown));
    }
    return settle();
  }

  /** A node has described itself. {@code now}: time of a monotonic clock. */
  List<Effect<M>> described(NodeFacts facts, M manager, Duration now) {
    if (nodes.describe(facts, manager)) {
      onNewcomer(facts.name());
      return settle();
    }
    for (Lease lease : leases.in(Phase.ASKING)) {
      if (lease.requireProbe().asked().contains(facts.name())) {
        lease.requireProbe().described(facts.name());
        evaluate(lease, now, false);
      }
    }
    return takeEffects();
  }

  /** A node has looked for the file of the probe with this nonce. */
  List<Effect<M>> read(String node, String nonce, SharedDirectoryProbe.Reading reading, Duration now) {
    for (TaskLease<M> tasks : taskLeases.values()) {
      if (tasks.hasProbe(nonce)) {
        return tasks.read(node, reading, plan, leases.held()) ? takeEffects() : settle();
      }
    }
    for (Lease lease : leases.in(Phase.ASKING)) {
      if (lease.requireProbe().nonce().equals(nonce)) {
        lease.requireProbe().read(node, reading);
        evaluate(lease, now, false);
      }
    }
    return takeEffects();
  }

  /** The time for answers to the probe of a run is over. */
  List<Effect<M>> timeout(String run, Duration now) {
    if (taskLeases.containsKey(run)) {
      taskLeases.get(run).timeout();
      return settle();
    }
    leases.find(run).filter(lease -> lease.phase == Phase.ASKING).ifPresent(lease -> evaluate(lease, now, true));
    return takeEffects();
  }

  List<Effect<M>> up(String address) {
    Set<String> before = nodes.available().keySet();
    if (nodes.up(address)) {
      nodes.available().keySet().stream().filter(node -> !before.contains(node)).forEach(this::onNewcomer);
    }
    return settle();
  }

  /** The node at an address has left the cluster or was removed from it. */
  List<Effect<M>> removed(String address) {
    nodes.removed(address);
    return settle();
  }

  /** Some time has passed since the plan has given more nodes to a run than it holds. */
  List<Effect<M>> rebalance(String run) {
    leases.find(run).filter(lease -> lease.phase == Phase.ALLOCATED).ifPresent(lease -> {
      List<String> more = gains(lease);
      if (!leases.holdersOf(more).isEmpty()) {
        effects.add(new Effect.RebalanceLater<>(run));
      } else if (!more.isEmpty()) {
        String names = String.join(", ", more);
        String arrival = names + (lease.joined.containsAll(more) ? " joined" : " became free");
        change(
            lease, lease.size.limit() == Integer.MAX_VALUE ? arrival : "it takes " + names + ", which may make it faster", Cause.PROGRESS);
      }
    });
    return takeEffects();
  }

  /** A known node must leave the cluster as soon as it holds no shards. */
  List<Effect<M>> drain(String node) {
    nodes.drain(node);
    leases.holderOf(node).ifPresentOrElse(lease -> change(lease, node + " is being drained", Cause.PREEMPTED), this::dismissDrained);
    return settle();
  }

  /**
   * Asks all nodes as a precaution whether they can write to the directories of the runs, or to the root if no run has nodes. A run gets an
   * answer only if its nodes change.
   */
  List<Effect<M>> testWriting() {
    for (Lease lease : leases.tested()) {
      if (lease.writingTest == null) {
        beginWritingTest(lease, lease.phase == Phase.IDLE ? root : lease.requireProbe().directory(), null);
      }
    }
    return takeEffects();
  }

  /** Asks all nodes whether they can write to the root. {@code failure}: why the files of the run could not be written. */
  List<Effect<M>> testWriting(String run, Failure failure) {
    beginWritingTest(leases.open(run), root, failure);
    return takeEffects();
  }

  /** A node can write to a directory, or cannot because of {@code problem}. */
  List<Effect<M>> writingTested(String node, String directory, String problem) {
    for (Lease lease : leases.all()) {
      WritingTest test = lease.writingTest;
      if (test != null && test.directory().equals(directory)) {
        test.answered(node, problem);
        if (test.isComplete()) {
          endWritingTest(lease, test);
          adjust();
        }
      }
    }
    return takeEffects();
  }

  /** The time for answers to {@link Effect.TestWriting} is over. */
  List<Effect<M>> writingTimeout(String run) {
    leases.find(run).ifPresent(lease -> {
      if (lease.writingTest != null) {
        endWritingTest(lease, lease.writingTest);
        adjust();
      }
    });
    return takeEffects();
  }

  private void beginWritingTest(Lease lease, String directory, @Nullable Failure failure) {
    var asked = nodes.staying();
    lease.writingTest = new WritingTest(directory, asked.keySet(), failure);
    effects.add(new Effect.TestWriting<>(lease.run, directory, asked.values().stream().map(Node::manager).toList()));
  }

  private void endWritingTest(Lease lease, WritingTest test) {
    lease.writingTest = null;
    Map<String, String> problems = test.problems();
    String leader = nodes.leader().filter(problems::containsKey).orElse(null);
    if (leader != null && test.writing().stream().anyMatch(nodes::mayLead)) {
      String message = "%s leads the runs, but it %s; another node takes over".formatted(leader, problems.get(leader));
      answer(lease, new NodeProtocol.Waiting(message));
      effects.add(new Effect.HandOver<>(message));
      return;
    }
    test.writing().forEach(lease::readmit);
    Map<String, String> added = new TreeMap<>();
    problems.forEach((node, problem) -> {
      if (lease.excluded.put(node, "it " + problem) == null) {
        added.put(node, "it " + problem);
        noticeLeftOut(lease, node, "it " + problem);
      }
    });
    if (test.failure().isPresent()) {
      Failure failure = test.failure().get();
      answer(lease, problems.isEmpty() ? new NodeProtocol.Unusable(failure) : new NodeProtocol.LeftOut(failure.message()));
    } else if (added.keySet().stream().anyMatch(lease.held::contains)) {
      change(lease, NodeTable.leftOut(added), Cause.DISK);
    }
  }

  private void noticeLeftOut(Lease lease, String node, String reason) {
    answer(lease, new NodeProtocol.Noticed(NodeTable.leftOut(Map.of(node, reason)), Cause.DISK));
  }

  /** The nodes of a run have completed a loop. */
  List<Effect<M>> waited(String run, LoopWaits loop) {
    leases.find(run).ifPresent(lease -> {
      lease.slowNodes.add(loop);
      lease.slowNodes.delays().forEach((node, delay) -> onDelay(lease, node, delay));
      Demand demand = demands.get(run);
      boolean elastic = demand != null && demand.nodes() == 0 && settings.sizeTrial().isPositive();
      if (elastic && lease.phase == Phase.ALLOCATED && lease.size.add(loop, lease.held.size(), plan.fewestOf(run), mostOf(lease))) {
        resize(lease);
      }
    });
    return takeEffects();
  }

  private int mostOf(Lease lease) {
    return Math.min(plan.mostOf(lease.run), lease.work == null ? Integer.MAX_VALUE : lease.work.usefulNodes());
  }

  /** Lets a run that was measured give up nodes or grow, or tells it why it leaves free nodes unused. */
  private void resize(Lease lease) {
    int held = lease.held.size();
    int most = mostOf(lease);
    replan();
    if (plan.nodesOf(lease.run).size() < held) {
      change(lease, "it gives up nodes, because " + lease.size.reason(held), Cause.PROGRESS);
    } else if (lease.size.limit() == held && held < most && lease.reportedSize != held) {
      lease.reportedSize = held;
      String message = "the run uses %d of the %d nodes that it could get: %s".formatted(held, most, lease.size.reason(held));
      answer(lease, new NodeProtocol.Noticed(message, Cause.PROGRESS));
    }
    adjust();
  }

  private void onDelay(Lease lease, String node, double delay) {
    double factor = SlowNodes.factor(delay);
    if (factor >= REPORTED_FACTOR && lease.reportedSlow.add(node)) {
      String message = "the other nodes wait for %s in %.0f %% of the time; without it, loops could be %.1f times as fast"
          .formatted(node, 100 * delay, factor);
      answer(lease, new NodeProtocol.Noticed(message, Cause.PROGRESS));
    } else if (factor < FORGOTTEN_FACTOR) {
      lease.reportedSlow.remove(node);
    }
    if (settings.slowestFactor() > 0 && factor >= settings.slowestFactor() && canSpare(lease, node)) {
      String reason = "loops take %.1f times longer with it, and at most %s is allowed; restart it to use it again"
          .formatted(factor, settings.slowestFactor());
      nodes.leaveOut(node, reason);
      change(lease, NodeTable.leftOut(Map.of(node, reason)), Cause.PROGRESS);
      adjust();
    }
  }

  /** Whether a run holds a node, and the cluster has enough others for it. */
  private boolean canSpare(Lease lease, String node) {
    Demand demand = demands.get(lease.run);
    long usable = nodes.available().keySet().stream().filter(lease::canUse).count();
    return lease.held.contains(node) && usable > Math.max(settings.minNodes(), demand == null ? 0 : demand.nodes());
  }

  private void endRequest(Lease lease) {
    if (taskLeases.remove(lease.run) != null || lease.isWaiting()) {
      effects.add(new Effect.EndProbe<>(lease.run, lease.requireProbe()));
    }
    leases.release(lease);
    dismissDrained();
  }

  private void ask(Lease lease) {
    var available = nodes.available();
    lease.phase = Phase.ASKING;
    lease.requireProbe().begin(available.keySet());
    effects.add(new Effect.Ask<>(lease.run, lease.requireProbe(), available.values().stream().map(Node::manager).toList()));
  }

  private void onNewcomer(String node) {
    for (Lease lease : leases.all()) {
      lease.silent.remove(node);
      lease.joined.add(node);
      if (lease.phase == Phase.ASKING) {
        ask(lease);
      }
    }
  }

  private void evaluate(Lease lease, Duration now, boolean timedOut) {
    MembershipProbe probe = lease.requireProbe();
    switch (probe.decide(nodes.available().keySet(), lease.excluded.keySet(), settings, now, timedOut)) {
      case Decision.Pending _ -> {}
      case Decision.Granted(Set<String> usable, Map<String, String> excluded) -> onAnswers(lease, usable, excluded);
      case Decision.Waiting(String reason, boolean isNew) -> {
        if (isNew) {
          answer(lease, new NodeProtocol.Waiting(reason));
        }
      }
      case Decision.Refused(Failure failure) -> {
        endRequest(lease);
        answer(lease, new NodeProtocol.Unusable(failure));
        adjust();
      }
    }
    if (timedOut && lease.phase == Phase.ASKING) {
      ask(lease);
    }
  }

  /** Gives a run its nodes if they are free. While it waits, nodes that it cannot use are asked again and again. */
  private void onAnswers(Lease lease, Set<String> usable, Map<String, String> excluded) {
    usable.forEach(lease::readmit);
    lease.excluded.putAll(excluded);
    Set<String> available = nodes.available().keySet();
    available.stream().filter(node -> !usable.contains(node) && !excluded.containsKey(node)).forEach(lease.silent::add);
    replan();
    if (isFree(lease)) {
      excluded.forEach((node, reason) -> noticeLeftOut(lease, node, reason));
      effects.add(new Effect.EndProbe<>(lease.run, lease.requireProbe()));
      lease.allocate(plan.nodesOf(lease.run));
      effects.add(new Effect.Grant<>(lease.run, nodes.known().stream().filter(node -> lease.held.contains(node.facts().name())).toList()));
    } else if (usable.containsAll(available)) {
      lease.phase = Phase.QUEUED;
    }
    adjust();
  }

  /** Whether the plan has nodes for a run, and no run holds them. */
  private boolean isFree(Lease lease) {
    Set<String> planned = plan.nodesOf(lease.run);
    return !planned.isEmpty() && leases.holdersOf(planned).isEmpty();
  }

  /** The nodes that the plan has for a run, and that it does not hold. */
  private List<String> gains(Lease lease) {
    return plan.nodesOf(lease.run).stream().filter(node -> !lease.held.contains(node)).toList();
  }

  /** Renews the plan. Runs grow after a while, so that nodes that join or become free together cause only one interruption. */
  private void replan() {
    NodePlan before = plan;
    List<NodeFacts> available = nodes.available().values().stream().map(Node::facts).toList();
    shortages.clear();
    for (Demand demand : demands.values()) {
      leases.workOf(demand).shortage(available, demand.nodes()).ifPresent(message -> shortages.put(demand.run(), message));
    }
    plan = plan.next(leases.needs(demands.values().stream().filter(demand -> !shortages.containsKey(demand.run())).toList(), available));
    for (Lease lease : leases.in(Phase.ALLOCATED)) {
      if (!before.nodesOf(lease.run).containsAll(gains(lease))) {
        effects.add(new Effect.RebalanceLater<>(lease.run));
      }
    }
  }

  /** Renews the plan, and takes the steps towards it that are possible now. A run without a demand is about to release its nodes. */
  private void adjust() {
    replan();
    Set<String> available = nodes.available().keySet();
    for (Lease lease : leases.in(Phase.ALLOCATED)) {
      Set<String> planned = plan.nodesOf(lease.run);
      List<String> lost = available.stream().filter(node -> lease.held.contains(node) && !planned.contains(node)).toList();
      if (!lost.isEmpty() && demands.containsKey(lease.run)) {
        List<String> takers = lost.stream().flatMap(node -> plan.ownerOf(node).stream()).distinct().toList();
        change(
            lease, "it gives up " + String.join(", ", lost) + (takers.isEmpty() ? "" : " for " + NodePlan.named(takers)), Cause.PROGRESS);
      }
    }
    Set<String> held = leases.held();
    demands.keySet().stream().map(taskLeases::get).filter(Objects::nonNull).forEach(tasks -> tasks.follow(plan, held));
    leases.in(Phase.QUEUED).forEach(this::refuseIfTooLarge);
    leases.in(Phase.QUEUED).stream().filter(this::isFree).forEach(this::ask);
    Schedule schedule = leases.schedule(plan, shortages, available.size(), settings.minNodes());
    if (!schedule.equals(reported)) {
      reported = schedule;
      effects.add(new Effect.Report<>(schedule));
    }
  }

  /** A run that is too large waits if it has had nodes before, or if a lost node may return. */
  private void refuseIfTooLarge(Lease lease) {
    String shortage = shortages.get(lease.run);
    if (shortage != null && !Objects.requireNonNull(demands.get(lease.run)).begun() && !nodes.isIncomplete()) {
      endRequest(lease);
      answer(lease, new NodeProtocol.Unusable(new Failure(FailureKind.OUT_OF_MEMORY, shortage, null)));
    }
  }

  /** Tells a run to release its nodes at a checkpoint. Tasks lose single nodes instead, when the plan is renewed. */
  private void change(Lease lease, String reason, Cause cause) {
    if (lease.phase != Phase.TASKS) {
      lease.phase = Phase.RELEASING;
      answer(lease, new NodeProtocol.Changed(reason, cause));
    }
  }

  private void answer(Lease lease, NodeProtocol.Answer answer) {
    effects.add(new Effect.Answer<>(lease.run, answer));
  }

  private void dismissDrained() {
    List<M> drained = nodes.drained(leases.held());
    if (!drained.isEmpty()) {
      effects.add(new Effect.Dismiss<>(drained));
    }
  }

  private List<Effect<M>> settle() {
    adjust();
    return takeEffects();
  }

  private List<Effect<M>> takeEffects() {
    List<Effect<M>> taken = List.copyOf(effects);
    effects.clear();
    return taken;
  }
}
