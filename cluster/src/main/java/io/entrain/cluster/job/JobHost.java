package io.entrain.cluster.job;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.Behaviors;
import io.entrain.cluster.delivery.ReliableDelivery;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.protocol.ShardProtocol;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Runs a job in a child process, and passes messages between it and its supervisor, which may be on another node. The job is stopped on
 * request, or when the supervisor has stopped. The actor stops when the job has ended, so that the node does one thing at a time.
 * It always reports its end: a death watch on it could overtake a report that has to be sent again. If a report cannot be
 * sent at all, the job is stopped, and ends with this failure.
 */
public final class JobHost {
  /** Time for the process to end if nobody waits for its checkpoint, as after a cancellation. */
  private static final Duration SHORT_GRACE = Duration.ofSeconds(10);

  private JobHost() {}

  /** Messages to the host. */
  public sealed interface Command {}

  /** Stops the job. */
  public record End(String reason) implements Command {}

  private record SupervisorStopped() implements Command {}

  private record Reported(JobProtocol.Report report) implements Command {}

  private record ToProcess(JobProtocol.Command command) implements Command {}

  /** Creates the host, which starts the job at once. {@code node}: name of this node. */
  public static Behavior<Command> create(ShardProtocol.StartJob order, NodeJobs jobs, String node) {
    return Behaviors.setup(context -> {
      ActorRef<Command> self = context.getSelf();
      ActorRef<JobProtocol.Command> commands = context.messageAdapter(
          JobProtocol.Command.class,
          ToProcess::new);
      context.watchWith(order.supervisor(), new SupervisorStopped());
      JobProcess process = new JobProcess(report -> self.tell(new Reported(report)), jobs.maxSilence());
      Runnable started = () -> self.tell(new Reported(new JobProtocol.Started(order.attempt(), commands)));
      Thread.ofPlatform().daemon().name("entrain-job").start(() -> self.tell(new Reported(jobs.run(order, node, process, started))));
      AtomicBoolean ended = new AtomicBoolean();
      AtomicReference<Failure> unsent = new AtomicReference<>();
      Consumer<Failure> reportFailure =
          failure -> ReliableDelivery.send(context.getSystem(), order.supervisor(), new JobProtocol.Ended(order.attempt(), false, failure));
      return Behaviors.receive(Command.class)
          .onMessage(End.class, end -> {
            context.getLog().info("{} in {} is stopped: {}", order.job().command(), order.directory(), end.reason());
            process.stop(end.reason(), jobs.grace());
            return Behaviors.same();
          })
          .onMessage(SupervisorStopped.class, _ -> {
            context.getLog().info("{} in {} has no supervisor any more", order.job().command(), order.directory());
            process.stop("its supervisor has stopped", SHORT_GRACE);
            return Behaviors.same();
          })
          .onMessage(ToProcess.class, message -> {
            if (message.command() instanceof JobProtocol.Stop(String reason, boolean cancelled)) {
              process.setCancelled(cancelled);
              self.tell(new End(reason));
            } else {
              process.send(message.command());
            }
            return Behaviors.same();
          })
          .onMessage(Reported.class, reported -> {
            if (unsent.get() == null) {
              ReliableDelivery.send(context.getSystem(), order.supervisor(), jobs.forUsers(reported.report())).ifPresent(failure -> {
                unsent.set(failure);
                process.stop(failure.message(), SHORT_GRACE);
              });
            }
            ended.set(reported.report() instanceof JobProtocol.Ended);
            if (ended.get()) {
              Optional.ofNullable(unsent.get()).ifPresent(reportFailure);
            }
            return ended.get() ? Behaviors.stopped() : Behaviors.same();
          })
          .onSignal(PostStop.class, _ -> {
            process.stop("the node ends", SHORT_GRACE);
            if (!ended.get()) {
              reportFailure.accept(Failure.loss("node " + node + " was lost"));
            }
            return Behaviors.same();
          })
          .build();
    });
  }
}
