package io.entrain.cluster.placement;

import akka.actor.typed.ActorRef;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.ShardProtocol;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The nodes of the cluster, by name. A node can work for runs if it is a worker, has described itself, is up, and is neither being drained
 * nor left out. A restarted node joins under the address of the node that was lost. Until it is up, it must not be used: Akka would report
 * at once that its actors have terminated. Not thread-safe.
 */
final class NodeTable {
  private final String self;
  private final Map<String, Member> known = new TreeMap<>();
  private final Set<String> up = new HashSet<>();
  private final Set<String> draining = new HashSet<>();
  /** The nodes that have described themselves at some time, and were not drained since. */
  private final Set<String> expected = new HashSet<>();
  /** Why nodes are too slow to take part, until they are restarted. */
  private final Map<String, String> tooSlow = new TreeMap<>();
  /** Why nodes cannot use the root. */
  private final Map<String, String> obstacles = new TreeMap<>();

  /** Creates a table without nodes. {@code self}: address of this node, which counts as up. */
  NodeTable(String self) {
    this.self = self;
    up.add(self);
  }

  /** Removes nodes whose managers are not registered any more. Returns the managers that have not described their nodes yet. */
  List<ActorRef<ShardProtocol.Order>> register(Collection<ActorRef<ShardProtocol.Order>> managers) {
    known.values().removeIf(node -> !managers.contains(node.manager()));
    List.of(draining, tooSlow.keySet(), obstacles.keySet()).forEach(names -> names.retainAll(known.keySet()));
    List<ActorRef<ShardProtocol.Order>> unknown = new ArrayList<>(managers);
    unknown.removeAll(known.values().stream().map(Member::manager).toList());
    return unknown;
  }

  /** Adds a node; it replaces an earlier one with the same name. Returns whether it is new. */
  boolean describe(Member node) {
    Member before = known.put(node.name(), node);
    if (before != null && before.manager().equals(node.manager())) {
      return false;
    }
    List.of(draining, tooSlow.keySet(), obstacles.keySet()).forEach(names -> names.remove(node.name()));
    expected.add(node.name());
    return true;
  }

  /** Takes note of the hardware that a known node has now. */
  void update(NodeFacts facts) {
    known.computeIfPresent(facts.name(), (_, node) -> new Member(node.facts().with(facts.capacity()), node.manager()));
  }

  /** Records that the node at an address is up, or has been removed from the cluster. */
  void setUp(String address, boolean isUp) {
    if (isUp) {
      up.add(address);
    } else {
      up.remove(address);
    }
  }

  /** All nodes that have described themselves, in the order of their names. */
  Collection<Member> known() {
    return known.values();
  }

  /** Addresses of all nodes that have described themselves. */
  List<String> addresses() {
    return known.values().stream().map(NodeTable::address).toList();
  }

  boolean isKnown(String name) {
    return known.containsKey(name);
  }

  /** Whether a node is known and up. One that cannot be reached is not, but may be back before it counts as lost. */
  boolean isPresent(String name) {
    Member node = known.get(name);
    return node != null && up.contains(address(node));
  }

  /** The nodes that are up and not being drained. Some may not simulate, but lead the runs. */
  List<Member> staying() {
    return known.values().stream().filter(node -> up.contains(address(node)) && !draining.contains(node.name())).toList();
  }

  /** The nodes that can work for runs, in the order of their names. */
  List<Member> available() {
    Set<String> leftOut = leftOut().keySet();
    return staying().stream().filter(node -> has(node, NodeFacts.WORKER) && !leftOut.contains(node.name())).toList();
  }

  /** Whether a node is lost, or is up and has not described itself yet. */
  boolean isIncomplete() {
    return !staying().stream().map(Member::name).toList().containsAll(expected) || !addresses().containsAll(up);
  }

  /** Leaves a node out until it is restarted, because the others wait for it. */
  void leaveOutAsSlow(String name, String reason) {
    tooSlow.put(name, reason);
  }

  /** Leaves out the nodes that cannot use the root, and takes back the others. {@code reasons}: by their names. */
  void setObstacles(Map<String, String> reasons) {
    obstacles.clear();
    obstacles.putAll(reasons);
  }

  boolean hasObstacle(String name) {
    return obstacles.containsKey(name);
  }

  /** Why nodes take no part in runs, by their names. */
  Map<String, String> leftOut() {
    Map<String, String> reasons = new TreeMap<>(tooSlow);
    reasons.putAll(obstacles);
    return reasons;
  }

  /** Messages about nodes that take no part in a run. {@code reasons}: by their names. */
  static List<String> messages(Map<String, String> reasons) {
    return reasons.entrySet().stream().map(reason -> reason.getKey() + " is left out: " + reason.getValue()).toList();
  }

  /** Why another node must lead the runs; empty if this one can use the root, or if no other one can take over. */
  Optional<String> whyHandOver() {
    if (staying().stream().noneMatch(node -> has(node, NodeFacts.CONTROLLER) && !hasObstacle(node.name()))) {
      return Optional.empty();
    }
    return known.values().stream().filter(node -> address(node).equals(self) && hasObstacle(node.name())).findFirst()
        .map(node -> "%s leads the runs, but %s; another node takes over".formatted(node.name(), obstacles.get(node.name())));
  }

  /** Excludes a known node from now on. */
  void drain(String name) {
    draining.add(name);
    expected.remove(name);
  }

  boolean isDraining(String name) {
    return draining.contains(name);
  }

  private static boolean has(Member node, String role) {
    return Objects.requireNonNull(node.facts().membership()).roles().contains(role);
  }

  private static String address(Member node) {
    return Objects.requireNonNull(node.facts().membership()).address();
  }
}
