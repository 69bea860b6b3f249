package io.entrain.cluster.delivery;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.protocol.WireMessage;

/**
 * A message on its way to an actor on another node. It is serialised beforehand, because a message that Akka cannot send would be repeated
 * for ever, and hold up all later ones.
 *
 * @param recipient the actor, in the serialisation format of Akka
 * @param type name of the class of the message
 */
record Envelope(String recipient, String type, byte[] payload) {
  /** The {@code maximum-frame-size} of {@code entrain-node.conf}, without the space for the sequence number and the addresses. */
  private static final int MAX_PAYLOAD_BYTES = 252 << 10;

  /** @throws IllegalArgumentException if the message does not fit into a frame */
  static Envelope of(ActorSystem<?> system, ActorRef<WireMessage> recipient, WireMessage message) {
    byte[] payload = SerializationExtension.get(system).serialize(message).get();
    if (payload.length > MAX_PAYLOAD_BYTES) {
      throw new IllegalArgumentException("it has " + payload.length + " bytes, and at most " + MAX_PAYLOAD_BYTES + " are allowed");
    }
    return new Envelope(ActorRefResolver.get(system).toSerializationFormat(recipient), message.getClass().getName(), payload);
  }

  /** Gives the message to its recipient. Like Akka itself, this refuses all classes but those of a {@link WireMessage}. */
  void deliver(ActorSystem<?> system) {
    Serialization serialization = SerializationExtension.get(system);
    int serializer = serialization.findSerializerFor(ShardProtocol.Idle.IDLE).identifier();
    ActorRefResolver.get(system).resolveActorRef(recipient).tell((WireMessage) serialization.deserialize(payload, serializer, type).get());
  }
}
