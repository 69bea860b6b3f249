package io.entrain.cluster.training;

import akka.actor.typed.ActorRef;
import io.entrain.cluster.placement.Member;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.training.JobSupervisor.Effect;
import io.entrain.cluster.training.JobSupervisor.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The processes of the current attempt of a job, at most one on each node. Each has a number. Between the steps of a job that are divided,
 * the further processes are idle. They then keep their compiled code but not their nodes, which end them for any other work. Not
 * thread-safe.
 */
final class JobProcesses {
  /** Time limit for a node to end its earlier work and start a process. */
  static final Duration START_LIMIT = Duration.ofMinutes(10);

  private final Consumer<Effect> effects;
  private final NavigableMap<Integer, Child> processes = new TreeMap<>();
  private int last;
  /** The heap that processes need from the next attempt on, because smaller ones have run out of memory. */
  private long minHeapBytes;

  private static final class Child {
    final Member member;
    final String node;
    /** The commands for it until it has started. */
    final List<JobProtocol.Command> early = new ArrayList<>();
    @Nullable
    ActorRef<JobProtocol.Command> host;
    /** The number of tasks that it can run at the same time; 0: it is still starting. */
    int slots;
    boolean idle;

    Child(Member member) {
      this.member = member;
      node = member.facts().name();
    }
  }

  JobProcesses(Consumer<Effect> effects) {
    this.effects = effects;
  }

  /** {@code joining}: whether another process has begun the job. */
  void start(Member node, boolean joining) {
    processes.put(++last, new Child(node));
    effects.accept(new Effect.Start(last, node, joining));
    effects.accept(new Effect.Wait(Timer.START, START_LIMIT));
  }

  void started(JobProtocol.Started started) {
    Child process = Objects.requireNonNull(processes.get(started.attempt()));
    process.host = started.host();
    process.early.forEach(command -> tell(process, command));
  }

  void ready(JobProtocol.Ready ready) {
    Objects.requireNonNull(processes.get(ready.attempt())).slots = ready.slots();
  }

  /** Lets a node work for the job again, or starts a process on it. Returns the number of its slots; 0 if it is still starting. */
  int employ(Member node) {
    Optional<Child> idle = on(node.facts().name());
    idle.ifPresentOrElse(process -> process.idle = false, () -> start(node, true));
    return idle.map(process -> process.slots).orElse(0);
  }

  /** The process on a node has no task, and its node is given back. */
  void setIdle(String node) {
    on(node).ifPresent(process -> process.idle = true);
  }

  boolean isIdle(int process) {
    return contains(process) && Objects.requireNonNull(processes.get(process)).idle;
  }

  /** An idle process has sent a report. If it has ended, the next step starts another one. */
  void onIdle(JobProtocol.Report report) {
    switch (report) {
      case JobProtocol.Started started -> started(started);
      case JobProtocol.Ready ready -> ready(ready);
      case JobProtocol.Ended ended -> remove(ended.attempt());
      default -> {}
    }
  }

  /** Ends the idle processes that may hold memory which the shards of a call need, in the heap or on a GPU. */
  void makeRoomFor(JobProtocol.ShardCall call) {
    long bytes = call instanceof JobProtocol.Train train ? train.bytes() : Long.MAX_VALUE;
    new TreeMap<>(processes).forEach((number, process) -> {
      NodeFacts node = process.member.facts();
      if (process.idle && (node.heapBesideJobBytes() < bytes || node.capacity().usedGpus() > 0)) {
        tell(process, new JobProtocol.Stop("shards need the memory"));
        remove(number);
      }
    });
  }

  private Optional<Child> on(String node) {
    return processes.values().stream().filter(process -> process.node.equals(node)).findFirst();
  }

  /** Forgets a process that has ended or is lost. */
  void remove(int process) {
    processes.remove(process);
    effects.accept(new Effect.Unwatch(process));
  }

  void clear() {
    List.copyOf(processes.keySet()).forEach(this::remove);
  }

  void tellAll(JobProtocol.Command command) {
    processes.values().forEach(process -> tell(process, command));
  }

  void tell(String node, JobProtocol.Command command) {
    on(node).ifPresent(process -> tell(process, command));
  }

  /** Answers a call of the first process. */
  void answer(JobProtocol.Command command) {
    processes.values().stream().filter(process -> !process.idle).forEach(process -> tell(process, command));
  }

  private void tell(Child process, JobProtocol.Command command) {
    if (process.host == null) {
      process.early.add(command);
    } else {
      effects.accept(new Effect.Tell(process.host, command));
    }
  }

  long minHeapBytes() {
    return minHeapBytes;
  }

  /**
   * If a process has run out of memory and the cluster has a larger node, lets the next attempt use only such nodes, and returns true.
   *
   * @param what the job or the task that has failed, as the subject of a sentence
   */
  boolean requireLargerNode(int process, String what, @Nullable Failure failure) {
    Member node = Objects.requireNonNull(processes.get(process)).member;
    if (failure == null || failure.kind() != FailureKind.OUT_OF_MEMORY || !node.largerAvailable()) {
      return false;
    }
    minHeapBytes = Math.max(minHeapBytes, node.facts().largerJobHeapBytes());
    String message = "%s needs more than the job-heap of %s (%d MiB), and is tried on a larger node"
        .formatted(what, node.facts().name(), node.facts().jobHeapBytes() >> 20);
    effects.accept(new Effect.Report(new TrainingEvent.Warned(message, Cause.PROGRESS)));
    return true;
  }

  boolean contains(int process) {
    return processes.containsKey(process);
  }

  boolean isEmpty() {
    return processes.isEmpty();
  }

  String node(int process) {
    return Objects.requireNonNull(processes.get(process)).node;
  }

  /** The node of the oldest process, which is the only one unless the job runs tasks. */
  String firstNode() {
    return node(processes.firstKey());
  }

  /** The processes that have not started yet. */
  List<Integer> notStarted() {
    return processes.entrySet().stream().filter(process -> process.getValue().host == null).map(Map.Entry::getKey).toList();
  }
}
