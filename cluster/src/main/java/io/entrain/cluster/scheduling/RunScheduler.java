package io.entrain.cluster.scheduling;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.entrain.cluster.placement.NodeDirectory;
import io.entrain.cluster.placement.NodeProtocol;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.operation.OperationLog;
import io.entrain.cluster.run.store.OperationFile;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.shard.NodeManager;
import io.entrain.cluster.training.RunSetup;
import io.entrain.cluster.training.TrainingEvent;
import io.entrain.cluster.training.TrainingSupervisor;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the runs of the cluster. There is one scheduler in the cluster. It starts a supervisor for one run at a time and answers the
 * requests of clients. All of its persistent state is on disk, so it can be started again on any node. Does blocking I/O, so it must run on
 * the dispatcher for that.
 */
public final class RunScheduler extends AbstractOnMessageBehavior<RunScheduler.Command> {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
  private static final int OPERATIONS = 1000;

  private final RunQueue queue;
  private final EventFeed events;
  private final OperationLog operations;
  private final ActorRef<NodeDirectory.Command> directory;
  private final ActorRef<NodeProtocol.Request> nodes;
  private final RunRequestHandler requests;
  private final ActorRef<TrainingEvent> trainingEvents;
  private @Nullable ActiveRun active;
  private boolean handingOver;
  private int supervisors;

  private RunScheduler(ActorContext<Command> context, TimerScheduler<Command> timers, SchedulerSettings settings) {
    super(context);
    context.setLoggerName(RunScheduler.class);
    directory =
        context.spawn(
            NodeDirectory.create(settings.placement(), settings.root()), "directory",
            DispatcherSelector.fromConfig(NodeManager.FILE_DISPATCHER));
    context.watch(directory);
    queue = new RunQueue(settings);
    events = new EventFeed(
        timers, EventLog.begin(InstantSource.system(), queue.directories()), new Notifier(settings.notification(), settings.root())::on);
    OperationFile file = new OperationFile(settings.queue());
    operations =
        new OperationLog(Long.toString(System.currentTimeMillis(), Character.MAX_RADIX), OPERATIONS, file.load(OPERATIONS), file::append);
    requests = new RunRequestHandler(queue, events, operations);
    nodes = context.spawn(forward(directory), "nodes");
    trainingEvents = context.messageAdapter(TrainingEvent.class, FromSupervisor::new);
    timers.startTimerWithFixedDelay(Tick.CHECK, Duration.ZERO, CHECK_INTERVAL);
  }

  /** Messages to the scheduler. */
  public sealed interface Command {}

  /** A request of a client, from the API server of any node. */
  public record FromClient(ControlProtocol.Request request) implements Command {}

  /** Saves the active run and stops, so that another node can take over. */
  public enum HandOver implements Command {
    HAND_OVER
  }

  private enum Tick implements Command {
    CHECK
  }

  private record FromSupervisor(TrainingEvent event) implements Command {}

  /** The supervisor has stopped. Arrives after all of its events. */
  private enum SupervisorStopped implements Command {
    SUPERVISOR_STOPPED
  }

  /** The maximum waiting time of a client is over. */
  record WaitEnded(EventFeed.Waiter waiter) implements Command {}

  /** Creates the scheduler, which starts the next run at once. */
  public static Behavior<Command> create(SchedulerSettings settings) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> new RunScheduler(context, timers, settings)));
  }

  private static Behavior<NodeProtocol.Request> forward(ActorRef<NodeDirectory.Command> directory) {
    return Behaviors.receiveMessage(
        request -> {
          directory.tell(new NodeDirectory.FromRun(request));
          return Behaviors.same();
        });
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case FromClient(ControlProtocol.Request request) -> onRequest(request);
      case Tick _ -> {
        checkActive();
        startNext();
        requests.continueOperations(active);
      }
      case FromSupervisor(TrainingEvent event) -> {
        if (active != null) {
          active.onEvent(event);
        }
      }
      case SupervisorStopped _ -> onSupervisorStopped();
      case WaitEnded(EventFeed.Waiter waiter) -> events.endWait(waiter);
      case HandOver _ -> {
        handingOver = true;
        if (active != null) {
          active.handOver();
        }
      }
    }
    return handingOver && active == null ? Behaviors.stopped() : this;
  }

  private void onRequest(ControlProtocol.Request request) {
    switch (request) {
      case ControlProtocol.ListNodes(ActorRef<ControlProtocol.Reply> replyTo) ->
          directory.tell(new NodeDirectory.ListNodes(active == null ? List.of() : active.shares(), replyTo));
      case ControlProtocol.Drain(String node, ActorRef<ControlProtocol.Reply> replyTo) ->
          directory.tell(new NodeDirectory.Drain(node, replyTo));
      default -> {
        requests.answer(request, active);
        startNext();
      }
    }
  }

  /** Ends the active run if its data directory was removed or replaced. */
  private void checkActive() {
    if (active != null) {
      RunRecord record = queue.recordStatus(active.entry());
      if (record.state() == RunState.LOST) {
        active.abandon(record.reason());
      }
    }
  }

  /** Starts the next run, if none is active. */
  private void startNext() {
    if (active != null || handingOver) {
      return;
    }
    try {
      queue.nextRun().ifPresent(this::start);
    } catch (RuntimeException e) {
      getContext().getLog().warn("the runs under the root cannot be read", e);
    }
  }

  private void start(RunEntry next) {
    RunEntry entry;
    RunSetup setup;
    try {
      entry = queue.bind(next);
      setup = queue.setup(entry);
    } catch (RuntimeException e) {
      requests.fail(next, e);
      return;
    }
    Path data = setup.directory();
    ActorRef<TrainingSupervisor.Command> supervisor =
        getContext().spawn(TrainingSupervisor.create(setup, nodes, trainingEvents), "supervisor-" + ++supervisors);
    getContext().watchWith(supervisor, SupervisorStopped.SUPERVISOR_STOPPED);
    active = new ActiveRun(entry, data, supervisor, queue, events, operations);
    getContext().getLog().info("run {} in {} is now the active run", entry.id(), data);
  }

  /**
   * Starts the next run at once if this one has ended. If only its supervisor has stopped, the next periodic check starts the run again.
   */
  private void onSupervisorStopped() {
    ActiveRun run = active;
    if (run == null) {
      return;
    }
    getContext().getLog().info("run {}: {}", run.entry().id(), run.ended() ? "the run has ended" : "its supervisor has stopped");
    active = null;
    if (run.ended()) {
      run.failPending();
      queue.finish(run.entry());
      startNext();
    }
  }
}
