package io.entrain.cluster.queue;

import akka.actor.typed.ActorRef;
import io.entrain.cluster.protocol.ControlProtocol;

/** Sends the replies of the scheduler to the API server that has asked, which may be on another node. */
@FunctionalInterface
interface ReplySender {
  void send(ActorRef<ControlProtocol.Reply> recipient, ControlProtocol.Reply reply);
}
