package io.entrain.cluster.placement;

import io.entrain.cluster.placement.NodePlan.Need;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.FailureKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides for {@link NodeDirectory}. A message only changes what it knows. {@link #reconcile} then renews the {@link NodePlan}, and lets
 * each {@link Lease} compare its nodes with the plan. So a node that is lost, joins or is drained needs no special handling, and neither
 * does a run that arrives or ends. It is deterministic and free of I/O. Not thread-safe.
 */
final class NodeAllocation {
  private final PlacementSettings settings;
  private final NodeTable nodes;
  private final RootCheck root;
  private final List<Effect> effects = new ArrayList<>();
  /** By the ids of runs, in the order of the queue. */
  private final Map<String, Demand> demands = new LinkedHashMap<>();
  /** By the ids of the runs that have asked for nodes. */
  private final Map<String, Lease> leases = new LinkedHashMap<>();
  private final Set<Member> dismissed = new HashSet<>();
  private NodePlan plan = NodePlan.EMPTY;
  private Schedule reported = Schedule.EMPTY;
  private Duration now = Duration.ZERO;

  /** Creates an allocation without nodes. {@code self}: address of this node, which counts as up; {@code root}: contains all runs. */
  NodeAllocation(String self, PlacementSettings settings, String root) {
    this.settings = settings;
    nodes = new NodeTable(self);
    this.root = new RootCheck(new NodeCheck(root, self, settings.sharedDirectoryTimeout()));
  }

  NodeTable nodes() {
    return nodes;
  }

  Optional<Lease> holderOf(String node) {
    return leases.values().stream().filter(lease -> lease.held.contains(node)).findFirst();
  }

  /** Why nodes take no part in some or all runs, as messages that name them. */
  List<String> problems() {
    Map<String, String> reasons = new TreeMap<>();
    active().forEach(lease -> reasons.putAll(lease.obstacles()));
    reasons.putAll(nodes.leftOut());
    return NodeTable.messages(reasons);
  }

  void learn(NodeDirectory.News news) {
    switch (news) {
      case NodeDirectory.Wanted(List<Demand> queue) -> {
        demands.clear();
        queue.forEach(demand -> demands.put(demand.run(), demand));
      }
      case NodeDirectory.RunEnded(String run) -> Optional.ofNullable(leases.remove(run)).ifPresent(this::release);
      case NodeProtocol.FromRun message -> onRequest(message);
      case NodeDirectory.Registered(var managers) -> nodes.register(managers).forEach(manager -> effects.add(new Effect.Describe(manager)));
      case NodeDirectory.Described(Member node) -> {
        if (nodes.describe(node)) {
          checks().forEach(check -> check.forget(node.name()));
          root.hurry();
        }
      }
      case NodeDirectory.Checked(ShardProtocol.Probed answer) -> {
        nodes.update(answer.facts());
        checks().forEach(check -> check.answered(answer));
      }
      case NodeDirectory.MemberChanged(String address, boolean up) -> nodes.setUp(address, up);
      case NodeDirectory.Drain drain -> nodes.drain(drain.node());
    }
  }

  private void onRequest(NodeProtocol.FromRun message) {
    Optional<Lease> known = Optional.ofNullable(leases.get(message.run()));
    switch (message.request()) {
      case NodeProtocol.Reserve reserve -> open(message).reserve(reserve.work());
      case NodeProtocol.Use use -> open(message).use(use);
      case NodeProtocol.Release _ -> known.ifPresent(this::release);
      case NodeProtocol.TestWriting(Failure failure) -> {
        open(message).unwritten = failure;
        root.hurry();
      }
      case NodeProtocol.Waited loop -> known.ifPresent(lease -> onLoop(lease, loop));
    }
  }

  private Lease open(NodeProtocol.FromRun message) {
    return leases.computeIfAbsent(
        message.run(),
        run -> new Lease(run, new NodeCheck(message.directory(), run, settings.sharedDirectoryTimeout()), nodes, settings, effects::add));
  }

  /** A run often releases its nodes because one of them has died, so the runs that wait for them ask them again. */
  private void release(Lease lease) {
    for (String node : lease.held) {
      leases.values().stream().filter(other -> other.check.isConfirmed(node)).forEach(other -> other.check.forget(node));
    }
    lease.release();
  }

  private List<NodeCheck> checks() {
    return Stream.concat(Stream.of(root.check()), leases.values().stream().map(lease -> lease.check)).toList();
  }

  private List<Lease> active() {
    return leases.values().stream().filter(lease -> !lease.isIdle()).toList();
  }

  /** A run whose files could not be written goes on if this is the fault of single nodes. */
  private void onRootChecked(Map<String, String> obstacles) {
    nodes.setObstacles(obstacles);
    Optional<String> handOver = nodes.whyHandOver();
    for (Lease lease : leases.values()) {
      Failure failure = lease.unwritten;
      lease.unwritten = null;
      if (handOver.isPresent()) {
        lease.answer(new NodeProtocol.Waiting(handOver.get()));
      } else if (failure != null) {
        lease.answer(obstacles.isEmpty() ? new NodeProtocol.Unusable(failure) : new NodeProtocol.LeftOut(failure.message()));
      }
    }
    handOver.ifPresent(reason -> effects.add(new Effect.HandOver(reason)));
  }

  /** A slow node is left out only if the cluster has enough others for the run. */
  private void onLoop(Lease lease, NodeProtocol.Waited loop) {
    lease.slowNodes.add(loop.seconds(), loop.waited()).forEach(message -> lease.answer(new NodeProtocol.Noticed(message, Cause.PROGRESS)));
    Demand demand = demands.get(lease.run);
    int needed = Math.max(settings.minNodes(), demand == null ? 0 : demand.nodes());
    lease.slowNodes.tooSlow(settings.slowestFactor()).forEach((node, reason) -> {
      if (lease.held.contains(node) && !nodes.leftOut().containsKey(node) && lease.usable(nodes.available(), now).size() > needed) {
        nodes.leaveOutAsSlow(node, reason);
      }
    });
  }

  /** Returns what the directory must do, in this order. {@code time}: that of a monotonic clock. */
  List<Effect> reconcile(Duration time) {
    now = time;
    root.proceed(nodes.staying(), now, effects::add).ifPresent(this::onRootChecked);
    List<Member> available = nodes.available();
    Map<String, String> shortages = new LinkedHashMap<>();
    for (Demand demand : demands.values()) {
      workOf(demand).shortage(available, demand.nodes()).ifPresent(message -> shortages.put(demand.run(), message));
    }
    List<Lease> active = active();
    active.forEach(lease -> lease.findObstacles(available, now));
    // A run without a lease is not placed on a node that another run cannot use, or one queued run after the other would be started for it.
    List<Member> trusted = available.stream().filter(node -> active.stream().allMatch(lease -> lease.trusts(node, now))).toList();
    plan = plan.next(
        demands.values().stream().filter(demand -> !shortages.containsKey(demand.run())).map(demand -> need(demand, available, trusted))
            .toList());
    for (Lease lease : active) {
      Demand demand = demands.get(lease.run);
      String shortage = shortages.get(lease.run);
      if (demand == null) {
        continue; // it is about to release its nodes
      }
      // A run that is too large waits if it has had nodes before, or if a lost node may return.
      if (shortage != null && lease.isWaiting() && !demand.begun() && !nodes.isIncomplete() && available.size() >= settings.minNodes()) {
        lease.refuse(new Failure(FailureKind.OUT_OF_MEMORY, shortage, null));
      } else {
        lease.follow(plan, available, heldByOthers(lease), now);
      }
    }
    for (Member node : nodes.known()) {
      if (nodes.isDraining(node.name()) && holderOf(node.name()).isEmpty() && dismissed.add(node)) {
        effects.add(new Effect.Dismiss(node));
      }
    }
    dismissed.retainAll(nodes.known());
    Schedule schedule = schedule(shortages, available.size());
    if (!schedule.equals(reported)) {
      reported = schedule;
      effects.add(new Effect.Report(schedule));
    }
    List<Effect> taken = List.copyOf(effects);
    effects.clear();
    return taken;
  }

  private Set<String> heldByOthers(Lease lease) {
    return leases.values().stream().filter(other -> other != lease).flatMap(other -> other.held.stream()).collect(Collectors.toSet());
  }

  private Demand.Work workOf(Demand demand) {
    Lease lease = leases.get(demand.run());
    return lease == null ? demand.work() : lease.work(demand);
  }

  private Need need(Demand demand, List<Member> available, List<Member> trusted) {
    Lease lease = leases.get(demand.run());
    Demand.Work work = workOf(demand);
    List<Member> usable = lease == null ? trusted : lease.usable(available, now);
    Map<String, Integer> room = work.room(usable);
    Set<String> used = lease == null ? Set.of() : lease.used();
    if (work.tasks()) {
      // A node that the job uses but must give up is not replaced before it is returned, because only then are its tasks free.
      int unusable = (int) used.stream().filter(node -> !room.containsKey(node)).count();
      int wanted = demand.nodes() > 0 ? Math.min(demand.nodes(), work.maxNodes()) : work.maxNodes();
      return new Need(demand.run(), 0, 1, room, wanted - unusable, true, used, work.firstNode());
    }
    boolean takesAll = settings.allNodes() && work.firstNode().isEmpty();
    int useful = takesAll ? work.maxNodes() : work.usefulNodes(usable);
    return new Need(demand.run(), demand.nodes(), work.footprint().neurons(), room, useful, false, used, work.firstNode());
  }

  /** Runs for which the nodes have too little memory are placed without nodes, so that they can fail. */
  private Schedule schedule(Map<String, String> shortages, int available) {
    Map<String, Wait> waits = plan.waits();
    shortages.forEach((run, message) -> waits.put(run, new Wait("waits for more memory, or else it would run " + message, false)));
    List<String> placed = Stream.concat(plan.placed().stream(), shortages.keySet().stream()).toList();
    for (Lease lease : leases.values()) {
      List<String> holders =
          plan.nodesOf(lease.run).stream().flatMap(node -> holderOf(node).stream()).map(other -> other.run).distinct().toList();
      if (lease.isWaiting() && !holders.isEmpty()) {
        waits.put(lease.run, new Wait("waits for a checkpoint of " + NodePlan.named(holders) + ", after which its nodes are free", true));
      }
    }
    if (available < settings.minNodes()) { // the leases of these runs say so themselves
      waits.keySet().removeIf(run -> placed.contains(run) || leases.containsKey(run));
    }
    return new Schedule(placed, waits);
  }
}
