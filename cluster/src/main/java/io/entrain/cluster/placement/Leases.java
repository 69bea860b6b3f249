package io.entrain.cluster.placement;

import akka.actor.typed.ActorRef;
import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.placement.Lease.Phase;
import io.entrain.cluster.placement.NodePlan.Need;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.ShardProtocol;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The leases of all runs that have a supervisor. Not thread-safe. */
final class Leases {
  /** What is known about the nodes while no run uses them. It belongs to no run. */
  private final Lease root = new Lease("", Duration.ZERO);
  private final Map<String, Lease> byRun = new LinkedHashMap<>(Map.of(root.run, root));
  private final Duration sizeTrial;

  Leases(Duration sizeTrial) {
    this.sizeTrial = sizeTrial;
  }

  /** The lease of a run. A new one knows the nodes that others cannot use, so the run does not wait for them again. */
  Lease open(String run) {
    Lease lease = byRun.get(run);
    if (lease == null) {
      lease = new Lease(run, sizeTrial);
      lease.excluded.putAll(excluded());
      byRun.put(run, lease);
    }
    return lease;
  }

  Optional<Lease> find(String run) {
    return Optional.ofNullable(byRun.get(run));
  }

  /** A run holds no nodes any more, and does not ask for them. */
  void release(Lease lease) {
    if (lease.phase != Phase.IDLE) {
      root.excluded.clear();
      root.excluded.putAll(lease.excluded);
    }
    if (lease.phase == Phase.TASKS) {
      lease.work = null;
    }
    lease.phase = Phase.IDLE;
    lease.held.clear();
  }

  void remove(String run) {
    byRun.remove(run);
  }

  List<Lease> all() {
    return List.copyOf(byRun.values());
  }

  List<Lease> in(Phase phase) {
    return byRun.values().stream().filter(lease -> lease.phase == phase).toList();
  }

  /** The leases for which the nodes are tested: those of the runs that have nodes or ask for them, or else that of the root. */
  List<Lease> tested() {
    List<Lease> used = byRun.values().stream().filter(lease -> lease.phase != Phase.IDLE && lease.phase != Phase.QUEUED).toList();
    return used.isEmpty() ? List.of(root) : used;
  }

  /** Forgets what was wrong with nodes that are not known any more. */
  void retainNodes(Predicate<String> known) {
    for (Lease lease : byRun.values()) {
      lease.excluded.keySet().removeIf(known.negate());
      lease.silent.removeIf(known.negate());
      lease.joined.removeIf(known.negate());
    }
  }

  /** Why nodes cannot use the directory of some run, by their names. */
  Map<String, String> excluded() {
    Map<String, String> excluded = new TreeMap<>();
    tested().forEach(lease -> excluded.putAll(lease.excluded));
    return excluded;
  }

  /** The nodes that hold shards. */
  Set<String> held() {
    return byRun.values().stream().flatMap(lease -> lease.held.stream()).collect(Collectors.toSet());
  }

  Optional<Lease> holderOf(String node) {
    return byRun.values().stream().filter(lease -> lease.held.contains(node)).findFirst();
  }

  /** Ids of the runs that hold some of these nodes. */
  List<String> holdersOf(Collection<String> nodes) {
    return byRun.values().stream().filter(lease -> !Collections.disjoint(lease.held, nodes)).map(lease -> lease.run).toList();
  }

  /**
   * What runs need of the available nodes, of which they prefer the fastest. A run without a lease is not placed on a node that another run
   * cannot use, because one queued run after the other would be started for that node.
   */
  List<Need> needs(Collection<Demand> demands, List<NodeFacts> available) {
    List<Lease> tested = tested();
    Predicate<String> trusted = node -> tested.stream().allMatch(lease -> lease.canUse(node));
    Map<Demand.Work, Map<String, Integer>> rooms = new HashMap<>();
    return demands.stream().map(demand -> {
      Lease lease = byRun.get(demand.run());
      Demand.Work work = workOf(demand);
      Map<String, Integer> room =
          lease == null ? rooms.computeIfAbsent(work, _ -> room(available, work, trusted)) : room(available, work, lease::canUse);
      if (lease != null && work.tasks()) {
        return ofTasks(demand, work, lease, room.keySet());
      }
      int limit = (lease == null ? new RunSize(sizeTrial) : lease.size).limit(work.footprint());
      return new Need(demand.run(), demand.nodes(), work.footprint().neurons(), room, Math.min(work.usefulNodes(), limit));
    }).toList();
  }

  /**
   * For tasks, a fixed number of nodes is only a maximum. A node that the job holds but cannot use is not replaced until it is returned,
   * because only then are its tasks free.
   */
  private static Need ofTasks(Demand demand, Demand.Work work, Lease lease, Set<String> usable) {
    Map<String, Integer> room = new LinkedHashMap<>();
    usable.stream().sorted(Comparator.comparing(node -> !lease.held.contains(node))).forEachOrdered(node -> room.put(node, 1));
    int unusable = (int) lease.held.stream().filter(node -> !usable.contains(node)).count();
    int wanted = demand.nodes() > 0 ? Math.min(demand.nodes(), work.usefulNodes()) : work.usefulNodes();
    return new Need(demand.run(), 0, 1, room, wanted - unusable, true);
  }

  /** A node as a run gets it, with the heap that it has for the current work of this run. */
  Member member(String run, NodeTable.Node<ActorRef<ShardProtocol.Order>> node, Collection<? extends NodeTable.Node<?>> available) {
    Lease lease = Objects.requireNonNull(byRun.get(run));
    NodeFacts facts = lease.work == null ? node.facts() : lease.work.on(node.facts());
    boolean larger = available.stream().map(NodeTable.Node::facts)
        .anyMatch(other -> other.jobHeapBytes() >= facts.largerJobHeapBytes() && !lease.excluded.containsKey(other.name()));
    return new Member(facts, node.manager(), larger);
  }

  /** What a run wants its nodes for now. */
  Demand.Work workOf(Demand demand) {
    Lease lease = byRun.get(demand.run());
    return lease == null || lease.work == null ? demand.work() : lease.work;
  }

  private static Map<String, Integer> room(List<NodeFacts> available, Demand.Work work, Predicate<String> usable) {
    Footprint footprint = work.footprint();
    Map<String, Integer> room = new LinkedHashMap<>();
    work.nodes(available).stream()
        .filter(node -> usable.test(node.name()))
        .sorted(
            Comparator.comparing((NodeFacts node) -> !node.name().equals(work.preferred()))
                .thenComparingDouble(node -> footprint.seconds(node.capacity()))
                .thenComparingInt(node -> -node.capacity().threads()))
        .forEachOrdered(node -> room.put(node.name(), footprint.fitting(node)));
    return room;
  }

  /** Which runs are placed, and why others wait. If the cluster has fewer than {@code minNodes}, the probe of a run says so instead.
   *
   * @param shortages why the nodes have too little memory for runs. These are placed without nodes, so that they can fail
   */
  Schedule schedule(NodePlan plan, Map<String, String> shortages, int available, int minNodes) {
    Map<String, Wait> waits = plan.waits();
    shortages.forEach((run, message) -> waits.put(run, new Wait("waits for more memory, or else it would run " + message, false)));
    List<String> placed = Stream.concat(plan.placed().stream(), shortages.keySet().stream()).toList();
    for (Lease lease : byRun.values()) {
      List<String> holders = lease.isWaiting() ? holdersOf(plan.nodesOf(lease.run)) : List.of();
      if (!holders.isEmpty()) {
        waits.put(lease.run, new Wait("waits for a checkpoint of " + NodePlan.named(holders) + ", after which its nodes are free", true));
      }
    }
    if (available < minNodes) {
      waits.keySet().removeIf(run -> placed.contains(run) || byRun.containsKey(run));
    }
    return new Schedule(placed, waits, available);
  }
}
