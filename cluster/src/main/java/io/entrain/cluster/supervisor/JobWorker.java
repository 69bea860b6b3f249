package io.entrain.cluster.supervisor;

import akka.actor.typed.ActorRef;
import io.entrain.cluster.placement.Member;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.supervisor.JobSupervisor.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A process of a job on a node, as its supervisor sees it. Not thread-safe. */
final class JobWorker {
  /** The number that its reports repeat. */
  final int number;
  final Member node;
  /** When its node was told to start it, by a monotonic clock. */
  final Duration ordered;
  final Set<Integer> tasks = new TreeSet<>();
  /** The number of tasks that it can run at the same time; 0: it is still starting. */
  int slots;
  /** The number of tasks among which its threads are divided. This changes only while it has none. */
  int concurrency;
  int lastGroup = -1;

  private final Consumer<Effect> effects;
  /** The commands for it until it has started. */
  private final List<JobProtocol.Command> early = new ArrayList<>();
  private @Nullable ActorRef<JobProtocol.Command> host;
  private boolean stopping;

  JobWorker(int number, Member node, Duration now, Consumer<Effect> effects) {
    this.number = number;
    this.node = node;
    this.effects = effects;
    ordered = now;
  }

  void started(ActorRef<JobProtocol.Command> itsHost) {
    host = itsHost;
    early.forEach(this::tell);
  }

  boolean hasStarted() {
    return host != null;
  }

  void tell(JobProtocol.Command command) {
    if (host == null) {
      early.add(command);
    } else {
      effects.accept(new Effect.Tell(host, command));
    }
  }

  void stop(String reason) {
    if (!stopping) {
      stopping = true;
      tell(new JobProtocol.Stop(reason));
    }
  }

  boolean isStopping() {
    return stopping;
  }

  /** Whether it waits for a task, or will when it has started. */
  boolean isIdle() {
    return !stopping && tasks.isEmpty();
  }
}
