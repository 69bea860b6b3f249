package io.entrain.cluster.queue;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.entrain.cluster.delivery.ReliableDelivery;
import io.entrain.cluster.host.NodeManager;
import io.entrain.cluster.placement.Demand;
import io.entrain.cluster.placement.NodeDirectory;
import io.entrain.cluster.placement.Schedule;
import io.entrain.cluster.placement.Wait;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunRecord;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.operation.OperationLog;
import io.entrain.cluster.run.store.OperationFile;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.run.store.RunRegistry.RunStatus;
import io.entrain.cluster.supervisor.TrainingEvent;
import io.entrain.cluster.supervisor.TrainingSupervisor;
import io.entrain.config.ConfigException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Schedules the runs of the cluster. There is one scheduler in the cluster. It tells {@link NodeDirectory} which runs want nodes, starts a
 * supervisor for each run that is placed or active, and answers the requests of clients. All of its persistent state is on disk, so it can
 * be started again on any node. Does blocking I/O, so it must run on the dispatcher for that.
 */
public final class RunScheduler extends AbstractOnMessageBehavior<RunScheduler.Command> {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
  private static final int OPERATIONS = 1000;

  private final RunQueue queue;
  private final Demands demands;
  private final EventFeed events;
  private final OperationLog operations;
  private final ActorRef<NodeDirectory.Command> directory;
  private final RunRequestHandler requests;
  /** The runs that have a supervisor. */
  private final Map<RunId, ActiveRun> active = new HashMap<>();
  /** Runs whose supervisor has stopped before their end. The next periodic check starts them again. */
  private final Set<RunId> interrupted = new HashSet<>();
  /** Earlier leading nodes have announced the waits of the runs that were submitted before this time. */
  private final Instant started = Instant.now();
  private Candidates candidates = Candidates.NONE;
  private Schedule schedule = Schedule.EMPTY;
  private boolean handingOver;
  private int supervisors;

  private RunScheduler(ActorContext<Command> context, TimerScheduler<Command> timers, SchedulerSettings settings) {
    super(context);
    context.setLoggerName(RunScheduler.class);
    directory =
        context.spawn(
            NodeDirectory.create(
                settings.placement(), settings.root(), settings.missing(), context.messageAdapter(Schedule.class, Scheduled::new)),
            "directory",
            DispatcherSelector.fromConfig(NodeManager.FILE_DISPATCHER));
    context.watch(directory);
    queue = new RunQueue(settings);
    demands = new Demands(queue::footprint);
    ReplySender replies = (recipient, reply) -> ReliableDelivery.reply(context.getSystem(), recipient, reply);
    BiConsumer<RunEntry, RunEvent> observer = queue::observe;
    events = new EventFeed(
        timers, EventLog.begin(InstantSource.system(), queue.directories()),
        observer.andThen(new Notifier(settings.notification(), settings.root())::on), replies);
    OperationFile file = new OperationFile(settings.queue());
    operations =
        new OperationLog(Long.toString(System.currentTimeMillis(), Character.MAX_RADIX), OPERATIONS, file.load(OPERATIONS), file::append);
    requests = new RunRequestHandler(queue, events, operations, replies);
    timers.startTimerWithFixedDelay(Tick.CHECK, Duration.ZERO, CHECK_INTERVAL);
  }

  /** Messages to the scheduler. */
  public sealed interface Command {}

  /** A request of a client, from the API server of any node. */
  public record FromClient(ControlProtocol.Request request) implements Command {}

  /** Saves the active runs and stops, so that another node can take over. */
  public enum HandOver implements Command {
    HAND_OVER
  }

  private enum Tick implements Command {
    CHECK, RESCHEDULE
  }

  private record Scheduled(Schedule schedule) implements Command {}

  private record FromSupervisor(RunId run, TrainingEvent event) implements Command {}

  /** The supervisor has stopped. Arrives after all of its events. */
  private record SupervisorStopped(RunId run) implements Command {}

  /** The maximum waiting time of a client is over. */
  record WaitEnded(EventFeed.Waiter waiter) implements Command {}

  /** Creates the scheduler, which starts the next runs at once. */
  public static Behavior<Command> create(SchedulerSettings settings) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> new RunScheduler(context, timers, settings)));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case FromClient(ControlProtocol.Request request) -> onRequest(request);
      case Tick.CHECK -> {
        active.values().forEach(this::abandonIfLost);
        interrupted.clear();
        reschedule();
        requests.continueOperations(active);
        queue.waits().check().forEach(this::announce);
      }
      case Tick.RESCHEDULE -> reschedule();
      case Scheduled(Schedule now) -> {
        schedule = now;
        followSchedule();
      }
      case FromSupervisor(RunId id, TrainingEvent event) -> onEvent(Objects.requireNonNull(active.get(id)), event);
      case SupervisorStopped(RunId id) -> onSupervisorStopped(Objects.requireNonNull(active.remove(id)));
      case WaitEnded(EventFeed.Waiter waiter) -> events.endWait(waiter);
      case HandOver _ -> {
        handingOver = true;
        active.values().forEach(ActiveRun::handOver);
      }
    }
    return handingOver && active.isEmpty() ? Behaviors.stopped() : this;
  }

  private void onRequest(ControlProtocol.Request request) {
    switch (request) {
      case ControlProtocol.ListNodes(ActorRef<ControlProtocol.Reply> replyTo) -> {
        var shares = active.values().stream().collect(Collectors.toMap(run -> run.entry().id().value(), ActiveRun::shares));
        directory.tell(new NodeDirectory.ListNodes(shares, replyTo));
      }
      case ControlProtocol.Drain(String node, ActorRef<ControlProtocol.Reply> replyTo) ->
          directory.tell(new NodeDirectory.Drain(node, replyTo));
      case ControlProtocol.Submit _, ControlProtocol.Prioritise _, ControlProtocol.Operate _ -> {
        requests.answer(request, active);
        reschedule();
      }
      default -> requests.answer(request, active);
    }
  }

  private void onEvent(ActiveRun run, TrainingEvent event) {
    boolean wasPaused = run.state() == RunState.PAUSED;
    run.onEvent(event);
    if (wasPaused != (run.state() == RunState.PAUSED)) {
      reschedule();
    }
  }

  /** Ends a run if its data directory was removed or replaced. */
  private void abandonIfLost(ActiveRun run) {
    RunRecord record = queue.recordStatus(run.entry());
    if (record.state() == RunState.LOST) {
      run.abandon(record.reason());
    }
  }

  /** Reads the queue, and tells the directory which runs want nodes. */
  private void reschedule() {
    if (handingOver) {
      return;
    }
    try {
      candidates = queue.candidates(active.values().stream().map(ActiveRun::entry).toList());
      List<Map.Entry<RunEntry, String>> broken =
          queue.broken().entrySet().stream().filter(run -> !active.containsKey(run.getKey().id())).toList();
      if (!broken.isEmpty()) {
        broken.forEach(run -> requests.fail(run.getKey(), new ConfigException(run.getValue())));
        candidates = queue.candidates(active.values().stream().map(ActiveRun::entry).toList());
      }
    } catch (RuntimeException e) {
      getContext().getLog().warn("the runs under the root cannot be read", e);
      return;
    }
    List<Demand> known = demands.of(candidates);
    directory.tell(new NodeDirectory.Wanted(known));
    if (known.size() < candidates.wanting().size()) {
      getContext().getSelf().tell(Tick.RESCHEDULE);
    }
    followSchedule();
  }

  /** Starts the runs that need a supervisor, and says why others wait. The schedule may be older than the candidates. */
  private void followSchedule() {
    if (handingOver) {
      return;
    }
    Set<String> placed = Set.copyOf(schedule.placed());
    candidates.begun().forEach(this::start);
    candidates.wanting().stream().filter(entry -> placed.contains(entry.id().value())).forEach(this::start);
    Map<String, Wait> waits = new HashMap<>(schedule.waits());
    waits.putAll(candidates.waits());
    queue.waits().update(waits).forEach(this::announce);
  }

  /** Adds a wait to the events of its run. The operator is notified only if somebody must act. */
  private void announce(String id, Wait wait) {
    RunStatus run = candidates.runs().get(id);
    if (run == null || (wait.ordinary() && !active.containsKey(run.entry().id()) && run.record().times().changed().isBefore(started))) {
      return;
    }
    RunEntry entry = run.entry();
    try {
      RunState state = queue.recordStatus(entry).state();
      if (wait.ordinary()) {
        RunEvent event = events.addQuietly(entry, queue.directory(entry), RunEvent.Kind.WAITING, Cause.PROGRESS, state, wait.text(), null);
        queue.observe(entry, event);
      } else {
        events.add(entry, queue.directory(entry), RunEvent.Kind.WAITING, Cause.USER, state, wait.text(), null);
      }
    } catch (RuntimeException e) {
      getContext().getLog().warn("run {} {}, but its directory cannot be used", id, wait.text(), e);
    }
  }

  /** Starts the supervisor of a run, unless it has one. */
  private void start(RunEntry entry) {
    RunId id = entry.id();
    if (active.containsKey(id) || interrupted.contains(id)) {
      return;
    }
    Path data;
    Behavior<TrainingSupervisor.Command> behavior;
    ActorRef<Command> self = getContext().getSelf();
    try {
      if (queue.recordStatus(entry).state().ended()) { // the candidates may be slightly old
        return;
      }
      data = queue.directory(entry);
      behavior = queue.supervisor(entry, directory.narrow(), event -> self.tell(new FromSupervisor(id, event)));
    } catch (RuntimeException e) {
      requests.fail(entry, e);
      interrupted.add(id);
      getContext().getSelf().tell(Tick.RESCHEDULE);
      return;
    }
    demands.forget(id);
    Props props = entry.request().options().job() == null ? Props.empty() : DispatcherSelector.fromConfig(NodeManager.FILE_DISPATCHER);
    ActorRef<TrainingSupervisor.Command> supervisor = getContext().spawn(behavior, "supervisor-" + ++supervisors, props);
    getContext().watchWith(supervisor, new SupervisorStopped(id));
    active.put(id, new ActiveRun(entry, data, supervisor, queue, events, operations));
    getContext().getLog().info("run {} in {} has a supervisor now", id, data);
  }

  /** Gives the nodes to other runs if this one has ended. If only its supervisor has stopped, the next periodic check starts it again. */
  private void onSupervisorStopped(ActiveRun run) {
    RunId id = run.entry().id();
    getContext().getLog().info("run {}: {}", id, run.ended() ? "the run has ended" : "its supervisor has stopped");
    queue.waits().report(id.value(), "");
    if (run.ended()) {
      run.failPending();
      queue.finish(run.entry());
    } else {
      interrupted.add(id);
    }
    reschedule();
    directory.tell(new NodeDirectory.RunEnded(id.value()));
  }
}
