package io.entrain.cluster.placement;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides which node runs which task of a job, and how many nodes the job needs. A worker is the process of the job on one node. The queue
 * is deterministic and free of I/O. Not thread-safe.
 */
public final class TaskQueue {
  private final int groupSize;
  /** The node that must collect the results; empty: any. */
  private final String collector;
  /** In the order in which they should begin. */
  private final NavigableSet<Integer> waiting;
  /** The tasks that must not start before a time. */
  private final Map<Integer, Duration> postponed = new TreeMap<>();
  /** By the names of their nodes, the oldest first. */
  private final Map<String, Worker> workers = new LinkedHashMap<>();
  private int open;
  private int plannedNodes;

  private static final class Worker {
    final Set<Integer> tasks = new TreeSet<>();
    /** The number of tasks that it can run at the same time; 0: it is still starting. */
    int slots;
    /** The number of tasks among which its threads are divided. This changes only while it has none. */
    int concurrency;
    int lastGroup = -1;
    boolean stopping;

    boolean isIdle() {
      return !stopping && tasks.isEmpty();
    }
  }

  /** What a worker must do. */
  public sealed interface Order {}

  /** Run a task. {@code concurrency}: the number of tasks among which the threads of the node are divided. */
  public record Run(String node, int task, int concurrency) implements Order {}

  /** Give up the node, because no task is left for it. If there is a collector, the queue has forgotten the worker already. */
  public record Dismiss(String node) implements Order {}

  /** Collect the results, because all tasks and all other workers have ended. */
  public record Collect(String node) implements Order {}

  /** A queue whose tasks begin in ascending order, and whose results any worker can collect. */
  public TaskQueue(Collection<Integer> tasks, int groupSize) {
    this(tasks.stream().sorted().toList(), groupSize, "");
  }

  /**
   * Creates a queue without workers.
   *
   * @param tasks in the order in which they should begin
   * @param groupSize the number of consecutive tasks that are faster if the same worker runs them
   * @param collector the node of the worker that must collect the results, so that it is never dismissed; empty: none
   */
  public TaskQueue(List<Integer> tasks, int groupSize, String collector) {
    this.groupSize = groupSize;
    this.collector = collector;
    Map<Integer, Integer> ranks = IntStream.range(0, tasks.size()).boxed().collect(Collectors.toMap(tasks::get, rank -> rank));
    waiting = new TreeSet<>(Comparator.comparing(ranks::get));
    waiting.addAll(tasks);
    open = waiting.size();
  }

  /** The nodes of the workers, and one for each task that none of them is free for; at least one, to collect the results. */
  public int wantedNodes() {
    int idle = (int) workers.values().stream().filter(Worker::isIdle).count();
    return Math.max(1, workers.size() + Math.max(0, waiting.size() + postponed.size() - idle));
  }

  /** The job is to have this number of nodes. Workers leave enough tasks for those that have not started yet. */
  public void plan(int nodes) {
    plannedNodes = nodes;
  }

  /** Adds a starting worker on a node, if one is needed, and returns whether it is. */
  public boolean offer(String node) {
    return workers.size() < wantedNodes() && workers.putIfAbsent(node, new Worker()) == null;
  }

  /** A worker has started, and can run this number of tasks at the same time. */
  public void ready(String node, int slots) {
    worker(node).slots = slots;
  }

  /** Gives no more tasks to the worker on a node. Returns false if there is none, or if it is stopping already. */
  public boolean stop(String node) {
    Worker worker = workers.get(node);
    if (worker == null || worker.stopping) {
      return false;
    }
    worker.stopping = true;
    return true;
  }

  /** The tasks that the worker on a node is running. */
  public List<Integer> tasksOf(String node) {
    return List.copyOf(worker(node).tasks);
  }

  /** A task has ended, and is not handed out again. */
  public void finish(String node, int task) {
    if (worker(node).tasks.remove(task)) {
      open--;
    }
  }

  /** A task has failed, and is handed out again at a time. */
  public void postpone(String node, int task, Duration until) {
    if (worker(node).tasks.remove(task)) {
      postponed.put(task, until);
    }
  }

  /** A worker has ended. Its tasks wait for another one. */
  public void remove(String node) {
    waiting.addAll(worker(node).tasks);
    workers.remove(node);
  }

  /** When {@link #dispatch} must be called at the latest, if any task is postponed. */
  public Optional<Duration> nextRetry() {
    return postponed.values().stream().min(Comparator.naturalOrder());
  }

  /** Returns the orders that follow from the changes since the last call. {@code now}: time of a monotonic clock. */
  public List<Order> dispatch(Duration now) {
    postponed.entrySet().stream().filter(task -> task.getValue().compareTo(now) <= 0).map(Map.Entry::getKey).forEach(waiting::add);
    postponed.keySet().removeIf(waiting::contains);
    List<Order> orders = new ArrayList<>();
    workers.forEach((node, worker) -> assign(node, worker, orders));
    List<String> idle = workers.keySet().stream().filter(node -> worker(node).isIdle())
        .sorted(Comparator.comparing(node -> worker(node).slots == 0)).toList();
    boolean anyBusy = workers.values().stream().anyMatch(worker -> !worker.stopping && !worker.isIdle());
    for (String node : idle.stream().skip(Math.max(waiting.size() + postponed.size(), anyBusy ? 0 : 1)).toList()) {
      if (!node.equals(collector)) {
        dismiss(node, orders);
      }
    }
    if (open == 0 && workers.size() == 1) {
      idle.stream().filter(node -> workers.containsKey(node) && worker(node).slots > 0).map(Collect::new).forEach(orders::add);
    }
    return orders;
  }

  private void dismiss(String node, List<Order> orders) {
    orders.add(new Dismiss(node));
    if (collector.isEmpty()) {
      stop(node);
    } else {
      workers.remove(node);
    }
  }

  private void assign(String node, Worker worker, List<Order> orders) {
    int share = worker.stopping || plannedNodes == 0 ? 0 : Math.min(worker.slots, Math.ceilDiv(open, plannedNodes));
    if (worker.tasks.isEmpty()) {
      worker.concurrency = share;
    }
    while (!waiting.isEmpty() && worker.tasks.size() < Math.min(share, worker.concurrency)) {
      int task = choose(worker);
      waiting.remove(task);
      worker.tasks.add(task);
      worker.lastGroup = task / groupSize;
      orders.add(new Run(node, task, worker.concurrency));
    }
  }

  /** A worker continues its group, or else begins one that no other has, if there is one. */
  private int choose(Worker worker) {
    Optional<Integer> next = waiting.stream().filter(task -> task / groupSize == worker.lastGroup).findFirst();
    if (next.isPresent()) {
      return next.get();
    }
    Set<Integer> taken = workers.values().stream().map(other -> other.lastGroup).collect(Collectors.toSet());
    return waiting.stream().filter(task -> !taken.contains(task / groupSize)).findFirst().orElse(waiting.first());
  }

  private Worker worker(String node) {
    return Objects.requireNonNull(workers.get(node));
  }
}
