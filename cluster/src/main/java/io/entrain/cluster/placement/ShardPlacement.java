package io.entrain.cluster.placement;

import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.NodeFacts.Membership;
import io.entrain.cluster.protocol.NodeShare;
import io.entrain.network.NeuronRange;
import io.entrain.training.SpeedEstimate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Assigns ranges of neurons to nodes. The result depends only on the number of neurons and on the nodes, not on their order. */
public final class ShardPlacement {
  private ShardPlacement() {}

  /**
   * The neurons of each node.
   *
   * @param shares the nodes that hold neurons, in order of names
   * @param notes messages about nodes that hold fewer because of their memory, or that leave their GPUs unused
   */
  public record Placement(List<NodeShare> shares, List<String> notes) {
    /** The members that hold the shares, in their order. */
    public List<Member> holders(List<Member> members) {
      return shares.stream()
          .map(share -> members.stream().filter(member -> member.facts().name().equals(share.name())).findFirst().orElseThrow()).toList();
    }
  }

  /**
   * Gives each node a range in proportion to its speed, but not more neurons than fit into its memory if the others have room for them.
   * Splits it into the node's number of shards. All ranges begin at multiples of {@link NeuronRange#LANES}. A small network may leave nodes
   * without neurons; these are not in the result. A node gets more neurons than its GPUs hold if its processors have room for them, and if
   * that is necessary or faster. Nodes that need not use their GPUs leave them unused if the network is estimated to be faster then.
   */
  public static Placement place(Footprint network, List<NodeFacts> nodes) {
    List<NodeFacts> ordered = nodes.stream().sorted(Comparator.comparing(NodeFacts::name)).toList();
    Division onGpus = new Division(network, ordered, node -> node.capacity().useGpus(network.gpusPossible()));
    Division byMemory = new Division(network, ordered, node -> fitsBestOnGpus(network, node));
    Division withGpus = onGpus.fits() && onGpus.time() <= byMemory.time() ? onGpus : byMemory;
    Division onProcessors = new Division(network, ordered, node -> onGpus.onGpus.test(node) && insistsOnGpus(node));
    boolean processorsFaster = onProcessors.fits() && onProcessors.seconds < withGpus.seconds;
    Division division = processorsFaster ? onProcessors : withGpus;
    long[] sizes =
        ordered.stream().anyMatch(division.onGpus) ? division.sizes : WorkBalance.apply(network, division.sizes, division.limits);
    List<NodeShare> shares = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    int from = 0;
    for (int i = 0; i < ordered.size(); i++) {
      NodeFacts node = ordered.get(i);
      int to = (int) Math.min(network.neurons(), from + sizes[i] * NeuronRange.LANES);
      if (to > from) {
        boolean gpusSlower = processorsFaster && onGpus.onGpus.test(node) && !insistsOnGpus(node);
        if (gpusSlower) {
          String times = SpeedEstimate.comparison(onProcessors.seconds, withGpus.seconds);
          notes.add("%s uses its processors, because a trial takes %s".formatted(node.name(), times));
        }
        List<NeuronRange> shards = new NeuronRange(from, to).split(onGpus.onGpus.test(node) && !gpusSlower ? 1 : node.shards());
        Membership membership = node.membership();
        shares.add(new NodeShare(shares.size(), node.name(), shards, membership == null ? null : membership.links(), gpusSlower));
      }
      if (sizes[i] == division.limits[i]) {
        String neurons = to == from ? "no neurons" : "only " + (to - from) + " neurons";
        notes.add("%s gets %s, because %s".formatted(node.name(), neurons, limit(node, division.onGpus.test(node))));
      }
      from = to;
    }
    return new Placement(shares, notes);
  }

  /** A process without a cluster has chosen its hardware already. */
  private static boolean insistsOnGpus(NodeFacts node) {
    return node.capacity().gpusRequired() || node.membership() == null;
  }

  private static boolean fitsBestOnGpus(Footprint network, NodeFacts node) {
    return node.capacity().useGpus(network.gpusPossible())
        && network.fittingOnGpus(node) >= Math.min(network.neurons(), network.fittingOnProcessors(node));
  }

  private static String limit(NodeFacts node, boolean onGpus) {
    if (onGpus) {
      return "the memory of its GPUs is limited to %d MiB each".formatted(node.capacity().gpuBytes() >> 20);
    }
    return node.capacity().gpusRequired()
        ? "it may simulate with GPUs only"
        : "its heap is limited to %d MiB".formatted(Objects.requireNonNull(node.membership()).process().heapBytes() >> 20);
  }

  /** The number of batches of each node, if certain nodes simulate with their GPUs and the others with their processors. */
  private static final class Division {
    final Predicate<NodeFacts> onGpus;
    final long[] speeds;
    final long[] limits;
    final long[] sizes;

    /** The estimated duration of a trial. */
    final double seconds;

    Division(Footprint network, List<NodeFacts> nodes, Predicate<NodeFacts> onGpus) {
      this.onGpus = onGpus;
      speeds = nodes.stream().mapToLong(node -> node.capacity().speed(onGpus.test(node))).toArray();
      limits = nodes.stream()
          .mapToLong(node -> (onGpus.test(node) ? network.fittingOnGpus(node) : network.fittingOnProcessors(node)) / NeuronRange.LANES)
          .toArray();
      sizes = Proportions.divide(Math.ceilDiv(network.neurons(), NeuronRange.LANES), speeds, limits);
      List<NodeFacts> used = IntStream.range(0, sizes.length).filter(node -> sizes[node] > 0).mapToObj(nodes::get).toList();
      double threads = Arrays.stream(sizes).sum() / time();
      seconds = used.stream().anyMatch(onGpus) ? network.speed().onGpus(threads, used.size() > 1) : network.speed().onProcessors(threads);
    }

    boolean fits() {
      return IntStream.range(0, sizes.length).allMatch(node -> sizes[node] <= limits[node]);
    }

    /** Relative time that the slowest node needs for a step. */
    double time() {
      return IntStream.range(0, sizes.length).mapToDouble(node -> (double) sizes[node] / speeds[node]).max().orElse(0);
    }
  }
}
