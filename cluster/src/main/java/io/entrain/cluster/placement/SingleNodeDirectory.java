package io.entrain.cluster.placement;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.util.List;

/** Node directory of a process without a cluster: this process is the only node. */
public final class SingleNodeDirectory {
  private SingleNodeDirectory() {}

  /** Answers every request at once. */
  public static Behavior<NodeProtocol.FromRun> create(Member member) {
    return Behaviors.receiveMessage(
        message -> {
          switch (message.request()) {
            case NodeProtocol.Reserve _ -> message.replyTo().tell(new NodeProtocol.Reserved(List.of(member)));
            case NodeProtocol.TestWriting test -> message.replyTo().tell(new NodeProtocol.Unusable(test.failure()));
            case NodeProtocol.Release _, NodeProtocol.Waited _, NodeProtocol.Use _ -> {}
          }
          return Behaviors.same();
        });
  }
}
