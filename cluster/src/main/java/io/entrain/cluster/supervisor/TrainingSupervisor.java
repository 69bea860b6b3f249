package io.entrain.cluster.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.entrain.cluster.host.NodeManager;
import io.entrain.cluster.placement.Member;
import io.entrain.cluster.placement.NodeProtocol;
import io.entrain.cluster.protocol.EpochOrder;
import io.entrain.cluster.run.operation.OperationKind;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Leads a run from the first loop to the last. It starts one epoch after another: after a failure, as often as the retry policy allows, and
 * when nodes join or are drained. Lost loops are repeated from the last checkpoint, so the result has the same bits as that of an
 * undisturbed run. The persistent state is on disk, so another supervisor can continue the run. All decisions are made by
 * {@link RunLeader}.
 */
public final class TrainingSupervisor extends AbstractOnMessageBehavior<TrainingSupervisor.Command> {
  private final RunSetup setup;
  private final ActorRef<NodeProtocol.FromRun> nodes;
  private final Consumer<TrainingEvent> observer;
  private final TimerScheduler<Command> timers;
  private final ActorRef<JournalActor.Command> journal;
  private final ActorRef<NodeProtocol.Answer> nodeAnswers;
  private final RunLeader leader;
  private ActorRef<EpochActor.Command> epoch;

  private TrainingSupervisor(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      RunSetup setup,
      ActorRef<NodeProtocol.FromRun> nodes,
      Consumer<TrainingEvent> observer) {
    super(context);
    context.setLoggerName(TrainingSupervisor.class);
    this.setup = setup;
    this.nodes = nodes;
    this.observer = observer;
    this.timers = timers;
    epoch = context.getSystem().ignoreRef();
    nodeAnswers = context.messageAdapter(NodeProtocol.Answer.class, FromNodes::new);
    journal =
        context.spawn(
            JournalActor.create(setup, context.messageAdapter(JournalActor.Event.class, FromJournal::new)),
            "journal",
            DispatcherSelector.fromConfig(NodeManager.FILE_DISPATCHER));
    context.watch(journal);
    leader = new RunLeader(setup);
    leader.begin().forEach(this::perform);
  }

  /** Messages to the supervisor. */
  public sealed interface Command {}

  /** A user's operation. {@link TrainingEvent.Answered} reports its result, with the same id. */
  public record Request(OperationKind kind, String operation) implements Command {}

  /** Saves what was trained and stops without further events, so that another supervisor can continue at once. */
  public enum HandOver implements Command {
    HAND_OVER
  }

  /** The data directory no longer belongs to the run, for the reason {@code why}. The run ends at once, and nothing more is written. */
  public record Abandon(String why) implements Command {}

  record FromJournal(JournalActor.Event event) implements Command {}

  record FromEpoch(EpochActor.Event event) implements Command {}

  record FromNodes(NodeProtocol.Answer answer) implements Command {}

  /** The time before the next epoch is over. */
  enum Recover implements Command {
    RECOVER
  }

  /** What the supervisor must do. */
  sealed interface Effect {
    /** Tells those who watch the run. */
    record Report(TrainingEvent event) implements Effect {}

    record ToJournal(JournalActor.Command command) implements Effect {}

    /** Starts an epoch. {@code members}: its nodes, in the order of {@code order.nodes()}. */
    record OpenEpoch(EpochOrder order, List<Member> members) implements Effect {}

    /** Sends a command to the current epoch. */
    record ToEpoch(EpochActor.Command command) implements Effect {}

    record ToNodes(NodeProtocol.Request request) implements Effect {}

    /** Sends {@link Recover} after this time. It replaces an earlier one that has not been sent yet. */
    record RecoverAfter(Duration time) implements Effect {}
  }

  /**
   * Creates the supervisor, which starts or continues the run at once. It stops after {@link TrainingEvent.Ended} or
   * {@link TrainingEvent.Failed}.
   *
   * @param nodes directory of the nodes that can hold shards
   * @param observer receives all events of the run. It is called by the supervisor, and must not block
   */
  public static Behavior<Command> create(RunSetup setup, ActorRef<NodeProtocol.FromRun> nodes, Consumer<TrainingEvent> observer) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new TrainingSupervisor(context, timers, setup, nodes, observer)));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    leader.on(command, Duration.ofNanos(System.nanoTime())).forEach(this::perform);
    return leader.phase() == RunPhase.NoEpoch.ENDED ? Behaviors.stopped() : this;
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Effect.Report(TrainingEvent event) -> observer.accept(event);
      case Effect.ToJournal(JournalActor.Command command) -> journal.tell(command);
      case Effect.ToEpoch(EpochActor.Command command) -> epoch.tell(command);
      case Effect.ToNodes(NodeProtocol.Request request) ->
          nodes.tell(new NodeProtocol.FromRun(setup.run(), setup.directory().toString(), request, nodeAnswers));
      case Effect.OpenEpoch(EpochOrder order, List<Member> members) -> epoch = EpochActor.spawn(getContext(), order, members);
      case Effect.RecoverAfter(Duration time) -> timers.startSingleTimer(Recover.RECOVER, time);
    }
  }
}
