package io.entrain.cluster.delivery;

import akka.actor.ActorRef;
import akka.remote.artery.RemoteInstrument;
import io.entrain.cluster.protocol.WireMessage;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Records the messages that the nodes of this process send to each other without {@link ReliableDelivery}. */
public final class UnreliableMessages extends RemoteInstrument {
  private static final Queue<Object> SENT = new ConcurrentLinkedQueue<>();

  public static List<Object> sent() {
    return List.copyOf(SENT);
  }

  @Override
  public byte identifier() {
    return 20;
  }

  @Override
  public void remoteMessageSent(ActorRef recipient, Object message, ActorRef sender, int size, long time) {
    if (message instanceof WireMessage) {
      SENT.add(message);
    }
  }

  @Override
  public void remoteMessageReceived(ActorRef recipient, Object message, ActorRef sender, int size, long time) {}

  @Override
  public void remoteWriteMetadata(ActorRef recipient, Object message, ActorRef sender, ByteBuffer buffer) {}

  @Override
  public void remoteReadMetadata(ActorRef recipient, Object message, ActorRef sender, ByteBuffer buffer) {}
}
