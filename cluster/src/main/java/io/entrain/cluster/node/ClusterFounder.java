package io.entrain.cluster.node;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import io.entrain.cluster.protocol.NodeFacts;
import java.time.Duration;
import java.util.List;
import java.util.stream.StreamSupport;

/**
 * Decides when the first node of the join list forms a cluster alone, if no other node answers: after a configured time, but not while the
 * others work without it. They are then only slow to answer, and the node goes on asking them. In a cluster, the actor shows this to
 * others. Does blocking I/O, so it must run on the dispatcher for that.
 */
final class ClusterFounder {
  private static final Duration INTERVAL = Duration.ofSeconds(3);

  private final ActorContext<Tick> context;
  private final Cluster cluster;
  private final List<String> others;
  private final boolean first;
  private final long aloneAfterNanos;
  private final long start = System.nanoTime();
  private final ClusterSign sign;
  private boolean waiting;

  private ClusterFounder(ActorContext<Tick> context, NodeSettings settings) {
    this.context = context;
    cluster = Cluster.get(context.getSystem());
    String self = NodeFacts.text(cluster.selfMember().address());
    List<String> join = settings.membership().join();
    others = join.stream().filter(node -> !node.equals(self)).toList();
    first = join.getFirst().equals(self);
    aloneAfterNanos = settings.membership().aloneAfter().toNanos();
    sign = new ClusterSign(settings.runs().queue(), start);
  }

  enum Tick {
    TICK
  }

  /** For a node with a join list. */
  static Behavior<Tick> create(NodeSettings settings) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(Tick.TICK, INTERVAL);
      ClusterFounder founder = new ClusterFounder(context, settings);
      return Behaviors.receiveMessage(_ -> {
        founder.check();
        return Behaviors.same();
      });
    }));
  }

  private void check() {
    CurrentClusterState state = cluster.state();
    List<String> members =
        StreamSupport.stream(state.getMembers().spliterator(), false).map(member -> NodeFacts.text(member.address())).toList();
    if (!members.isEmpty()) {
      if (cluster.selfMember().address().equals(state.getLeader())) {
        sign.write(members);
      }
    } else if (first) {
      long now = System.nanoTime();
      List<String> living = sign.living(now);
      if (now - start >= aloneAfterNanos) {
        foundUnless(living.stream().filter(others::contains).toList());
      }
    }
  }

  private void foundUnless(List<String> living) {
    if (living.isEmpty()) {
      context.getLog().info("none of {} answers; this node forms a cluster alone", others);
      cluster.manager().tell(Join.create(cluster.selfMember().address()));
    } else if (!waiting) {
      waiting = true;
      context.getLog().info("{} have not answered yet, but they work, so this node goes on asking to join them", living);
    }
  }
}
