package io.entrain.cluster.delivery;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import io.entrain.cluster.protocol.WireMessage;

/**
 * A message on its way to an actor on another node. It is serialised beforehand, because a message that Akka cannot send would be repeated
 * for ever, and hold up all later ones.
 *
 * @param type name of the class of the message
 */
record Envelope(ActorRef<WireMessage> recipient, String type, byte[] payload) implements WireMessage {
  /** Space in a frame for the envelope, the sequence number and the addresses. */
  private static final int HEADER_BYTES = 4096;

  /** @throws IllegalArgumentException if the message does not fit into a frame */
  static Envelope of(ActorSystem<?> system, ActorRef<WireMessage> recipient, WireMessage message) {
    byte[] payload = SerializationExtension.get(system).serialize(message).get();
    long limit = system.settings().config().getBytes("akka.remote.artery.advanced.maximum-frame-size") - HEADER_BYTES;
    if (payload.length > limit) {
      throw new IllegalArgumentException("it has " + payload.length + " bytes, and at most " + limit + " are allowed");
    }
    return new Envelope(recipient, message.getClass().getName(), payload);
  }

  /** Deserialises the message. Like Akka itself, this refuses all classes but those of a {@link WireMessage}. */
  WireMessage open(ActorSystem<?> system) {
    Serialization serialization = SerializationExtension.get(system);
    return (WireMessage) serialization.deserialize(payload, serialization.findSerializerFor(this).identifier(), type).get();
  }
}
