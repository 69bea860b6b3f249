package io.entrain.cluster.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.entrain.cluster.delivery.ReliableDelivery;
import io.entrain.cluster.job.TaskFiles;
import io.entrain.cluster.placement.Demand;
import io.entrain.cluster.placement.Member;
import io.entrain.cluster.placement.NodeProtocol;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.protocol.WireMessage;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.cluster.run.operation.OperationKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Leads a job to its end. One process runs its stages, and calls on the supervisor for what other nodes do: a child of this actor then
 * leads the shards that train or simulate trials, or further processes join in to run tasks. It takes the same commands and reports
 * the same events as {@link TrainingSupervisor}. All decisions are made by {@link JobLeader}. Does blocking I/O, so it must run on the
 * dispatcher for that.
 */
public final class JobSupervisor extends AbstractBehavior<JobSupervisor.Command> {
  private static final Duration TICK = Duration.ofMillis(250);

  private final Setup setup;
  private final ActorRef<NodeProtocol.FromRun> nodes;
  private final Consumer<TrainingEvent> observer;
  private final ActorRef<NodeProtocol.Answer> nodeAnswers;
  private final ActorRef<JobProtocol.Report> reports;
  private final SupervisedRun run;
  private final JobLeader leader;

  /** The managers of the nodes of the current processes, by the numbers of these. */
  private final Map<Integer, ActorRef<?>> watched = new HashMap<>();
  private final ActorRef<NodeProtocol.FromRun> shardRequests;
  /** The call that shards serve; null: none. */
  private @Nullable Served served;
  /** Receives the answers about nodes for this call. */
  private ActorRef<NodeProtocol.Answer> shardAnswers;

  /** {@code work}: what its nodes are wanted for. */
  private record Served(String name, ActorRef<TrainingSupervisor.Command> supervisor, Demand.Work work) {}

  private JobSupervisor(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Setup setup,
      ActorRef<NodeProtocol.FromRun> nodes,
      Consumer<TrainingEvent> observer) {
    super(context);
    context.setLoggerName(JobSupervisor.class);
    this.setup = setup;
    this.nodes = nodes;
    this.observer = observer;
    nodeAnswers = context.messageAdapter(NodeProtocol.Answer.class, FromNodes::new);
    reports = context.messageAdapter(JobProtocol.Report.class, FromHost::new);
    shardRequests = context.messageAdapter(NodeProtocol.FromRun.class, ShardsAsk::new);
    shardAnswers = context.getSystem().ignoreRef();
    run = setup.opener().open(message -> observer.accept(new TrainingEvent.Warned(message, Cause.DISK)));
    leader = new JobLeader(run, setup.retries());
    context.getSelf().tell(Tick.TICK);
    timers.startTimerWithFixedDelay(Tick.TICK, TICK);
  }

  /**
   * What the supervisor needs.
   *
   * @param run id of the run
   * @param owner who has submitted it
   * @param directory data directory, absolute
   * @param nodes fixed number of nodes; 0: none
   * @param opener opens the record of the run
   * @param node name of the node of the supervisor
   */
  public record Setup(
      String run, String owner, Path directory, Job job, int nodes, RetryPolicy retries, RunSetup.RunOpener opener, String node) {}

  sealed interface Command {}

  record FromScheduler(TrainingSupervisor.Command command) implements Command {}

  record FromNodes(NodeProtocol.Answer answer) implements Command {}

  record FromHost(JobProtocol.Report report) implements Command {}

  /** The node of an attempt was lost. */
  record Lost(int attempt) implements Command {}

  /** A message to a node cannot be sent. */
  record SendFailed(Failure failure) implements Command {}

  /** An event of the shards that serve the call with this number. */
  record FromShards(int call, TrainingEvent event) implements Command {}

  /** The supervisor of these shards has stopped. Arrives after all of its events. */
  record ShardsStopped(int call) implements Command {}

  private record ShardsAsk(NodeProtocol.FromRun message) implements Command {}

  /** Only the time has changed. */
  enum Tick implements Command {
    TICK
  }

  /** What the supervisor must do. */
  sealed interface Effect {
    record Report(TrainingEvent event) implements Effect {}

    /** {@code joining}: whether another process has begun the job. */
    record Start(int attempt, Member node, boolean joining) implements Effect {}

    /** Sends no {@link Lost} for this process any more. */
    record Unwatch(int attempt) implements Effect {}

    record Tell(ActorRef<JobProtocol.Command> host, JobProtocol.Command command) implements Effect {}

    /** Says what the processes need and use. */
    record Use(NodeProtocol.Use request) implements Effect {}

    /** Starts the supervisor of the shards for a call. {@code node}: that of the process that has called. */
    record Serve(int number, JobProtocol.ShardCall call, String node) implements Effect {}

    /** Passes an answer about nodes to this supervisor. */
    record ToShards(NodeProtocol.Answer answer) implements Effect {}
  }

  /** Effects without arguments. */
  enum Action implements Effect {
    /** Lets the shards save a checkpoint, and train on. */
    SAVE_SHARDS,
    /** Lets the shards save what they have learned, and stop. */
    SAVE_AND_STOP_SHARDS,
    /** Deletes the files of tasks that no process is left to delete. */
    REMOVE_TASK_FILES,
    /** Gives up all nodes, and stops the shards at once. */
    RELEASE
  }

  /** Creates the supervisor, which starts or continues the job at once. {@code observer} is called by it, and must not block. */
  public static Behavior<TrainingSupervisor.Command> create(
      Setup setup, ActorRef<NodeProtocol.FromRun> nodes, Consumer<TrainingEvent> observer) {
    Behavior<Command> supervisor =
        Behaviors.setup(context -> Behaviors.withTimers(timers -> new JobSupervisor(context, timers, setup, nodes, observer)));
    return Behaviors.transformMessages(TrainingSupervisor.Command.class, supervisor, all -> all.matchAny(FromScheduler::new));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder().onAnyMessage(this::onCommand).onSignal(PostStop.class, _ -> onPostStop()).build();
  }

  private Behavior<Command> onCommand(Command command) {
    if (command instanceof ShardsAsk(NodeProtocol.FromRun message)) {
      forward(message);
      return this;
    }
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
      case Effect.Start(int attempt, Member node, boolean joining) -> {
        getContext().watchWith(node.manager(), new Lost(attempt));
        watched.put(attempt, node.manager());
        send(
            node.manager(),
            new ShardProtocol.StartJob(
                attempt, setup.run, setup.owner, setup.directory.toString(), setup.job, setup.nodes, joining, reports));
      }
      case Effect.Unwatch(int attempt) -> getContext().unwatch(Objects.requireNonNull(watched.remove(attempt)));
      case Effect.Tell(ActorRef<JobProtocol.Command> host, JobProtocol.Command command) -> send(host, command);
      case Effect.Use(NodeProtocol.Use request) -> {
        served = null;
        toNodes(request);
      }
      case Effect.Serve serve -> serve(serve);
      case Effect.ToShards(NodeProtocol.Answer answer) -> shardAnswers.tell(answer);
      case Action.SAVE_SHARDS -> Optional.ofNullable(served)
          .ifPresent(shards -> shards.supervisor.tell(new TrainingSupervisor.Request(OperationKind.CHECKPOINT, "early checkpoint")));
      case Action.SAVE_AND_STOP_SHARDS ->
          Optional.ofNullable(served).ifPresent(shards -> shards.supervisor.tell(TrainingSupervisor.HandOver.HAND_OVER));
      case Action.REMOVE_TASK_FILES -> TaskFiles.removeAll(setup.directory);
      case Action.RELEASE -> {
        Optional.ofNullable(served).ifPresent(shards -> getContext().stop(shards.supervisor));
        served = null;
        toNodes(new NodeProtocol.Release());
      }
    }
  }

  private <T extends WireMessage> void send(ActorRef<T> recipient, T message) {
    ReliableDelivery.send(getContext().getSystem(), recipient, message)
        .ifPresent(failure -> getContext().getSelf().tell(new SendFailed(failure)));
  }

  private void serve(Effect.Serve order) {
    ActorRef<Command> self = getContext().getSelf();
    Consumer<TrainingEvent> events = event -> self.tell(new FromShards(order.number, event));
    String name = setup.run + "-" + UUID.randomUUID();
    shardAnswers = getContext().getSystem().ignoreRef();
    try {
      ShardWork work = ShardWork.of(order.call, name, setup, shardRequests, events);
      ActorRef<TrainingSupervisor.Command> supervisor = getContext().spawn(work.supervisor(), "shards-" + order.number);
      getContext().watchWith(supervisor, new ShardsStopped(order.number));
      served = new Served(name, supervisor, Demand.Work.ofShards(work.footprint(), order.node));
    } catch (RuntimeException e) {
      events.accept(new TrainingEvent.Failed(Failure.of(e)));
    }
  }

  /** Passes a request of the shards to the directory of nodes, as one of the run. The run keeps its nodes between their epochs. */
  private void forward(NodeProtocol.FromRun message) {
    if (served == null || !served.name.equals(message.run())) {
      return;
    }
    switch (message.request()) {
      case NodeProtocol.Reserve _ -> {
        shardAnswers = message.replyTo();
        toNodes(new NodeProtocol.Reserve(served.work));
      }
      case NodeProtocol.Release _ -> {}
      default -> toNodes(message.request());
    }
  }

  private void toNodes(NodeProtocol.Request request) {
    nodes.tell(new NodeProtocol.FromRun(setup.run, setup.directory.toString(), request, nodeAnswers));
  }
}
