package io.entrain.cluster.placement;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.util.List;

/** Node directory of a process without a cluster: this process is the only node. */
public final class SingleNodeDirectory {
  private SingleNodeDirectory() {}

  /** Answers every request at once. */
  public static Behavior<NodeProtocol.Request> create(Member member) {
    return Behaviors.receiveMessage(
        request -> {
          switch (request) {
            case NodeProtocol.Reserve reserve -> reserve.replyTo().tell(new NodeProtocol.Reserved(List.of(member)));
            case NodeProtocol.TestWriting test -> test.replyTo().tell(new NodeProtocol.Unusable(test.failure()));
            case NodeProtocol.Release _, NodeProtocol.Waited _, NodeProtocol.Use _ -> {}
          }
          return Behaviors.same();
        });
  }
}
