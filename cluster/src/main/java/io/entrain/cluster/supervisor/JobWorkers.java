package io.entrain.cluster.supervisor;

import io.entrain.cluster.placement.Demand;
import io.entrain.cluster.placement.Member;
import io.entrain.cluster.placement.NodeProtocol;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.supervisor.JobSupervisor.Effect;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The processes of a job, at most one on each node. Messages only change what is known. {@link #reconcile} then compares the processes with
 * the nodes that are offered and the tasks that wait. So it makes no difference whether a process has crashed, hung, or lost its node.
 *
 * <p>The <em>first</em> process runs the stages of the job. Between the steps that it divides, the further processes are idle. They keep
 * their compiled code but not their nodes, which end them for any other work. While the networks of a cross-validation or a sweep are run,
 * no process is the first, and the last one collects the results. Not thread-safe.
 */
final class JobWorkers {
  /** Time limit for a node to end its earlier work and start a process. */
  static final Duration MAX_START_TIME = Duration.ofMinutes(10);
  /** A node gets no more processes of the job when they have failed there this often. */
  static final int MAX_FAILURES_OF_NODE = 2;
  /** After the end of a process, its node gets no other one for this time, because it may be lost, too. */
  static final Duration RESTART_WAIT = Duration.ofSeconds(1);

  private final Consumer<Effect> effects;
  private final SequencedMap<Integer, JobWorker> workers = new LinkedHashMap<>();
  private final Map<String, Integer> failures = new HashMap<>();
  /** Why nodes are left out of the job, by their names. */
  private final Map<String, String> leftOut = new TreeMap<>();
  private final Map<String, Duration> restartTimes = new HashMap<>();
  private @Nullable JobWorker first;
  private @Nullable TaskQueue tasks;
  private int lastNumber;
  /** Counts the calls and attempts. An offer for an earlier one may name nodes that other runs have by now. */
  private int stage;
  /** Whether the last call was one for tasks. Until then, and after shards, a job with a fixed number of nodes keeps all of them. */
  private boolean divided;
  private NodeProtocol.@Nullable Offer offer;
  private int seenOffer;
  private NodeProtocol.@Nullable Use requested;

  JobWorkers(Consumer<Effect> effects) {
    this.effects = effects;
  }

  Optional<JobWorker> find(int number) {
    return Optional.ofNullable(workers.get(number));
  }

  /** The oldest process comes first. */
  List<JobWorker> all() {
    return List.copyOf(workers.values());
  }

  Optional<JobWorker> first() {
    return Optional.ofNullable(first);
  }

  Optional<TaskQueue> tasks() {
    return Optional.ofNullable(tasks);
  }

  /** Whether the job would lose work with a process. */
  boolean isWorking(JobWorker worker) {
    return worker == first || !worker.tasks.isEmpty() || (tasks != null && !tasks.kind().isStep());
  }

  /** A further process with a task that hangs, once the first one has nothing else to do and could take it. */
  Optional<JobWorker> hanging(Duration now) {
    TaskQueue queue = tasks;
    return queue == null || first == null || !first.isIdle()
        ? Optional.empty()
        : workers.values().stream().filter(worker -> queue.hangs(worker, now)).findFirst();
  }

  /** Returns why the first process must give up its node, if it must. */
  Optional<NodeProtocol.Changed> onOffer(NodeProtocol.Offer next) {
    seenOffer = next.number();
    if (next.stage() != stage) {
      return Optional.empty();
    }
    offer = next;
    return first().map(worker -> next.reclaimed().get(worker.node.name()));
  }

  /** The first process has called for tasks. */
  void beginTasks(TaskQueue queue) {
    beginStage(true);
    tasks = queue;
    if (!queue.kind().isStep()) {
      first = null;
    }
  }

  /** The first process has called for shards. Idle processes end if they may hold memory that these need, in the heap or on a GPU. */
  void beginShards(JobProtocol.ShardCall call) {
    beginStage(false);
    long bytes = call instanceof JobProtocol.Train train ? train.bytes() : Long.MAX_VALUE;
    for (JobWorker worker : all()) {
      NodeFacts node = worker.node.facts();
      if (worker != first && (node.heapBesideJobBytes() < bytes || node.capacity().usedGpus() > 0)) {
        worker.stop("shards need the memory");
      }
    }
  }

  /** Ends the attempt without waiting for its processes. {@code cancelled}: whether no other attempt will need the files of its tasks. */
  void clear(boolean cancelled) {
    for (JobWorker worker : all()) {
      worker.tell(new JobProtocol.Stop("the node is released", cancelled));
      remove(worker);
    }
    beginStage(false);
    first = null;
    tasks = null;
  }

  private void beginStage(boolean withTasks) {
    stage++;
    divided = withTasks;
    offer = null;
  }

  void remove(JobWorker worker) {
    workers.remove(worker.number);
    effects.accept(new Effect.Unwatch(worker.number));
  }

  /** Forgets a further process. Returns the failure that ends the job, if one of its tasks has used up its retries. */
  Optional<Failure> onEnded(JobWorker worker, @Nullable Failure failure, Duration now) {
    remove(worker);
    if (!worker.isStopping()) {
      restartTimes.put(worker.node.name(), now.plus(RESTART_WAIT));
    }
    return tasks().flatMap(queue -> queue.takeBack(worker, failure, now));
  }

  /** Counts a failure against a node, and leaves the node out if it is one too many. */
  void blame(JobWorker worker, String message) {
    String node = worker.node.name();
    if (failures.merge(node, 1, Integer::sum) == MAX_FAILURES_OF_NODE) {
      leftOut.put(node, "the job has failed there %d times; the last time, %s".formatted(MAX_FAILURES_OF_NODE, message));
      warn(node + " is left out of this job, which has failed there " + MAX_FAILURES_OF_NODE + " times", Cause.NODE_LOST);
    }
  }

  /** Stops and starts processes, hands out tasks, and asks for the nodes that all this needs. */
  void reconcile(Duration now) {
    NodeProtocol.Offer current = offer;
    if (current != null) {
      stopReclaimed(current);
      List<Member> nodes = current.nodes().stream().filter(node -> !leftOut.containsKey(node.name())).toList();
      List<JobWorker> employed = workers.values().stream()
          .filter(worker -> !worker.isStopping() && nodes.stream().anyMatch(node -> node.name().equals(worker.node.name()))).toList();
      tasks().ifPresent(queue -> employed.forEach(worker -> queue.assign(worker, workers.values(), current.planned(), now)));
      int missing =
          workers.isEmpty() ? Math.max(1, waitingTasks()) : waitingTasks() - (int) employed.stream().filter(JobWorker::isIdle).count();
      nodes.stream().filter(node -> canStartOn(node.name(), now)).limit(Math.max(0, missing)).toList().forEach(node -> start(node, now));
    }
    tasks().ifPresent(this::windUp);
    request();
  }

  private int waitingTasks() {
    return tasks == null ? 0 : tasks.waiting();
  }

  private void stopReclaimed(NodeProtocol.Offer current) {
    for (JobWorker worker : workers.values()) {
      NodeProtocol.Changed why = current.reclaimed().get(worker.node.name());
      if (why != null && worker != first && isWorking(worker) && !worker.isStopping()) {
        warn("the job interrupts its work on one node: " + why.reason(), Cause.PREEMPTED);
        worker.stop(why.reason());
      }
    }
  }

  private boolean canStartOn(String node, Duration now) {
    return now.compareTo(restartTimes.getOrDefault(node, now)) >= 0
        && workers.values().stream().noneMatch(worker -> worker.node.name().equals(node));
  }

  private void start(Member node, Duration now) {
    JobWorker worker = new JobWorker(++lastNumber, node, now, effects);
    workers.put(worker.number, worker);
    if (tasks == null) {
      first = worker;
    }
    effects.accept(new Effect.Start(worker.number, node, tasks != null));
  }

  /** Ends the processes for which no network is left, and lets the first or the only process go on when all tasks have ended. */
  private void windUp(TaskQueue queue) {
    if (first == null) {
      boolean anyBusy = workers.values().stream().anyMatch(worker -> !worker.isStopping() && !worker.isIdle());
      List<JobWorker> idle =
          workers.values().stream().filter(JobWorker::isIdle).sorted(Comparator.comparing(worker -> worker.slots == 0)).toList();
      idle.stream().skip(Math.max(queue.waiting(), anyBusy ? 0 : 1)).forEach(worker -> worker.stop("no task is left for this node"));
      if (queue.hasEnded() && workers.size() == 1 && !idle.isEmpty() && idle.getFirst().slots > 0) {
        first = idle.getFirst();
      }
    }
    if (first != null && queue.hasEnded()) {
      queue.reportProgress("collecting results");
      first.tell(new JobProtocol.Done());
      tasks = null;
    }
  }

  private void request() {
    Set<String> used = workers.values().stream().filter(this::isWorking).map(worker -> worker.node.name()).collect(Collectors.toSet());
    int busy = (int) workers.values().stream().filter(worker -> isWorking(worker) && !worker.isIdle()).count();
    int wanted = Math.max(Math.max(1, used.size()), busy + waitingTasks());
    String firstNode = first == null ? "" : first.node.name();
    // With nodes left out, the cluster may never have the fixed number again.
    Demand.Work work = divided || !leftOut.isEmpty() ? Demand.Work.ofTasks(wanted, firstNode) : Demand.Work.ofProcess(firstNode);
    NodeProtocol.Use use = new NodeProtocol.Use(stage, seenOffer, work, used, Map.copyOf(leftOut));
    if (!use.equals(requested)) {
      requested = use;
      effects.accept(new Effect.Use(use));
    }
  }

  private void warn(String message, Cause cause) {
    effects.accept(new Effect.Report(new TrainingEvent.Warned(message, cause)));
  }
}
