package io.entrain.cluster.placement;

import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.NodeFacts.Membership;
import io.entrain.cluster.protocol.NodeShare;
import io.entrain.cluster.protocol.NodeView;
import io.entrain.network.NeuronRange;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.StreamSupport;

/**
 * Creates the descriptions of nodes that users see, from the state of the cluster.
 *
 * @param shares what the nodes of each run hold, by the ids of runs
 */
record NodeViews(Cluster cluster, NodeAllocation allocation, Map<String, List<NodeShare>> shares) {
  List<NodeView> all() {
    return allocation.nodes().known().stream().map(node -> of(node.facts())).toList();
  }

  private NodeView of(NodeFacts facts) {
    Membership membership = Objects.requireNonNull(facts.membership());
    String address = membership.address();
    Optional<Lease> holder = allocation.holderOf(facts.name());
    return new NodeView(
        facts.name(),
        address,
        membership.api(),
        status(facts.name(), address),
        membership.roles(),
        address.equals(NodeFacts.text(cluster.selfMember().address())),
        facts.capacity(),
        membership.process(),
        holder.map(lease -> lease.run).orElse(""),
        holder.map(lease -> shards(lease.run, facts.name())).orElse(List.of()),
        holder.map(lease -> lease.slowNodes.delays().get(facts.name())).orElse(null));
  }

  private String status(String name, String address) {
    if (cluster.state().getUnreachable().stream().anyMatch(member -> NodeFacts.text(member.address()).equals(address))) {
      return "unreachable";
    }
    MemberStatus status =
        StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
            .filter(member -> NodeFacts.text(member.address()).equals(address))
            .map(Member::status)
            .findFirst()
            .orElse(MemberStatus.removed());
    if (status.equals(MemberStatus.up()) && allocation.nodes().isDraining(name)) {
      return "draining";
    }
    return status.toString().toLowerCase(Locale.ROOT);
  }

  private List<String> shards(String run, String name) {
    return shares.getOrDefault(run, List.of()).stream()
        .filter(share -> share.name().equals(name))
        .flatMap(share -> share.shards().stream())
        .map(NodeViews::text)
        .toList();
  }

  private static String text(NeuronRange range) {
    return (range.from() + 1) + "-" + range.to();
  }
}
