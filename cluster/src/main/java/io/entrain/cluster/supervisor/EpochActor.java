package io.entrain.cluster.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.entrain.cluster.delivery.ReliableDelivery;
import io.entrain.cluster.placement.Member;
import io.entrain.cluster.protocol.EpochOrder;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.protocol.WireMessage;
import io.entrain.training.PlannedLoop;
import io.entrain.training.ShardTime;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.CheckpointPart;
import io.entrain.training.checkpoint.ExperimentDigest;
import io.entrain.training.metrics.PartSummary;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One epoch: an attempt to train a run on a fixed set of nodes. Asks each node to open its shards, sends each loop to all of them, and
 * collects their answers. The first failure ends the epoch: the other nodes are told to close their shards. When they have reported, or
 * after a timeout, the supervisor gets the most specific cause.
 */
public final class EpochActor extends AbstractOnMessageBehavior<EpochActor.Command> {
  /** Time limit for nodes to open their shards. */
  private static final Duration OPENING = Duration.ofMinutes(10);
  /** After a failure, time limit for the other nodes to report why they ended, too. */
  private static final Duration FAILURE_REPORTS = Duration.ofSeconds(2);

  private final ActorRef<Event> supervisor;
  private final TimerScheduler<Command> timers;
  private final EpochReports reports;
  /** By the numbers of their nodes. */
  private final Map<Integer, ActorRef<ShardProtocol.Task>> hosts = new TreeMap<>();
  /** Whether the epoch has failed and its shards were told to close. */
  private boolean closing;

  private EpochActor(
      ActorContext<Command> context, TimerScheduler<Command> timers, EpochOrder order, List<Member> members, ActorRef<Event> supervisor) {
    super(context);
    this.supervisor = supervisor;
    this.timers = timers;
    reports = new EpochReports(order, System::nanoTime);
    ActorRef<ShardProtocol.Report> replyTo = context.messageAdapter(ShardProtocol.Report.class, Reported::new);
    for (int node = 0; node < members.size(); node++) {
      context.watchWith(members.get(node).manager(), new NodeLost(node));
      send(node, members.get(node).manager(), new ShardProtocol.OpenShards(order.of(node), replyTo));
    }
    timers.startSingleTimer(Timeout.OPENING, OPENING);
  }

  /** Messages from the supervisor and, internally, from the nodes. */
  public sealed interface Command {}

  /** Runs a loop on all shards. Must not be sent before the previous loop has ended. */
  public record RunLoop(PlannedLoop loop) implements Command {}

  /**
   * Makes all nodes write their part of a checkpoint. The next loop may be sent after {@link StateCopied}, the next checkpoint after
   * {@link PartsSaved}.
   */
  public record Save(CheckpointId id, boolean loopFollows) implements Command {}

  /** Ends the epoch. No further events follow. */
  public record Close(String reason) implements Command {}

  private record Reported(ShardProtocol.Report report) implements Command {}

  private record NodeLost(int node) implements Command {}

  private record SendFailed(int node, Failure failure) implements Command {}

  private enum Timeout implements Command {
    OPENING, FAILURE_REPORTS
  }

  /** Messages to the supervisor. */
  public sealed interface Event {
    long epoch();
  }

  /**
   * All shards are ready.
   *
   * @param tasks number of tasks of the experiment
   * @param digest digest of all plastic weights after restoring
   * @param experiment digest of all synapses, stimulus and targets
   */
  public record ShardsReady(long epoch, int tasks, long digest, ExperimentDigest experiment) implements Event {}

  /** The checkpoint to start from is damaged. The epoch has ended. */
  public record CheckpointRefused(long epoch, String message) implements Event {}

  /**
   * All shards have completed a loop.
   *
   * @param shards their results, in no particular order
   * @param times what each of them did
   * @param waited for each node, the seconds for which every other node has waited for it; empty if there is only one node
   */
  public record LoopCompleted(long epoch, PlannedLoop loop, List<PartSummary> shards, List<ShardTime> times, Map<String, Double> waited)
      implements Event {}

  /** All nodes have copied their state for the current checkpoint, or have written it: the next loop may start. */
  public record StateCopied(long epoch) implements Event {}

  /** All parts of a checkpoint are on disk. {@code parts} has no particular order. */
  public record PartsSaved(long epoch, List<CheckpointPart> parts) implements Event {}

  /** The epoch has failed and the actor has stopped. The state of the shards is discarded. */
  public record EpochFailed(long epoch, Failure failure) implements Event {}

  /**
   * Starts the actor of an epoch, which opens the shards at once. If it stops unexpectedly, the supervisor gets {@link EpochFailed}.
   *
   * @param order the order for the first node; those for the other nodes are derived from it
   * @param members nodes of the epoch, in the order of {@code order.nodes()}
   */
  static ActorRef<Command> spawn(ActorContext<TrainingSupervisor.Command> parent, EpochOrder order, List<Member> members) {
    ActorRef<Event> supervisor = parent.messageAdapter(Event.class, TrainingSupervisor.FromEpoch::new);
    ActorRef<Command> epoch = parent.spawn(
        Behaviors.setup(context -> Behaviors.withTimers(timers -> new EpochActor(context, timers, order, members, supervisor))),
        "epoch-" + order.epoch());
    Failure stopped = Failure.loss("the epoch stopped unexpectedly");
    parent.watchWith(epoch, new TrainingSupervisor.FromEpoch(new EpochFailed(order.epoch(), stopped)));
    return epoch;
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    return switch (command) {
      case RunLoop _, Save _ when closing -> this;
      case RunLoop run -> {
        reports.expectLoop(run.loop());
        yield tellAll(new ShardProtocol.RunLoop(run.loop()));
      }
      case Save(CheckpointId id, boolean loopFollows) -> {
        reports.expectParts();
        yield tellAll(new ShardProtocol.SavePart(id, loopFollows));
      }
      case Close(String reason) -> {
        tellAll(new ShardProtocol.Close(reason));
        yield Behaviors.stopped();
      }
      case Reported(ShardProtocol.Report report) -> {
        if (report instanceof ShardProtocol.ShardsOpened opened) {
          hosts.put(opened.node(), opened.host());
          reports.closeReason().ifPresent(reason -> send(opened.node(), opened.host(), new ShardProtocol.Close(reason)));
        }
        yield publish(reports.on(report));
      }
      case NodeLost(int node) -> publish(reports.lost(node, Failure.loss("node " + reports.name(node) + " was lost")));
      case SendFailed(int node, Failure failure) -> publish(reports.lost(node, failure));
      case Timeout.OPENING -> publish(reports.openingTimedOut());
      case Timeout.FAILURE_REPORTS -> publish(reports.end());
    };
  }

  private Behavior<Command> publish(List<Event> events) {
    if (!closing && reports.closeReason().isPresent()) {
      closing = true;
      tellAll(new ShardProtocol.Close(reports.closeReason().get()));
      timers.startSingleTimer(Timeout.FAILURE_REPORTS, FAILURE_REPORTS);
    }
    for (Event event : events) {
      supervisor.tell(event);
      switch (event) {
        case ShardsReady _ -> timers.cancel(Timeout.OPENING);
        case CheckpointRefused _, EpochFailed _ -> {
          return Behaviors.stopped();
        }
        case LoopCompleted _, StateCopied _, PartsSaved _ -> {}
      }
    }
    return this;
  }

  private Behavior<Command> tellAll(ShardProtocol.Task task) {
    hosts.forEach((node, host) -> send(node, host, task));
    return this;
  }

  private <T extends WireMessage> void send(int node, ActorRef<T> recipient, T message) {
    ReliableDelivery.send(getContext().getSystem(), recipient, message)
        .ifPresent(failure -> getContext().getSelf().tell(new SendFailed(node, failure)));
  }
}
