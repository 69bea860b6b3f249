package io.entrain.cluster.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.placement.Member;
import io.entrain.cluster.placement.NodeProtocol;
import io.entrain.cluster.placement.ShardPlacement;
import io.entrain.cluster.protocol.EpochKind;
import io.entrain.cluster.protocol.EpochOrder;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RunState;
import io.entrain.training.PlannedLoop;
import java.util.List;
import java.util.function.Consumer;

/**
 * Has shards simulate a batch of trials for a job, one after the other. It takes the commands of {@link TrainingSupervisor}, and stops at
 * any of them, since trials leave nothing to save. If the nodes change, the next epoch continues with the next trial. So it does after
 * a broken connection, if the epoch has recorded a trial. Any other failure ends it; the supervisor of the job recovers from that.
 */
final class TrialSupervisor extends AbstractOnMessageBehavior<TrainingSupervisor.Command> {
  private final Setup setup;
  private final ActorRef<NodeProtocol.FromRun> nodes;
  private final Consumer<TrainingEvent> observer;
  private final ActorRef<NodeProtocol.Answer> nodeAnswers;
  private ActorRef<EpochActor.Command> epoch;
  private long epochs;
  private List<Member> members = List.of();
  private int firstTrialOfEpoch;
  private int nextTrial;
  private boolean redistribute;

  /** {@code name}: a name for the links between the nodes, which no other training or batch has. */
  record Setup(String name, JobProtocol.Simulate trials, String parametersDigest, Footprint footprint) {}

  private TrialSupervisor(
      ActorContext<TrainingSupervisor.Command> context, Setup setup, ActorRef<NodeProtocol.FromRun> nodes,
      Consumer<TrainingEvent> observer) {
    super(context);
    this.setup = setup;
    this.nodes = nodes;
    this.observer = observer;
    nodeAnswers = context.messageAdapter(NodeProtocol.Answer.class, TrainingSupervisor.FromNodes::new);
    epoch = context.getSystem().ignoreRef();
    reserve();
  }

  static Behavior<TrainingSupervisor.Command> create(Setup setup, ActorRef<NodeProtocol.FromRun> nodes, Consumer<TrainingEvent> observer) {
    return Behaviors.setup(context -> new TrialSupervisor(context, setup, nodes, observer));
  }

  @Override
  public Behavior<TrainingSupervisor.Command> onMessage(TrainingSupervisor.Command command) {
    return switch (command) {
      case TrainingSupervisor.FromNodes(NodeProtocol.Answer answer) -> onNodes(answer);
      case TrainingSupervisor.FromEpoch(EpochActor.Event event) -> event.epoch() == epochs ? onEpoch(event) : this;
      default -> Behaviors.stopped();
    };
  }

  private void reserve() {
    epochs++;
    nodes.tell(new NodeProtocol.FromRun(setup.name, setup.trials.directory(), new NodeProtocol.Reserve(null), nodeAnswers));
  }

  private Behavior<TrainingSupervisor.Command> onNodes(NodeProtocol.Answer answer) {
    switch (answer) {
      case NodeProtocol.Reserved(List<Member> reserved) -> {
        members = reserved;
        redistribute = false;
        openEpoch();
      }
      case NodeProtocol.Waiting(String reason) -> observer.accept(new TrainingEvent.Waiting(reason, Cause.PROGRESS));
      case NodeProtocol.Unusable(Failure failure) -> {
        return end(new TrainingEvent.Failed(failure));
      }
      case NodeProtocol.Changed _ -> redistribute = true;
      case NodeProtocol.LeftOut _, NodeProtocol.Noticed _, NodeProtocol.Offer _ -> {}
    }
    return this;
  }

  private void openEpoch() {
    firstTrialOfEpoch = nextTrial;
    ShardPlacement.Placement placement = ShardPlacement.place(setup.footprint, members.stream().map(Member::facts).toList());
    EpochOrder order = new EpochOrder(
        setup.name, epochs, setup.trials.directory(), setup.parametersDigest, 0, placement.shares(), EpochKind.TRIALS, null,
        setup.trials.folder());
    epoch = EpochActor.spawn(getContext(), order, placement.holders(members));
    observer.accept(new TrainingEvent.EpochStarted(epochs, placement.shares()));
    placement.notes().forEach(note -> observer.accept(new TrainingEvent.Warned(note, Cause.PROGRESS)));
  }

  private Behavior<TrainingSupervisor.Command> onEpoch(EpochActor.Event event) {
    return switch (event) {
      case EpochActor.ShardsReady _ -> proceed();
      case EpochActor.LoopCompleted trial -> {
        observer.accept(new TrainingEvent.TrialRecorded(trial.shards().stream().map(shard -> shard.range().from()).toList()));
        nextTrial++;
        yield proceed();
      }
      case EpochActor.CheckpointRefused(long _, String message) ->
          end(new TrainingEvent.Failed(new Failure(FailureKind.BAD_INPUT, message, null)));
      case EpochActor.EpochFailed(long _, Failure failure) when failure.kind() == FailureKind.LOSS && nextTrial > firstTrialOfEpoch ->
          reopenEpoch(failure);
      case EpochActor.EpochFailed(long _, Failure failure) -> end(new TrainingEvent.Failed(failure));
      case EpochActor.StateCopied _, EpochActor.PartsSaved _ -> this;
    };
  }

  /**
   * Only the same nodes may continue: each ends its old shards first, so that none of these can still write the file of the next trial. If
   * one of them is lost, the new epoch fails, too.
   */
  private Behavior<TrainingSupervisor.Command> reopenEpoch(Failure failure) {
    observer.accept(new TrainingEvent.Warned(failure.message() + "; trial " + (nextTrial + 1) + " is repeated", Cause.NODE_LOST));
    epochs++;
    openEpoch();
    return this;
  }

  private Behavior<TrainingSupervisor.Command> proceed() {
    if (nextTrial == setup.trials.trials()) {
      return end(new TrainingEvent.Ended(RunState.COMPLETED));
    }
    if (redistribute) {
      epoch.tell(new EpochActor.Close("the nodes change"));
      reserve();
    } else {
      epoch.tell(new EpochActor.RunLoop(new PlannedLoop(nextTrial, 0, false, 0)));
    }
    return this;
  }

  /** The epoch stops with this actor, and the shards with the epoch. */
  private Behavior<TrainingSupervisor.Command> end(TrainingEvent last) {
    observer.accept(last);
    return Behaviors.stopped();
  }
}
