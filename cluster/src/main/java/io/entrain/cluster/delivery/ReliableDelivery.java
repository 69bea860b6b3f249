package io.entrain.cluster.delivery;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.cluster.typed.Cluster;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.MemberName;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.WireMessage;
import io.entrain.cluster.run.FailureKind;
import io.entrain.files.SafeText;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends messages to actors that may be on another node. Unlike {@code tell}, it loses none when a connection breaks: the messages from one
 * node to another arrive once and in their order, unless either node is removed from the cluster. They may arrive after the news that their
 * sender has stopped. A message may have any size: one that does not fit into a frame of Akka is sent in chunks. Thread-safe.
 */
public final class ReliableDelivery implements Extension {
  private static final Logger LOG = LoggerFactory.getLogger(ReliableDelivery.class);
  private static final ExtensionId<ReliableDelivery> ID = new ExtensionId<>() {
    @Override
    public ReliableDelivery createExtension(ActorSystem<?> system) {
      return new ReliableDelivery(system);
    }
  };

  private final ActorRef<DeliveryActor.Command> actor;

  private ReliableDelivery(ActorSystem<?> system) {
    actor = system.systemActorOf(DeliveryActor.create(), "delivery", DispatcherSelector.fromConfig("entrain.delivery-dispatcher"));
  }

  /** Lets a node receive messages. Returns an actor to watch: the node cannot work without it. */
  public static ActorRef<?> start(ActorSystem<?> system) {
    return ID.apply(system).actor;
  }

  /**
   * Sends a message from this actor system. Does not block.
   *
   * @return why the message cannot be sent, which is also logged; empty if it is on its way. The run of such a message must fail.
   */
  public static <T extends WireMessage> Optional<Failure> send(ActorSystem<?> system, ActorRef<T> recipient, T message) {
    Address node = recipient.path().address();
    if (node.hasLocalScope()) {
      recipient.tell(message);
      return Optional.empty();
    }
    try {
      ID.apply(system).actor.tell(new DeliveryActor.Send(node, Envelope.of(system, recipient, message)));
      return Optional.empty();
    } catch (Exception e) { // also checked ones, which Scala does not declare
      String reason = "node %s cannot send the message %s to node %s: %s".formatted(
          MemberName.of(Cluster.get(system).selfMember()), message.getClass().getSimpleName(), name(system, node),
          SafeText.printableWords(String.valueOf(e.getMessage())));
      LOG.error(reason, e);
      return Optional.of(new Failure(FailureKind.UNSENDABLE, reason, e));
    }
  }

  /** Answers the request of a client. If the reply cannot be sent, the client gets the reason. */
  public static void reply(ActorSystem<?> system, ActorRef<ControlProtocol.Reply> recipient, ControlProtocol.Reply reply) {
    send(system, recipient, reply)
        .ifPresent(failure -> send(system, recipient, new ControlProtocol.Refused(ControlProtocol.Reason.UNAVAILABLE, failure.message())));
  }

  private static String name(ActorSystem<?> system, Address node) {
    return StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
        .filter(member -> member.address().equals(node))
        .map(MemberName::of)
        .findFirst()
        .orElse(NodeFacts.text(node));
  }
}
