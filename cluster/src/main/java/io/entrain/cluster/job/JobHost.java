package io.entrain.cluster.job;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.protocol.ShardProtocol;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs a job on a dedicated thread, and reports to its supervisor, which may be on another node. The job is stopped on request, or when
 * the supervisor has stopped. The actor stops when the thread has ended, so that the node does one thing at a time.
 */
public final class JobHost {
  private JobHost() {}

  /** Messages to the host. */
  public sealed interface Command {}

  /** Stops the job. */
  public record End(String reason) implements Command {}

  private record Reported(JobProtocol.Report report) implements Command {}

  /** Creates the host, which starts the job at once. {@code node}: name of this node. */
  public static Behavior<Command> create(ShardProtocol.StartJob order, NodeJobs jobs, String node) {
    return Behaviors.setup(context -> {
      AtomicBoolean stopRequested = new AtomicBoolean();
      context.watchWith(order.supervisor(), new End("its supervisor has stopped"));
      NodeJobs.Attempt attempt = attempt(context, order, node, stopRequested);
      Thread.ofPlatform().daemon().name("entrain-job")
          .start(() -> attempt.reports().accept(jobs.run(order.job(), Path.of(order.directory()), attempt)));
      return Behaviors.receive(Command.class)
          .onMessage(End.class, end -> {
            context.getLog().info("{} in {} is stopped: {}", order.job().command(), order.directory(), end.reason());
            stopRequested.set(true);
            return Behaviors.same();
          })
          .onMessage(Reported.class, reported -> {
            order.supervisor().tell(reported.report());
            return reported.report() instanceof JobProtocol.Ended ? Behaviors.stopped() : Behaviors.same();
          })
          .onSignal(PostStop.class, _ -> {
            stopRequested.set(true);
            return Behaviors.same();
          })
          .build();
    });
  }

  private static NodeJobs.Attempt attempt(ActorContext<Command> context, ShardProtocol.StartJob order, String node, AtomicBoolean stop) {
    ActorRef<Command> self = context.getSelf();
    ActorRef<JobProtocol.Stop> stops = context.messageAdapter(JobProtocol.Stop.class, request -> new End(request.reason()));
    return new NodeJobs.Attempt(
        order.attempt(), node, () -> self.tell(new Reported(new JobProtocol.Started(order.attempt(), stops))),
        report -> self.tell(new Reported(report)), stop::get);
  }
}
