package io.entrain.cluster.delivery;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.protocol.WireMessage;

/**
 * A message on its way to an actor on another node. It is serialised beforehand, because a message that Akka cannot serialise would stop
 * its channel.
 *
 * @param recipient the actor, in the serialisation format of Akka
 * @param type name of the class of the message
 */
record Envelope(String recipient, String type, byte[] payload) {
  /** Has no recipient. It is sent only to be acknowledged. */
  static final Envelope HEARTBEAT = new Envelope("", "heartbeat", new byte[0]);

  /** Fails if the message cannot be serialised, or if its recipient could not read it. Only here can the sender still be told. */
  static Envelope of(ActorSystem<?> system, ActorRef<?> recipient, WireMessage message) {
    byte[] payload = SerializationExtension.get(system).serialize(message).get();
    Envelope envelope = new Envelope(ActorRefResolver.get(system).toSerializationFormat(recipient), message.getClass().getName(), payload);
    var _ = envelope.message(system);
    return envelope;
  }

  boolean isHeartbeat() {
    return recipient.isEmpty();
  }

  /** Gives the message to its recipient. */
  void deliver(ActorSystem<?> system) {
    if (!isHeartbeat()) {
      ActorRefResolver.get(system).resolveActorRef(recipient).tell(message(system));
    }
  }

  /** Like Akka itself, this refuses all classes but those of a {@link WireMessage}. */
  private WireMessage message(ActorSystem<?> system) {
    Serialization serialization = SerializationExtension.get(system);
    int serializer = serialization.findSerializerFor(ShardProtocol.Idle.IDLE).identifier();
    return (WireMessage) serialization.deserialize(payload, serializer, type).get();
  }
}
