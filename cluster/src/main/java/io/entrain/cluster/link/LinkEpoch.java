package io.entrain.cluster.link;

import io.entrain.network.NeuronRange;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Description of an epoch, which must be the same at both ends of a link.
 *
 * @param run name of the run, unique in the cluster
 * @param number of the epoch, ascending within a run
 * @param delay synaptic delay in steps
 * @param self number of this node
 * @param nodes neurons of every node, this one included; they ascend with the number of the node
 * @param names names of the nodes, for messages only; a node without a name is shown by its number
 */
public record LinkEpoch(
    String run, long number, int neurons, int delay, int self, SortedMap<Integer, NeuronRange> nodes, Map<Integer, String> names) {
  public LinkEpoch {
    names = Map.copyOf(names);
    nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    if (nodes.isEmpty() || nodes.firstKey() < 0 || !nodes.containsKey(self)) {
      throw new IllegalArgumentException("nodes " + nodes.keySet() + ": must be 0 or more and include this node, " + self);
    }
    int end = 0;
    for (NeuronRange range : nodes.values()) {
      if (range.from() < end || range.to() > neurons) {
        throw new IllegalArgumentException("neurons " + nodes + ": must ascend, must not overlap and must end by neuron " + neurons);
      }
      end = range.to();
    }
  }

  /** Name of a node, for messages. */
  public String name(int node) {
    return names.getOrDefault(node, "node " + node);
  }

  /** Names of nodes, separated by commas. */
  String names(List<Integer> some) {
    return some.stream().map(this::name).collect(Collectors.joining(", "));
  }

  /** The neurons of a node of this epoch. */
  public NeuronRange neuronsOf(int node) {
    return Objects.requireNonNull(nodes.get(node));
  }

  /** The other nodes, ascending. */
  public List<Integer> peers() {
    return nodes.keySet().stream().filter(node -> node != self).toList();
  }

  /** The frames that this node sends and receives in each exchange. */
  ExchangePlan plan() {
    return ExchangePlan.of(List.copyOf(nodes.keySet()), self);
  }

  @Override
  public String toString() {
    return "epoch " + number + " of run " + run;
  }
}
