package io.entrain.cluster.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.entrain.cluster.placement.RefusedNodes;
import io.entrain.cluster.protocol.MemberName;
import io.entrain.cluster.security.AccessToken;
import io.entrain.cluster.security.Addresses;
import io.entrain.cluster.security.TlsMaterial;
import io.entrain.config.ConfigException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Configuration of the actor system of a node. */
final class NodeConfig {
  /** Name of the actor system, the same on all nodes. */
  static final String SYSTEM = "entrain";

  private static final String NEVER = "1000d";

  private NodeConfig() {}

  /** Adds the defaults for nodes to the given settings. */
  static Config complete(Config given) {
    try {
      return given.withFallback(ConfigFactory.parseResources("entrain-node.conf")).withFallback(ConfigFactory.defaultReference()).resolve();
    } catch (com.typesafe.config.ConfigException e) {
      throw new ConfigException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Name and address of the node, such as {@code node n1 at n1.lab.org:25520}. */
  static String member(NodeSettings settings) {
    String address = Addresses.text(settings.address().host(), settings.address().port());
    return settings.name().map(name -> "node " + name + " at " + address).orElse("the node at " + address);
  }

  /** Adds the settings of Akka that follow from those of the node. */
  static Config of(Config complete, NodeSettings settings, Optional<TlsMaterial> tls, AccessToken token) {
    NodeSettings.Address address = settings.address();
    NodeSettings.Membership membership = settings.membership();
    Map<String, Object> values = new HashMap<>();
    values.put(JoinCheck.TOKEN, HexFormat.of().formatHex(token.keyFor("membership")));
    values.put(RefusedNodes.MEMBER, member(settings));
    values.put("akka.remote.artery.canonical.hostname", Addresses.bracketed(address.host())); // same form as in addresses
    values.put("akka.remote.artery.canonical.port", address.port());
    values.put("akka.remote.artery.bind.hostname", address.bindHost());
    values.put("akka.remote.artery.bind.port", address.bindPort());
    values.put("akka.cluster.roles", Stream.concat(settings.roles().stream(), settings.name().map(MemberName::role).stream()).toList());
    values.put("akka.cluster.split-brain-resolver.static-quorum.quorum-size", membership.quorum());
    if (membership.quorum() > 0) {
      values.put("akka.cluster.split-brain-resolver.active-strategy", "static-quorum");
    }
    if (!membership.join().isEmpty()) {
      String scheme = "akka://" + SYSTEM + "@";
      values.put("akka.cluster.seed-nodes", membership.join().stream().map(node -> scheme + node).toList());
      if (membership.join().getFirst().equals(Addresses.text(address.host(), address.port()))) {
        values.put("akka.cluster.seed-node-timeout", NEVER); // ClusterFounder decides
      }
    }
    String grace = membership.grace().toMillis() + "ms";
    String phases = "akka.coordinated-shutdown.phases.";
    values.put(phases + "before-service-unbind.timeout", grace);
    values.put(phases + "cluster-leave.timeout", "20s");
    values.put(phases + "cluster-exiting.timeout", grace);
    if (tls.isPresent()) {
      values.put("akka.remote.artery.transport", "tls-tcp");
      values.put("akka.remote.artery.ssl.ssl-engine-provider", ArteryTls.class.getName());
      tls.get().arterySettings().forEach((key, value) -> values.put("akka.remote.artery.ssl.config-ssl-engine." + key, value));
    }
    return ConfigFactory.parseMap(values).withFallback(complete);
  }
}
