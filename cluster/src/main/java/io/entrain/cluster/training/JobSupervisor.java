package io.entrain.cluster.training;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.entrain.cluster.placement.Member;
import io.entrain.cluster.placement.NodeProtocol;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RetryPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Leads a job to its end: has one node run it, and another one if that is lost or needed elsewhere. It takes the same commands and reports
 * the same events as {@link TrainingSupervisor}. All decisions are made by {@link JobLeader}. Does blocking I/O, so it must run on the
 * dispatcher for that.
 */
public final class JobSupervisor extends AbstractBehavior<JobSupervisor.Command> {
  private final Setup setup;
  private final TimerScheduler<Command> timers;
  private final ActorRef<NodeProtocol.Request> nodes;
  private final Consumer<TrainingEvent> observer;
  private final ActorRef<NodeProtocol.Answer> nodeAnswers;
  private final ActorRef<JobProtocol.Report> reports;
  private final SupervisedRun run;
  private final JobLeader leader;

  /** The manager of the node and the host of the current attempt. */
  private final List<ActorRef<?>> watched = new ArrayList<>();

  private JobSupervisor(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Setup setup,
      ActorRef<NodeProtocol.Request> nodes,
      Consumer<TrainingEvent> observer) {
    super(context);
    context.setLoggerName(JobSupervisor.class);
    this.setup = setup;
    this.timers = timers;
    this.nodes = nodes;
    this.observer = observer;
    nodeAnswers = context.messageAdapter(NodeProtocol.Answer.class, FromNodes::new);
    reports = context.messageAdapter(JobProtocol.Report.class, FromHost::new);
    run = setup.opener().open(message -> observer.accept(new TrainingEvent.Warned(message, Cause.DISK)));
    leader = new JobLeader(run, setup.retries());
    context.getSelf().tell(Timer.RETRY);
  }

  /**
   * What the supervisor needs.
   *
   * @param run id of the run
   * @param directory data directory, absolute
   * @param opener opens the record of the run
   */
  public record Setup(String run, Path directory, Job job, RetryPolicy retries, RunSetup.RunOpener opener) {}

  sealed interface Command {}

  record FromScheduler(TrainingSupervisor.Command command) implements Command {}

  record FromNodes(NodeProtocol.Answer answer) implements Command {}

  record FromHost(JobProtocol.Report report) implements Command {}

  /** The node of an attempt was lost, or its host has stopped. */
  record Lost(int attempt) implements Command {}

  enum Timer implements Command {
    /** The time before the next attempt is over. */
    RETRY,
    /** The time within which the node must have started the job is over. */
    START
  }

  /** What the supervisor must do. */
  sealed interface Effect {
    record Report(TrainingEvent event) implements Effect {}

    record Start(int attempt, Member node) implements Effect {}

    /** Sends {@link Lost} when the host stops. */
    record Watch(int attempt, ActorRef<JobProtocol.Stop> host) implements Effect {}

    record Stop(ActorRef<JobProtocol.Stop> host, String reason) implements Effect {}

    /** Starts a timer, in place of any other. */
    record Wait(Timer timer, Duration time) implements Effect {}
  }

  /** Requests to the directory of nodes. */
  enum NodeRequest implements Effect {
    RESERVE, RELEASE
  }

  /** Creates the supervisor, which starts or continues the job at once. {@code observer} is called by it, and must not block. */
  public static Behavior<TrainingSupervisor.Command> create(
      Setup setup, ActorRef<NodeProtocol.Request> nodes, Consumer<TrainingEvent> observer) {
    Behavior<Command> supervisor =
        Behaviors.setup(context -> Behaviors.withTimers(timers -> new JobSupervisor(context, timers, setup, nodes, observer)));
    return Behaviors.transformMessages(TrainingSupervisor.Command.class, supervisor, all -> all.matchAny(FromScheduler::new));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder().onAnyMessage(this::onCommand).onSignal(PostStop.class, _ -> onPostStop()).build();
  }

  private Behavior<Command> onCommand(Command command) {
    leader.on(command, Duration.ofNanos(System.nanoTime())).forEach(this::perform);
    return leader.hasEnded() ? Behaviors.stopped() : this;
  }

  private Behavior<Command> onPostStop() {
    run.close();
    return this;
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Effect.Report(TrainingEvent event) -> observer.accept(event);
      case Effect.Start(int attempt, Member node) -> {
        watch(node.manager(), attempt);
        node.manager().tell(new ShardProtocol.StartJob(attempt, setup.directory().toString(), setup.job(), reports));
      }
      case Effect.Watch(int attempt, ActorRef<JobProtocol.Stop> host) -> watch(host, attempt);
      case Effect.Stop(ActorRef<JobProtocol.Stop> host, String reason) -> host.tell(new JobProtocol.Stop(reason));
      case Effect.Wait(Timer timer, Duration time) -> timers.startSingleTimer(Timer.class, timer, time);
      case NodeRequest.RESERVE -> nodes.tell(new NodeProtocol.Reserve(setup.run(), setup.directory().toString(), nodeAnswers));
      case NodeRequest.RELEASE -> {
        watched.forEach(getContext()::unwatch);
        watched.clear();
        nodes.tell(new NodeProtocol.Release(setup.run()));
      }
    }
  }

  private void watch(ActorRef<?> actor, int attempt) {
    getContext().watchWith(actor, new Lost(attempt));
    watched.add(actor);
  }
}
