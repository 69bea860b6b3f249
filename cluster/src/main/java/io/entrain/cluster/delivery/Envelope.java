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
  static Envelope of(ActorSystem<?> system, ActorRef<WireMessage> recipient, WireMessage message) {
    byte[] payload = SerializationExtension.get(system).serialize(message).get();
    return new Envelope(ActorRefResolver.get(system).toSerializationFormat(recipient), message.getClass().getName(), payload);
  }

  /** Gives the message to its recipient. Like Akka itself, this refuses all classes but those of a {@link WireMessage}. */
  void deliver(ActorSystem<?> system) {
    Serialization serialization = SerializationExtension.get(system);
    int serializer = serialization.findSerializerFor(ShardProtocol.Idle.IDLE).identifier();
    ActorRefResolver.get(system).resolveActorRef(recipient).tell((WireMessage) serialization.deserialize(payload, serializer, type).get());
  }
}
