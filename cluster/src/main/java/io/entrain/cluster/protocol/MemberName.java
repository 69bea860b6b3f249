package io.entrain.cluster.protocol;

import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.UniqueAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;

/**
 * Names of cluster members. A node publishes its name as an Akka role, so all members know it as soon as the node has joined. A node
 * without a name is called by host and port.
 */
public final class MemberName {
  private static final String ROLE = "name:";

  private MemberName() {}

  public static String role(String name) {
    return ROLE + name;
  }

  public static String of(Member member) {
    return member.getRoles()
        .stream()
        .filter(role -> role.startsWith(ROLE))
        .map(role -> role.substring(ROLE.length()))
        .findFirst()
        .orElseGet(() -> member.address().getHost().orElse("") + "-" + member.address().getPort().orElse(0));
  }

  /** Returns the oldest member with the name of {@code self}, unless that is {@code self}. */
  public static Optional<Member> older(CurrentClusterState state, UniqueAddress self) {
    List<Member> members = StreamSupport.stream(state.getMembers().spliterator(), false).toList();
    String name = of(members.stream().filter(member -> member.uniqueAddress().equals(self)).findFirst().orElseThrow());
    return members.stream()
        .filter(member -> of(member).equals(name))
        .min(Member.ageOrdering())
        .filter(oldest -> !oldest.uniqueAddress().equals(self));
  }
}
