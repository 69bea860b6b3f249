package io.entrain.cluster.placement;

import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.NodeFacts.Membership;
import io.entrain.cluster.protocol.NodeShare;
import io.entrain.config.ExperimentConfig;
import io.entrain.network.NeuronRange;
import io.entrain.simulation.Backend;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Assigns ranges of neurons to nodes. The result depends only on the number of neurons and on the nodes, not on their order. */
public final class ShardPlacement {
  private ShardPlacement() {}

  /**
   * The neurons of each node.
   *
   * @param shares the nodes that hold neurons, in order of names
   * @param notes messages about nodes that hold fewer because of their memory
   */
  public record Placement(List<NodeShare> shares, List<String> notes) {}

  /** Divides the neurons of a network among nodes. */
  public static Placement place(ExperimentConfig config, List<NodeFacts> nodes) {
    return place(config.population().neurons(), nodes, gpusPossible(config), NeuronMemory.of(config));
  }

  static boolean gpusPossible(ExperimentConfig config) {
    return Backend.named(Backend.GPU).flatMap(gpus -> gpus.unsupported(config)).isEmpty();
  }

  /**
   * Gives each node a range in proportion to its speed, but not more neurons than fit into its memory if the others have room for them.
   * Splits it into the node's number of shards. All ranges begin at multiples of {@link NeuronRange#LANES}. A small network may leave nodes
   * without neurons; these are not in the result.
   *
   * @param gpusPossible whether GPUs can simulate this network
   */
  static Placement place(int neurons, List<NodeFacts> nodes, boolean gpusPossible, NeuronMemory memory) {
    List<NodeFacts> ordered =
        nodes.stream().sorted(Comparator.comparing(NodeFacts::name)).toList();
    long[] speeds = ordered.stream().mapToLong(node -> node.capacity().speed(gpusPossible)).toArray();
    long[] limits =
        ordered.stream()
            .mapToLong(node -> node.capacity().useGpus(gpusPossible) ? Long.MAX_VALUE : memory.fitting(node) / NeuronRange.LANES)
            .toArray();
    int groups = Math.ceilDiv(neurons, NeuronRange.LANES);
    long[] sizes = Proportions.divide(groups, speeds, limits);
    List<NodeShare> shares = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    int from = 0;
    for (int i = 0; i < sizes.length; i++) {
      NodeFacts node = ordered.get(i);
      int to = (int) Math.min(neurons, from + sizes[i] * NeuronRange.LANES);
      if (to > from) {
        List<NeuronRange> shards = new NeuronRange(from, to).split(node.capacity().useGpus(gpusPossible) ? 1 : node.shards());
        Membership membership = node.membership();
        shares.add(new NodeShare(shares.size(), node.name(), shards, membership == null ? null : membership.links()));
      }
      if (sizes[i] == limits[i]) {
        notes.add(note(node, to - from));
      }
      from = to;
    }
    return new Placement(shares, notes);
  }

  private static String note(NodeFacts node, int neurons) {
    long heap = Objects.requireNonNull(node.membership()).process().heapBytes() >> 20;
    return "%s gets %s, because its heap is limited to %d MiB"
        .formatted(node.name(), neurons == 0 ? "no neurons" : "only " + neurons + " neurons", heap);
  }
}
