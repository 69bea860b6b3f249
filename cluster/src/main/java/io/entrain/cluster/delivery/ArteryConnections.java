package io.entrain.cluster.delivery;

import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.ArteryTransport;
import akka.remote.artery.Association;
import akka.stream.SharedKillSwitch;
import akka.stream.StreamTcpException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The two TCP connections of Akka's transport to another node: one for messages, and one for the heartbeats and death watches of the
 * cluster. Akka gives them no timeout and has no public way to close them, so this class uses the internal switches with which Akka closes
 * idle connections. It depends on the exact version of Akka.
 */
final class ArteryConnections {
  private static final VarHandle STREAMS = streams();

  private final ArteryTransport transport;

  ArteryConnections(ActorSystem<?> system) {
    transport = (ArteryTransport) ((RemoteActorRefProvider) ((ExtendedActorSystem) system.classicSystem()).provider()).transport();
  }

  private static VarHandle streams() {
    try {
      return MethodHandles.privateLookupIn(Association.class, MethodHandles.lookup())
          .findVarHandle(Association.class, "streamMatValues", AtomicReference.class);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Akka keeps its connections elsewhere", e);
    }
  }

  /** Aborts both connections to a node. Akka then connects anew, as after a reset by the network. */
  void reset(Address node) {
    Association association = transport.association(node);
    Map<?, ?> streams = CollectionConverters.asJava((scala.collection.Map<?, ?>) ((AtomicReference<?>) STREAMS.get(association)).get());
    if (streams.get(Association.OrdinaryQueueIndex()) instanceof Association.OutboundStreamMatValues messages) {
      abort(messages.streamKillSwitch());
    }
    // The switch of the whole control stream would quarantine the node. This one ends only its connection.
    abort(association.associationState().controlIdleKillSwitch());
  }

  /** {@code connection}: null if none is open. */
  private static void abort(@Nullable SharedKillSwitch connection) {
    if (connection != null) {
      connection.abort(new StreamTcpException("the other node does not answer"));
    }
  }
}
