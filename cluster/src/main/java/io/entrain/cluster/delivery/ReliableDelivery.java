package io.entrain.cluster.delivery;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.entrain.cluster.protocol.WireMessage;

/**
 * Sends messages to actors that may be on another node. Unlike {@code tell}, it loses none when a connection breaks: the messages from one
 * node to another arrive once and in their order, unless either node is removed from the cluster. They may arrive after the news that their
 * sender has stopped. A message may have any size: one that does not fit into a frame of Akka is sent in chunks. Thread-safe.
 */
public final class ReliableDelivery implements Extension {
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

  /** Sends a message from this actor system. Does not block. */
  public static <T extends WireMessage> void send(ActorSystem<?> system, ActorRef<T> recipient, T message) {
    if (recipient.path().address().hasLocalScope()) {
      recipient.tell(message);
    } else {
      ID.apply(system).actor.tell(new DeliveryActor.Send(recipient.unsafeUpcast(), message));
    }
  }
}
