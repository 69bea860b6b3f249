package io.entrain.cluster.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.entrain.cluster.delivery.ReliableDelivery;
import io.entrain.cluster.gpuworker.GpuWorker;
import io.entrain.cluster.protocol.EpochOrder;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.shard.EpochShards;
import io.entrain.cluster.shard.NodeHardware;
import io.entrain.cluster.shard.ShardActor;
import io.entrain.cluster.shard.ShardOpener;
import io.entrain.cluster.shard.StateCopy;
import io.entrain.files.DamagedFileException;
import io.entrain.training.PlannedLoop;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.CheckpointPart;
import io.entrain.training.metrics.PartSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the shards of this process in one epoch and reports to the actor of the epoch, which may be on another node. It opens the shards,
 * starts one actor for each, sends every loop to all of them, and collects their results. It also writes the node's parts of checkpoints,
 * from a copy if a loop follows and there is enough memory, so that this loop can start meanwhile. It stops after the first failure, on
 * request, or when the actor of the epoch has stopped.
 */
final class ShardHost extends AbstractBehavior<ShardHost.Command> {
  private final EpochOrder order;
  private final NodeHardware hardware;
  private final ActorRef<ShardProtocol.Report> epoch;
  /** Opens the shards. They may be opened although it is interrupted, and must then be closed, too. */
  private final Thread opener;
  private final CompletableFuture<EpochShards> opening = new CompletableFuture<>();
  private final ActorRef<ShardActor.LoopEnded> replies;
  private final List<ActorRef<ShardActor.RunLoop>> actors = new ArrayList<>();
  private final LoopResults results;
  /** Null until they are opened. */
  private @Nullable EpochShards shards;
  /** The last task on another thread: opening or writing. */
  private CompletableFuture<?> work;
  private boolean stopping;

  private ShardHost(
      ActorContext<Command> context, EpochOrder order, ShardOpener opener, NodeHardware hardware, ActorRef<ShardProtocol.Report> epoch) {
    super(context);
    this.order = order;
    this.hardware = hardware;
    this.epoch = epoch;
    results = new LoopResults(order.node());
    context.watchWith(epoch, new End("the actor of the epoch has stopped"));
    replies = context.messageAdapter(ShardActor.LoopEnded.class, ShardReplied::new);
    this.opener = Thread.ofPlatform().daemon().name("entrain-open-" + order.epoch()).start(() -> open(opener));
    work = opening;
    context.pipeToSelf(opening, (opened, thrown) -> thrown == null ? new Opened(opened) : new OpeningFailed(thrown));
  }

  sealed interface Command {}

  private record TaskReceived(ShardProtocol.Task task) implements Command {}

  private record Opened(EpochShards shards) implements Command {}

  private record OpeningFailed(Throwable thrown) implements Command {}

  private record ShardReplied(ShardActor.LoopEnded ended) implements Command {}

  private record SavePrepared(CheckpointId id, StateCopy copy) implements Command {}

  private record PartWritten(CheckpointPart part) implements Command {}

  private record SavingFailed(Throwable thrown) implements Command {}

  /** Stops this actor, for example because the next epoch begins. */
  record End(String reason) implements Command {}

  private enum WorkDone implements Command {
    WORK_DONE
  }

  /** Creates the actor, which opens the shards at once and reports to {@code epoch}. */
  static Behavior<Command> create(EpochOrder order, ShardOpener opener, NodeHardware hardware, ActorRef<ShardProtocol.Report> epoch) {
    return Behaviors.setup(context -> new ShardHost(context, order, opener, hardware, epoch));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder().onAnyMessage(this::onCommandOrFailure).onSignal(PostStop.class, _ -> onPostStop()).build();
  }

  /** Reports all failures, such as that of a GPU whose weights are read, because the actor of the epoch waits for an answer. */
  private Behavior<Command> onCommandOrFailure(Command command) {
    try {
      return onCommand(command);
    } catch (RuntimeException e) {
      getContext().getLog().warn("{}: {} has failed", order, order.own().name(), e);
      return report(new ShardProtocol.HostFailed(order.node(), Failure.of(e)));
    }
  }

  private Behavior<Command> onCommand(Command command) {
    if (stopping) {
      return command == WorkDone.WORK_DONE ? Behaviors.stopped() : this;
    }
    return switch (command) {
      case Opened(EpochShards opened) -> onOpened(opened);
      case OpeningFailed(Throwable thrown) -> onOpeningFailed(thrown);
      case TaskReceived(ShardProtocol.RunLoop(PlannedLoop loop)) -> {
        results.begin(loop.loop(), actors.size());
        actors.forEach(actor -> actor.tell(new ShardActor.RunLoop(loop, replies)));
        yield this;
      }
      case ShardReplied(ShardActor.LoopCompleted(int shard, PartSummary summary)) ->
          report(results.completed(shard, summary).map(this::withWaits));
      case ShardReplied(ShardActor.LoopFailed(int shard, Failure cause)) -> {
        abort("shard " + (shard + 1) + " of this epoch was lost"); // the others cannot continue without it
        yield report(results.failed(shard, cause));
      }
      case TaskReceived(ShardProtocol.SavePart(CheckpointId id, boolean loopFollows)) ->
          onFileDispatcher(() -> Objects.requireNonNull(shards).prepareSave(loopFollows), copy -> new SavePrepared(id, copy));
      case SavePrepared(CheckpointId id, StateCopy copy) -> {
        onFileDispatcher(() -> copy.write(id), PartWritten::new);
        yield copy.copied() ? report(new ShardProtocol.StateCopied(order.node())) : this;
      }
      case PartWritten(CheckpointPart part) -> report(new ShardProtocol.PartSaved(order.node(), part));
      case SavingFailed(Throwable thrown) -> report(new ShardProtocol.HostFailed(order.node(), Failure.of(thrown)));
      case TaskReceived(ShardProtocol.Close(String reason)) ->
          report(new ShardProtocol.HostFailed(order.node(), results.failureOr(reason)));
      case End(String reason) -> stop(reason);
      case WorkDone _ -> Behaviors.unhandled();
    };
  }

  /** Catches errors, too, because the actor waits for the result. */
  private void open(ShardOpener source) {
    try {
      opening.complete(source.open(order));
    } catch (RuntimeException | Error e) {
      opening.completeExceptionally(e);
    }
  }

  private Behavior<Command> onOpened(EpochShards opened) {
    shards = opened;
    for (int shard = 0; shard < opened.shards(); shard++) {
      ActorRef<ShardActor.RunLoop> actor =
          getContext()
              .spawn(
                  opened.onGpus() ? GpuWorker.create(opened, shard) : ShardActor.create(opened, shard), "shard-" + (shard + 1),
                  DispatcherSelector.fromConfig(ShardActor.DISPATCHER));
      Failure stopped = Failure.loss("shard " + (shard + 1) + " of " + order.own().name() + " stopped");
      getContext().watchWith(actor, new ShardReplied(new ShardActor.LoopFailed(shard, stopped)));
      actors.add(actor);
    }
    ActorRef<ShardProtocol.Task> tasks = getContext().messageAdapter(ShardProtocol.Task.class, TaskReceived::new);
    return report(new ShardProtocol.ShardsOpened(order.node(), tasks, opened.tasks(), opened.digest(), opened.experiment()));
  }

  private Behavior<Command> onOpeningFailed(Throwable thrown) {
    getContext().getLog().warn("{}: shards of {} cannot be opened", order, order.own().name(), thrown);
    Failure failure = Failure.of(thrown);
    return report(switch (thrown) {
      case DamagedFileException _ -> new ShardProtocol.RestoreRefused(order.node(), String.valueOf(thrown.getMessage()));
      case OutOfMemoryError _ -> new ShardProtocol.HostFailed(order.node(), failure.withMessage("not enough memory for the network"));
      default -> new ShardProtocol.HostFailed(order.node(), failure);
    });
  }

  private ShardProtocol.Report withWaits(ShardProtocol.Report report) {
    return report instanceof ShardProtocol.LoopDone(int node, int loop, List<PartSummary> summaries, var _)
        ? new ShardProtocol.LoopDone(node, loop, summaries, Objects.requireNonNull(shards).takeWaits())
        : report;
  }

  private Behavior<Command> report(Optional<ShardProtocol.Report> report) {
    return report.map(this::report).orElse(this);
  }

  /** Stops after the report of a failure. A report that cannot be sent is such a failure. */
  private Behavior<Command> report(ShardProtocol.Report report) {
    Optional<ShardProtocol.Report> substitute = send(report).map(failure -> new ShardProtocol.HostFailed(order.node(), failure));
    substitute.ifPresent(this::send);
    return switch (substitute.orElse(report)) {
      case ShardProtocol.HostFailed(int _, Failure failure) -> {
        hardware.failed(NodeHardware.Part.of(order), failure);
        yield stop(failure.message());
      }
      case ShardProtocol.RestoreRefused(int _, String message) -> stop(message);
      default -> this;
    };
  }

  private Optional<Failure> send(ShardProtocol.Report report) {
    return ReliableDelivery.send(getContext().getSystem(), epoch, report);
  }

  private <T> Behavior<Command> onFileDispatcher(Supplier<T> task, Function<T, Command> done) {
    CompletableFuture<T> result =
        CompletableFuture.supplyAsync(
            task, getContext().getSystem().dispatchers().lookup(DispatcherSelector.fromConfig(NodeManager.FILE_DISPATCHER)));
    work = result;
    getContext().pipeToSelf(result, (value, thrown) -> thrown == null ? done.apply(value) : new SavingFailed(thrown));
    return this;
  }

  /**
   * Aborts a running loop, and stops after the task on the other thread has ended. Until then, there is no memory for the shards of another
   * epoch.
   */
  private Behavior<Command> stop(String reason) {
    getContext().getLog().debug("{}: ends on {}: {}", order, order.own().name(), reason);
    abort(reason);
    if (work.isDone()) {
      return Behaviors.stopped();
    }
    stopping = true;
    opener.interrupt();
    getContext().pipeToSelf(work, (_, _) -> WorkDone.WORK_DONE);
    return this;
  }

  private void abort(String reason) {
    if (shards != null) {
      shards.abort(reason);
    }
  }

  private Behavior<Command> onPostStop() {
    abort("this epoch is over");
    opener.interrupt();
    var _ = opening.thenAccept(EpochShards::close);
    return this;
  }
}
