package io.entrain.cluster.supervisor;

import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProgress;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RetryBudget;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.job.task.TaskKind;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The tasks of one call of a job. A task is handed out until a process reports its end, and has its own retries. Times are those of a
 * monotonic clock. Not thread-safe.
 */
final class TaskQueue {
  /** A task of a step hangs if it has taken this time, and also so many times as long as any that was completed. */
  static final Duration MIN_HANG_TIME = Duration.ofMinutes(1);
  static final int MIN_HANG_FACTOR = 10;

  private final JobProtocol.Ready call;
  private final RetryPolicy retries;
  private final Consumer<TrainingEvent> events;
  /** The tasks that no process has, in the order in which they should begin. */
  private final SortedSet<Integer> waiting;
  /** The waiting tasks that must not start before a time. */
  private final Map<Integer, Duration> postponed = new HashMap<>();
  private final Map<Integer, RetryBudget> budgets = new HashMap<>();
  private final Map<Integer, String> names = new HashMap<>();
  /** The tasks that another process was last found to be working on. */
  private final Set<Integer> occupied = new HashSet<>();
  /** When the tasks were last handed out. */
  private final Map<Integer, Duration> startTimes = new HashMap<>();
  private Duration longestTime = Duration.ZERO;
  private int open;
  private int done;

  TaskQueue(JobProtocol.Ready call, RetryPolicy retries, Consumer<TrainingEvent> events) {
    this.call = call;
    this.retries = retries;
    this.events = events;
    Map<Integer, Integer> ranks = new HashMap<>();
    call.open().forEach(task -> ranks.put(task, ranks.size()));
    waiting = new TreeSet<>(Comparator.comparing(ranks::get));
    waiting.addAll(call.open());
    open = waiting.size();
    done = call.total() - open;
    reportProgress("running tasks");
  }

  TaskKind kind() {
    return call.kind();
  }

  /** The number of tasks that wait for a process. */
  int waiting() {
    return waiting.size();
  }

  boolean hasEnded() {
    return open == 0;
  }

  /**
   * Gives a process as many tasks as it can run, but leaves enough for those that have not started yet.
   *
   * @param all all processes of the job
   * @param nodes the number of nodes that the job is to have
   */
  void assign(JobWorker worker, Collection<JobWorker> all, int nodes, Duration now) {
    postponed.values().removeIf(time -> time.compareTo(now) <= 0);
    // A further process does not know the tasks of a step before it gets one, so the first process limits their number.
    int slots = kind().isStep() ? Math.min(worker.slots, call.slots()) : worker.slots;
    int share = Math.min(slots, Math.ceilDiv(open, nodes));
    if (worker.tasks.isEmpty()) {
      worker.concurrency = share;
    }
    while (waiting.size() > postponed.size() && worker.tasks.size() < Math.min(share, worker.concurrency)) {
      int task = choose(worker, all);
      waiting.remove(task);
      worker.tasks.add(task);
      startTimes.put(task, now);
      worker.lastGroup = groupOf(task);
      worker.tell(new JobProtocol.RunTask(task, worker.concurrency, call.folder()));
    }
  }

  /** A process continues its group, or else begins one that no other has, if there is one. */
  private int choose(JobWorker worker, Collection<JobWorker> all) {
    List<Integer> due = waiting.stream().filter(task -> !postponed.containsKey(task)).toList();
    Set<Integer> taken = all.stream().map(other -> other.lastGroup).collect(Collectors.toSet());
    return due.stream().filter(task -> groupOf(task) == worker.lastGroup).findFirst()
        .or(() -> due.stream().filter(task -> !taken.contains(groupOf(task))).findFirst()).orElse(due.getFirst());
  }

  private int groupOf(int task) {
    return task / call.groupSize();
  }

  /** Whether a task of a process seems to hang. Networks are not judged, because those of a sweep may differ in size by any factor. */
  boolean hangs(JobWorker worker, Duration now) {
    Duration limit = Collections.max(List.of(MIN_HANG_TIME, longestTime.multipliedBy(MIN_HANG_FACTOR)));
    return kind().isStep() && worker.tasks.stream().anyMatch(task -> timeOf(task, now).compareTo(limit) >= 0);
  }

  private Duration timeOf(int task, Duration now) {
    return now.minus(startTimes.getOrDefault(task, now));
  }

  void onStarted(JobWorker worker, JobProtocol.TaskStarted started) {
    names.put(started.task(), started.name());
    occupied.remove(started.task());
    events.accept(new TrainingEvent.JobStarted(started.name(), worker.node.name()));
  }

  /** Returns the failure that ends the job, if the task has used up its retries. */
  Optional<Failure> onEnded(JobWorker worker, JobProtocol.TaskEnded ended, Duration now) {
    Failure failure = ended.failure();
    worker.tasks.remove(ended.task());
    if (failure == null || !failure.kind().retried()) {
      longestTime = Collections.max(List.of(longestTime, timeOf(ended.task(), now)));
      finish(worker, ended);
      return Optional.empty();
    }
    if (failure.kind() != FailureKind.OCCUPIED) {
      return retry(ended.task(), failure, now);
    }
    postpone(ended.task(), now.plus(RetryPolicy.OCCUPIED_WAIT));
    if (occupied.add(ended.task())) {
      events.accept(new TrainingEvent.Waiting(failure.message(), failure.kind().cause()));
    }
    return Optional.empty();
  }

  /** A task that is not complete is left to the process that collects the results. */
  private void finish(JobWorker worker, JobProtocol.TaskEnded ended) {
    open--;
    done += ended.complete() ? 1 : 0;
    occupied.remove(ended.task());
    if (done + occupied.size() == call.total()) {
      occupied.clear(); // they are reported again, because now the whole job waits for them
    }
    if (!kind().isStep()) {
      Failure failure = ended.failure();
      String why = failure == null ? "" : ": " + failure.message();
      String outcome = ended.complete() ? "is done" : "could not be completed on " + worker.node.name() + ", and is tried again at the end";
      events.accept(new TrainingEvent.Printed("%s %s (%d of %d tasks done)%s".formatted(ended.name(), outcome, done, call.total(), why)));
    }
    reportProgress("running tasks");
  }

  /** A process has saved new work, so its tasks get their retries back. */
  void onProgress(JobWorker worker) {
    worker.tasks.forEach(budgets::remove);
  }

  /**
   * Takes back the tasks of a process that has ended. Returns the failure that ends the job, if one of them has used up its retries.
   *
   * @param failure null if the process was stopped, which costs its tasks no retry
   */
  Optional<Failure> takeBack(JobWorker worker, @Nullable Failure failure, Duration now) {
    waiting.addAll(worker.tasks);
    return failure == null ? Optional.empty() : worker.tasks.stream().flatMap(task -> retry(task, failure, now).stream()).findFirst();
  }

  private Optional<Failure> retry(int task, Failure failure, Duration now) {
    String name = names.getOrDefault(task, "task " + (task + 1));
    RetryBudget budget = budgets.computeIfAbsent(task, _ -> new RetryBudget(retries, task, 0, 0));
    if (budget.next(now, 0) instanceof RetryBudget.Decision.Retry(Duration after)) {
      postpone(task, now.plus(after));
      events.accept(new TrainingEvent.Recovering(failure.withMessage(name + ": " + failure.message()), after));
      return Optional.empty();
    }
    return Optional.of(failure.withMessage("%s has failed %d times: %s".formatted(name, retries.maxFailures() + 1, failure.message())));
  }

  private void postpone(int task, Duration until) {
    waiting.add(task);
    postponed.put(task, until);
  }

  /** The first process reports the progress of a step itself. */
  void reportProgress(String stage) {
    if (!kind().isStep()) {
      events.accept(new TrainingEvent.JobAdvanced(new JobProgress(stage, done, call.total())));
    }
  }
}
