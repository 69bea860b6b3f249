package io.entrain.cluster.placement;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Which run should have which node. In the order of the queue, each run gets the fewest nodes with which it can be trained, or none if the
 * runs ahead of it leave too few. The remaining nodes are spread evenly over the runs without a fixed size, as far as they make them
 * faster. So a run never waits for a later one, which may use the nodes only until the earlier one fits. Runs keep the nodes of the
 * previous plan where possible, because each move costs a checkpoint. Immutable.
 */
final class NodePlan {
  static final NodePlan EMPTY = new NodePlan(List.of(), Map.of());

  /** Maximum number of runs that a message names. */
  private static final int MAX_NAMED = 3;

  private final List<Need> needs;
  /** The run of each node that has one. */
  private final Map<String, String> owners;
  private final Map<String, Set<String>> nodesByRun = new HashMap<>();

  /**
   * What a run needs.
   *
   * @param nodes fixed number of nodes; 0: none
   * @param room for each node that the run can use, the number of its neurons that fit there. Earlier nodes are preferred
   * @param useful the largest number of nodes that make it faster; it gets more only for its memory or a fixed size
   * @param tasks whether its nodes run independent tasks, so that each node that it keeps saves an interruption
   * @param used the nodes on which its shards or processes are working
   * @param firstNode the node without which the job must begin another attempt; empty: none
   */
  record Need(
      String run, int nodes, int neurons, Map<String, Integer> room, int useful, boolean tasks, Set<String> used, String firstNode) {
    /** How much the run loses with a node, as a rank. */
    private int worth(String node) {
      return node.equals(firstNode) ? 2 : used.contains(node) ? 1 : 0;
    }

    /** A network that fits nowhere needs all nodes, since its memory is only estimated. */
    private boolean isMetBy(Collection<String> chosen) {
      return nodes > 0
          ? chosen.size() == nodes
          : !chosen.isEmpty() && (chosen.size() == room.size() || chosen.stream().mapToLong(this::roomOn).sum() >= neurons);
    }

    /** The nodes that it may get. A run of a fixed size waits for nodes on which its share fits, if the cluster has enough of them. */
    private List<String> suitable() {
      List<String> large = room.keySet().stream().filter(node -> roomOn(node) * nodes >= neurons).toList();
      return nodes > 0 && large.size() >= nodes
          ? large
          : room.keySet().stream().sorted(Comparator.comparingLong(node -> -roomOn(node))).toList();
    }

    private long roomOn(String node) {
      return room.getOrDefault(node, 0);
    }
  }

  private NodePlan(List<Need> needs, Map<String, String> owners) {
    this.needs = needs;
    this.owners = new HashMap<>(owners);
    owners.forEach((node, run) -> nodesByRun.computeIfAbsent(run, _ -> new TreeSet<>()).add(node));
  }

  /** The plan that follows this one. {@code queue}: the runs in its order. Nothing changes if they need what they needed before. */
  NodePlan next(List<Need> queue) {
    if (queue.equals(needs)) {
      return this;
    }
    Map<String, Integer> costs = costs(queue);
    Map<String, String> next = new TreeMap<>();
    Map<Need, Integer> elastic = new LinkedHashMap<>();
    for (Need need : queue) {
      List<String> fewest = fewest(need, candidates(need, next.keySet(), costs));
      fewest.forEach(node -> next.put(node, need.run()));
      if (need.nodes() == 0 && !fewest.isEmpty() && fewest.size() < need.useful()) {
        elastic.put(need, fewest.size());
      }
    }
    spread(elastic, next, costs);
    keepTasksInPlace(queue, next);
    return new NodePlan(List.copyOf(queue), next);
  }

  /**
   * Adds the remaining nodes to the next plan. A node that cannot be shared evenly stays with the tasks that have it.
   *
   * @param elastic the runs that can grow, with their numbers of nodes
   */
  private void spread(Map<Need, Integer> elastic, Map<String, String> next, Map<String, Integer> costs) {
    Map<String, Long> sizes = elastic.keySet().stream().filter(Need::tasks)
        .collect(Collectors.toMap(Need::run, need -> nodesOf(need.run()).stream().filter(need.room()::containsKey).count()));
    Comparator<Map.Entry<Need, Integer>> neediest = Map.Entry.<Need, Integer>comparingByValue()
        .thenComparing(entry -> entry.getValue() >= sizes.getOrDefault(entry.getKey().run(), 0L));
    Map<String, List<String>> preferences = new HashMap<>();
    while (!elastic.isEmpty()) {
      Need smallest = Collections.min(elastic.entrySet(), neediest).getKey();
      Optional<String> free = preferences.computeIfAbsent(smallest.run(), _ -> candidates(smallest, next.keySet(), costs)).stream()
          .filter(node -> !next.containsKey(node)).findFirst();
      if (free.isEmpty() || elastic.getOrDefault(smallest, 0) >= smallest.useful()) {
        elastic.remove(smallest);
      } else {
        next.put(free.get(), smallest.run());
        elastic.merge(smallest, 1, Integer::sum);
      }
    }
  }

  /** Tasks that would lose one node and gain another keep the first, if the second suits its taker as well. */
  private void keepTasksInPlace(List<Need> queue, Map<String, String> next) {
    Map<String, Need> byRun = queue.stream().collect(Collectors.toMap(Need::run, need -> need));
    for (Need tasks : queue.stream().filter(Need::tasks).toList()) {
      String run = tasks.run();
      for (String lost : nodesOf(run)) {
        Need taker = byRun.get(next.getOrDefault(lost, run));
        if (taker != null && !taker.run().equals(run) && tasks.room().containsKey(lost)) {
          next.keySet().stream().filter(node -> run.equals(next.get(node)) && !run.equals(owners.get(node)))
              .filter(node -> taker.room().containsKey(node) && taker.roomOn(node) >= taker.roomOn(lost)).findFirst()
              .ifPresent(gained -> next.putAll(Map.of(lost, run, gained, taker.run())));
        }
      }
    }
  }

  /**
   * The order in which nodes are taken from the runs that have them: first from the largest run that can shrink, then from the last run of
   * the queue. Free nodes are not listed.
   */
  private Map<String, Integer> costs(List<Need> queue) {
    Map<String, Integer> costs = new HashMap<>();
    Set<String> placed = Set.copyOf(owners.values());
    queue.reversed().stream()
        .filter(need -> placed.contains(need.run()))
        .sorted(Comparator.comparingInt(need -> need.nodes() == 0 ? -nodesOf(need.run()).size() : -1))
        .flatMap(need -> nodesOf(need.run()).stream().sorted(Comparator.comparingInt(need::worth)))
        .forEachOrdered(node -> costs.put(node, costs.size() + 1));
    return costs;
  }

  /** The nodes that a run can still get, the best one first. */
  private List<String> candidates(Need need, Set<String> taken, Map<String, Integer> costs) {
    return need.suitable().stream()
        .filter(node -> !taken.contains(node))
        .sorted(Comparator.comparingInt(node -> need.run().equals(owners.get(node)) ? -1 - need.worth(node) : costs.getOrDefault(node, 0)))
        .toList();
  }

  /** The first candidates that meet a need, without those that can be spared; empty if all together do not meet it. */
  private static List<String> fewest(Need need, List<String> candidates) {
    List<String> chosen = new ArrayList<>();
    for (String candidate : candidates) {
      chosen.add(candidate);
      if (need.isMetBy(chosen)) {
        for (String node : List.copyOf(chosen)) {
          if (!node.equals(need.firstNode()) && need.isMetBy(chosen.stream().filter(other -> !other.equals(node)).toList())) {
            chosen.remove(node);
          }
        }
        return chosen;
      }
    }
    return List.of();
  }

  /** The nodes of a run, in the order of their names; empty if it must wait. */
  Set<String> nodesOf(String run) {
    return Collections.unmodifiableSet(nodesByRun.getOrDefault(run, Set.of()));
  }

  Optional<String> ownerOf(String node) {
    return Optional.ofNullable(owners.get(node));
  }

  /** The runs that have nodes, in the order of the queue. If no node can be used, the first run is placed to find out why. */
  List<String> placed() {
    Set<String> placed = Set.copyOf(owners.values());
    if (placed.isEmpty()) {
      return needs.stream().limit(1).filter(need -> need.room().isEmpty()).map(Need::run).toList();
    }
    return needs.stream().map(Need::run).filter(placed::contains).toList();
  }

  /** Why each run without nodes must wait. */
  Map<String, Wait> waits() {
    Map<String, Wait> waits = new HashMap<>();
    Set<String> placed = Set.copyOf(owners.values());
    List<String> ahead = new ArrayList<>();
    for (Need need : needs) {
      if (placed.contains(need.run())) {
        ahead.add(need.run());
      } else {
        waits.put(need.run(), waitOf(need, ahead, waits.size()));
      }
    }
    return waits;
  }

  private static Wait waitOf(Need need, List<String> ahead, int waiting) {
    int fewest = need.nodes() > 0 ? need.nodes() : fewest(need, need.suitable()).size();
    String wanted = fewest > 1 ? "waits for " + fewest + " nodes" : "waits for a node";
    if (need.room().size() < Math.max(1, fewest)) {
      return new Wait(wanted + ", but the cluster has " + need.room().size() + " that it can use", need.room().isEmpty());
    }
    return new Wait(wanted + ", behind " + named(ahead) + (waiting == 0 ? "" : " and " + waiting + " more in the queue"), true);
  }

  /** Names runs in a message. */
  static String named(List<String> runs) {
    return runs.size() > MAX_NAMED ? runs.size() + " runs" : (runs.size() == 1 ? "run " : "runs ") + String.join(", ", runs);
  }
}
