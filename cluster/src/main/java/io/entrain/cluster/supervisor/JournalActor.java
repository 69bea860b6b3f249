package io.entrain.cluster.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.entrain.cluster.protocol.EpochKind;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunState;
import io.entrain.training.LoopSummary;
import io.entrain.training.PlannedLoop;
import io.entrain.training.ShardTime;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.CheckpointPart;
import io.entrain.training.checkpoint.ExperimentDigest;
import io.entrain.training.checkpoint.TaskCorrelations;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the files of a run and decides from them what the run does next. All work is done by {@link RunJournal}. Does blocking I/O, so it
 * must run on the dispatcher for that.
 */
final class JournalActor extends AbstractBehavior<JournalActor.Command> {
  private final RunJournal journal;
  private final ActorRef<Event> supervisor;

  private JournalActor(ActorContext<Command> context, RunSetup setup, ActorRef<Event> supervisor) {
    super(context);
    this.supervisor = supervisor;
    journal = new RunJournal(setup, supervisor::tell);
  }

  sealed interface Command {}

  /** A message that belongs to an epoch. It is ignored if another epoch has begun since. */
  sealed interface OfEpoch extends Command {
    long epoch();
  }

  enum BeginEpoch implements Command {
    BEGIN_EPOCH
  }

  /** The checkpoint is damaged. Begins another epoch from the checkpoint before it. */
  record RejectCheckpoint(String message) implements Command {}

  /** The shards of the epoch are ready. */
  record ShardsReady(long epoch, int tasks, long digest, ExperimentDigest experiment) implements OfEpoch {}

  /**
   * Records a completed loop. No shard is running, but the previous checkpoint may not be completely written yet.
   *
   * @param shards what each shard did in this loop
   */
  record RecordLoop(long epoch, LoopSummary summary, List<ShardTime> shards, NextStep step) implements OfEpoch {}

  /** The nodes have copied their state for the checkpoint, or written it. The next loop may start. */
  record Copied(long epoch, NextStep step) implements OfEpoch {}

  /** All parts of the checkpoint are on disk. Makes the checkpoint valid. */
  record Publish(long epoch, List<CheckpointPart> parts, NextStep step) implements OfEpoch {}

  /** Takes the next step while no loop is running and everything is saved. */
  record Proceed(NextStep step) implements Command {}

  /** The next loop was not started, because the run must pause or end. Saves first what was trained before. */
  record SkipLoop(long epoch, NextStep step) implements OfEpoch {}

  record Change(RunCommand command, Origin origin) implements Command {}

  /** Why the state of a run changes. */
  sealed interface Origin {
    /** A user has requested it with this operation. */
    record User(String operation) implements Origin {}

    record Fault(Failure failure) implements Origin {}

    /** The run proceeds, or another process has changed the state. */
    enum Progress implements Origin {
      PROGRESS
    }

    /** The reason that is shown to users; may be empty. */
    default String why() {
      return this instanceof Fault(Failure failure) ? failure.message() : "";
    }

    /** The cause that events name. */
    default Cause cause() {
      return switch (this) {
        case User _ -> Cause.USER;
        case Fault(Failure failure) -> failure.kind().cause();
        case Progress _ -> Cause.PROGRESS;
      };
    }
  }

  sealed interface Event {}

  /** An epoch has begun. {@code restore}: checkpoint to start from; null: start from the beginning. */
  record EpochPrepared(long epoch, EpochKind kind, @Nullable CheckpointId restore, RunRecord record) implements Event {}

  /** Run this loop next. Loop 0 is the initial pass. */
  record Next(PlannedLoop loop, TaskCorrelations correlations) implements Event {}

  record SaveRequested(CheckpointId id, boolean loopFollows) implements Event {}

  record Saved(int loop) implements Event {}

  /** Everything is saved, as {@link NextStep#HOLD} requires. The epoch can be closed. */
  enum Held implements Event {
    HELD
  }

  /** An event that only concerns those who watch the run. */
  record Reported(TrainingEvent event) implements Event {}

  /** The state of the run has changed and is on disk. */
  record Changed(RunState state, Origin origin) implements Event {}

  /** The user's operation is not possible in the current state. */
  record ChangeRefused(String operation, String message) implements Event {}

  /** A command has failed. Existing checkpoints are still intact. */
  record Failed(Failure failure, Command command) implements Event {}

  static Behavior<Command> create(RunSetup setup, ActorRef<Event> supervisor) {
    return Behaviors.setup(context -> new JournalActor(context, setup, supervisor));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder().onAnyMessage(this::onCommand).onSignal(PostStop.class, _ -> onPostStop()).build();
  }

  private Behavior<Command> onCommand(Command command) {
    try {
      journal.on(command);
    } catch (RuntimeException e) {
      getContext().getLog().warn("the files of the run cannot be updated", e);
      journal.reportState();
      supervisor.tell(new Failed(Failure.of(e), command));
    }
    return this;
  }

  private Behavior<Command> onPostStop() {
    journal.close();
    return this;
  }
}
