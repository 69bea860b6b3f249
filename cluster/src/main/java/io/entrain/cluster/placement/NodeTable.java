package io.entrain.cluster.placement;

import io.entrain.cluster.protocol.NodeFacts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of the cluster, by name: which of them can hold shards, and which are being drained. A node can hold shards if it is
 * a worker, has described itself, is up, and is not being drained. A restarted node joins under the address of the node that was lost.
 * Until it is up, it must not be used: Akka would report at once that its actors have terminated.
 *
 * @param <M> reference to the actor that manages a node; a restarted node has another one
 */
final class NodeTable<M> {
  private final String self;
  private final TreeMap<String, Node<M>> known = new TreeMap<>();
  private final Set<String> up = new HashSet<>();
  private final Set<String> draining = new HashSet<>();
  /** The nodes that have described themselves at some time, and were not drained since. */
  private final Set<String> expected = new HashSet<>();
  /** Why nodes are too slow to take part, until they are restarted. */
  private final Map<String, String> tooSlow = new TreeMap<>();

  /** A node that has described itself. */
  record Node<M>(NodeFacts facts, M manager) {}

  /** Creates a table without nodes. {@code self}: address of this node, which counts as up. */
  NodeTable(String self) {
    this.self = self;
    up.add(self);
  }

  /** Removes nodes whose managers are not registered any more. Returns the managers that have not described their nodes yet. */
  List<M> register(Collection<M> managers) {
    known.values().removeIf(node -> !managers.contains(node.manager()));
    draining.retainAll(known.keySet());
    tooSlow.keySet().retainAll(known.keySet());
    List<M> unknown = new ArrayList<>(managers);
    unknown.removeAll(known.values().stream().map(Node::manager).toList());
    return unknown;
  }

  /** Adds a node; it replaces an earlier one with the same name. Returns whether the node can hold shards and could not before. */
  boolean describe(NodeFacts facts, M manager) {
    Node<M> before = known.put(facts.name(), new Node<>(facts, manager));
    if (before != null && before.manager().equals(manager)) {
      return false;
    }
    draining.remove(facts.name()); // an earlier node with this name was being drained
    tooSlow.remove(facts.name());
    expected.add(facts.name());
    return isUp(facts) && has(facts, NodeFacts.WORKER);
  }

  /** Records that the node at an address is up. Returns whether this makes a known node available. */
  boolean up(String address) {
    return up.add(address)
        && known.values().stream().map(Node::facts).anyMatch(facts -> address(facts).equals(address) && has(facts, NodeFacts.WORKER));
  }

  /** Records that the node at an address has left the cluster or was removed from it. */
  void removed(String address) {
    up.remove(address);
  }

  /** All nodes that have described themselves, in the order of their names. */
  Collection<Node<M>> known() {
    return known.values();
  }

  /** Addresses of all nodes that have described themselves. */
  List<String> addresses() {
    return known.values().stream().map(node -> address(node.facts())).toList();
  }

  /** Returns a node, or null if no node with this name has described itself. */
  @Nullable
  Node<M> get(String name) {
    return known.get(name);
  }

  /** The nodes that can hold shards, by name. Those that could not use the directory of a run are included, because this may change. */
  SortedMap<String, Node<M>> available() {
    SortedMap<String, Node<M>> available = staying();
    available.values().removeIf(node -> !has(node.facts(), NodeFacts.WORKER));
    available.keySet().removeAll(tooSlow.keySet());
    return available;
  }

  /** The nodes that are up and not being drained, by name. Some may not simulate, but lead the runs. */
  SortedMap<String, Node<M>> staying() {
    TreeMap<String, Node<M>> staying = new TreeMap<>(known);
    staying.values().removeIf(node -> !isUp(node.facts()));
    staying.keySet().removeAll(draining);
    return staying;
  }

  /** Whether a node is lost, or is up and has not described itself yet. */
  boolean isIncomplete() {
    return !staying().keySet().containsAll(expected) || !addresses().containsAll(up);
  }

  /** Leaves a node out until it is restarted, because the others wait for it. */
  void leaveOut(String name, String reason) {
    tooSlow.put(name, reason);
  }

  /** Why nodes take no part in runs, as messages that name them. {@code excluded}: further reasons, by the names of nodes. */
  List<String> problems(Map<String, String> excluded) {
    return Stream.of(excluded, tooSlow).flatMap(reasons -> reasons.entrySet().stream().map(NodeTable::leftOut)).toList();
  }

  /** Message about nodes that take no part in runs. {@code reasons}: by their names. */
  static String leftOut(Map<String, String> reasons) {
    return reasons.entrySet().stream().map(NodeTable::leftOut).collect(Collectors.joining("; "));
  }

  private static String leftOut(Map.Entry<String, String> reason) {
    return reason.getKey() + " is left out: " + reason.getValue();
  }

  /** Name of the leading node, if it has described itself. */
  Optional<String> leader() {
    return known.values().stream().map(Node::facts).filter(facts -> address(facts).equals(self)).map(NodeFacts::name).findFirst();
  }

  boolean mayLead(String name) {
    Node<M> node = known.get(name);
    return node != null && has(node.facts(), NodeFacts.CONTROLLER);
  }

  private static boolean has(NodeFacts facts, String role) {
    return Objects.requireNonNull(facts.membership()).roles().contains(role);
  }

  /** Excludes a known node from now on. */
  void drain(String name) {
    draining.add(name);
    expected.remove(name);
  }

  boolean isDraining(String name) {
    return draining.contains(name);
  }

  /** Managers of the nodes that are being drained and hold no shards. {@code held}: names of those that hold some. */
  List<M> drained(Set<String> held) {
    return known.values()
        .stream()
        .filter(node -> draining.contains(node.facts().name()) && !held.contains(node.facts().name()))
        .map(Node::manager)
        .toList();
  }

  private boolean isUp(NodeFacts facts) {
    return up.contains(address(facts));
  }

  private static String address(NodeFacts facts) {
    return Objects.requireNonNull(facts.membership()).address();
  }
}
