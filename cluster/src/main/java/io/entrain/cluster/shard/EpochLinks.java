package io.entrain.cluster.shard;

import io.entrain.cluster.link.LinkAcceptor;
import io.entrain.cluster.link.LinkEpoch;
import io.entrain.cluster.link.LinkException;
import io.entrain.cluster.link.LinkMesh;
import io.entrain.cluster.link.LinkSettings;
import io.entrain.cluster.protocol.EpochOrder;
import io.entrain.cluster.protocol.NodeFacts.LinkAddress;
import io.entrain.cluster.protocol.NodeShare;
import io.entrain.config.ExperimentConfig;
import io.entrain.engine.simulation.NetworkPartLostException;
import io.entrain.engine.simulation.RemoteSpikes;
import io.entrain.network.NeuronRange;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The links from this node to other nodes of an epoch. A node that is alone has none. */
final class EpochLinks implements AutoCloseable {
  private final @Nullable LinkMesh mesh;

  private EpochLinks(@Nullable LinkMesh mesh) {
    this.mesh = mesh;
  }

  /**
   * Opens the links. Blocks until the nodes at their other ends have done the same.
   *
   * @param acceptor accepts links from other nodes; null if this is the only node
   */
  static EpochLinks open(EpochOrder order, ExperimentConfig config, @Nullable LinkAcceptor acceptor) {
    return new EpochLinks(order.nodes().size() == 1 ? null : link(order, config, Objects.requireNonNull(acceptor)));
  }

  private static LinkMesh link(EpochOrder order, ExperimentConfig config, LinkAcceptor acceptor) {
    SortedMap<Integer, NeuronRange> neurons = new TreeMap<>();
    Map<Integer, String> names = new HashMap<>();
    Map<Integer, InetSocketAddress> addresses = new HashMap<>();
    for (NodeShare share : order.nodes()) {
      neurons.put(share.node(), share.range());
      names.put(share.node(), share.name());
      addresses.put(share.node(), InetSocketAddress.createUnresolved(links(share).host(), links(share).port()));
    }
    LinkEpoch epoch =
        new LinkEpoch(
            order.run(), order.epoch(), config.population().neurons(), config.time().delaySteps(), order.node(), neurons, names);
    return LinkMesh.open(acceptor, settings(order, acceptor.settings()), epoch, addresses);
  }

  /**
   * Disables busy waiting if the nodes on this machine have more shards than the machine has processors. A shard that waits busily would
   * take the processor from the shard it waits for.
   */
  private static LinkSettings settings(EpochOrder order, LinkSettings settings) {
    int shardsHere =
        order.nodes().stream()
            .filter(share -> links(share).host().equals(links(order.own()).host()))
            .mapToInt(share -> share.shards().size())
            .sum();
    return shardsHere > Runtime.getRuntime().availableProcessors() ? settings.withSpin(Duration.ZERO) : settings;
  }

  private static LinkAddress links(NodeShare share) {
    return Objects.requireNonNull(share.links());
  }

  /** Exchange of spikes with the other nodes; null if there are none. */
  @Nullable
  RemoteSpikes remote() {
    return mesh == null ? null : new LinkedSpikes(mesh);
  }

  /** Seconds for which this node has waited for each other node since the last call. Must not be called during a loop. */
  Map<Integer, Double> takeWaits() {
    return mesh == null ? Map.of() : mesh.takeWaits();
  }

  /** The same failure with the message of the broken link and the name of the node that is at fault. */
  NetworkPartLostException named(NetworkPartLostException loss) {
    for (Throwable cause = loss; cause != null; cause = cause.getCause()) {
      if (cause instanceof LinkException link && link.peer() != null && mesh != null) {
        return new NetworkPartLostException(mesh.epoch().name(link.peer()) + " is lost: " + link.getMessage(), loss);
      }
    }
    return loss;
  }

  @Override
  public void close() {
    if (mesh != null) {
      try {
        mesh.close();
      } catch (UncheckedIOException _) {
        // the links are closed in any case
      }
    }
  }
}
