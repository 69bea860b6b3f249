package io.entrain.cluster.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.entrain.cluster.delivery.ReliableDelivery;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.WireMessage;
import java.util.Set;
import java.util.stream.StreamSupport;

/**
 * Passes requests to the scheduler of the cluster. Akka's proxy of a singleton may lose them on the way to another node. So they go by
 * {@link ReliableDelivery} to the proxy on the oldest controller, where the singleton runs.
 */
final class SchedulerProxy {
  private static final Set<MemberStatus> MAY_LEAD = Set.of(MemberStatus.up(), MemberStatus.leaving());

  private SchedulerProxy() {}

  /** {@code singleton}: Akka's proxy on this node, which keeps requests while there is no controller. */
  static Behavior<ControlProtocol.Request> create(ActorRef<WireMessage> singleton) {
    return Behaviors.receive((context, request) -> {
      ActorSystem<?> system = context.getSystem();
      ActorRef<WireMessage> nearest = StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
          .filter(member -> member.hasRole(NodeFacts.CONTROLLER) && MAY_LEAD.contains(member.status()))
          .min(Member.ageOrdering())
          .map(oldest -> ActorRefResolver.get(system).<WireMessage>resolveActorRef(singleton.path().toStringWithAddress(oldest.address())))
          .orElse(singleton);
      ReliableDelivery.send(system, nearest, request).ifPresent(
          failure -> ReliableDelivery
              .reply(system, request.replyTo(), new ControlProtocol.Refused(ControlProtocol.Reason.INVALID, failure.message())));
      return Behaviors.same();
    });
  }
}
