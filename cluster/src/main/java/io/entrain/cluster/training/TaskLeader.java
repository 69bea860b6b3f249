package io.entrain.cluster.training;

import io.entrain.cluster.placement.Demand;
import io.entrain.cluster.placement.Member;
import io.entrain.cluster.placement.NodeProtocol;
import io.entrain.cluster.placement.TaskQueue;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProgress;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RetryBudget;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.cluster.training.JobSupervisor.Effect;
import io.entrain.cluster.training.JobSupervisor.Timer;
import io.entrain.job.task.TaskKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides for {@link JobLeader} while a job runs its tasks. A node that is lost or reclaimed interrupts only the tasks on it, and each task
 * has its own retries. {@link TaskQueue} says which node runs which. Not thread-safe.
 */
final class TaskLeader {
  private final JobProcesses processes;
  private final Consumer<Effect> effects;
  private final RetryPolicy retries;
  private final TaskQueue queue;
  private final JobProtocol.Ready call;
  private final int total;
  private final Map<Integer, RetryBudget> budgets = new HashMap<>();
  private final Map<Integer, String> names = new HashMap<>();
  /** The tasks that another process was last found to be working on. */
  private final Set<Integer> occupied = new HashSet<>();
  /** The nodes to give back with the next request. */
  private final List<String> returned = new ArrayList<>();
  private int wantedNodes;
  private int done;
  /** Whether a task has run out of memory, and waits for another attempt of the job on larger nodes. */
  private boolean largerNodeRequired;

  /**
   * Begins with the call of the first process of the job, and asks for further nodes.
   *
   * @param leased whether the job still has the lease of earlier tasks. A new one could be mixed up with late answers to that
   */
  TaskLeader(JobProtocol.Ready first, boolean leased, JobProcesses processes, RetryPolicy retries, Consumer<Effect> effects) {
    this.processes = processes;
    this.retries = retries;
    this.effects = effects;
    call = first;
    total = first.total();
    done = total - first.open().size();
    queue = new TaskQueue(first.open(), first.groupSize(), isStep() ? processes.firstNode() : "");
    queue.offer(processes.firstNode());
    queue.ready(processes.firstNode(), first.slots());
    wantedNodes = queue.wantedNodes();
    effects.accept(
        leased
            ? new Effect.Resize(wantedNodes, List.of())
            : new Effect.Reserve(Demand.Work.ofTasks(wantedNodes, processes.firstNode()).needing(processes.minHeapBytes())));
    reportProgress("running tasks");
  }

  /** Whether the tasks are only a step of the job, which cannot go on without its first process. */
  boolean isStep() {
    return call.kind().isStep();
  }

  /** Whether the end of a process ends the attempt. */
  boolean needs(int process) {
    return isStep() && processes.node(process).equals(processes.firstNode());
  }

  /** Whether a task that is complete stays so if the attempt fails. */
  boolean keepsResults() {
    return call.kind() != TaskKind.PARTS;
  }

  void onNodes(NodeProtocol.TaskAnswer answer) {
    switch (answer) {
      case NodeProtocol.Planned(int nodes) -> queue.plan(nodes);
      case NodeProtocol.Granted(Member member) -> {
        if (queue.offer(member.facts().name())) {
          ready(member.facts().name(), processes.employ(member));
        } else {
          returned.add(member.facts().name());
        }
      }
      case NodeProtocol.Reclaimed(String node, String reason) -> {
        if (queue.stop(node)) {
          report(new TrainingEvent.Warned("the job interrupts its work on one node: " + reason, Cause.PREEMPTED));
          processes.tell(node, new JobProtocol.Stop(reason));
        }
      }
    }
  }

  void onReady(JobProtocol.Ready ready) {
    processes.ready(ready);
    ready(processes.node(ready.attempt()), ready.slots());
  }

  /** A further process does not know the tasks of a step before it gets one, so the first process limits their number. */
  private void ready(String node, int slots) {
    queue.ready(node, isStep() ? Math.min(slots, call.slots()) : slots);
  }

  void onTaskStarted(JobProtocol.TaskStarted started) {
    names.put(started.task(), started.name());
    occupied.remove(started.task());
    report(new TrainingEvent.JobStarted(started.name(), processes.node(started.attempt())));
  }

  /** Returns the failure that ends the job, if the task has used up its retries. */
  Optional<Failure> onTaskEnded(JobProtocol.TaskEnded ended, Duration now) {
    String node = processes.node(ended.attempt());
    Failure failure = ended.failure();
    if (failure == null || failure.kind() == FailureKind.OUT_OF_MEMORY) {
      largerNodeRequired |= processes.requireLargerNode(ended.attempt(), ended.name(), failure);
      queue.finish(node, ended.task());
      done += ended.complete() ? 1 : 0;
      occupied.remove(ended.task());
      if (done + occupied.size() == total) {
        occupied.clear(); // they are reported again, because now the whole job waits for them
      }
      String outcome = ended.complete() ? "is done" : "could not be completed on one node, and is tried again at the end";
      if (!isStep()) {
        report(new TrainingEvent.Printed("%s %s (%d of %d tasks done)".formatted(ended.name(), outcome, done, total)));
      }
      reportProgress("running tasks");
    } else if (failure.kind() == FailureKind.OCCUPIED) {
      queue.postpone(node, ended.task(), now.plus(JobLeader.OCCUPIED_WAIT));
      if (occupied.add(ended.task())) {
        report(new TrainingEvent.Waiting(failure.message(), failure.kind().cause()));
      }
    } else {
      return retry(node, ended.task(), failure, now);
    }
    return Optional.empty();
  }

  /** A process has saved new work, so its tasks get their retries back. */
  void onProgress(int process) {
    queue.tasksOf(processes.node(process)).forEach(budgets::remove);
  }

  boolean isLargerNodeRequired() {
    return largerNodeRequired;
  }

  /** Whether a process has any task. */
  boolean isBusy(int process) {
    return !queue.tasksOf(processes.node(process)).isEmpty();
  }

  /**
   * A process has ended or is lost. Returns the failure that ends the job, if one of its tasks has used up its retries.
   *
   * @param failure null if it was stopped, which costs its tasks no retry
   */
  Optional<Failure> onProcessEnded(int process, @Nullable Failure failure, Duration now) {
    String node = processes.node(process);
    List<Failure> fatal = new ArrayList<>();
    if (failure != null) {
      queue.tasksOf(node).forEach(task -> retry(node, task, failure, now).ifPresent(fatal::add));
    } else if (queue.stop(node)) {
      report(
          new TrainingEvent.Warned("the process of the job on " + node + " was terminated; another one takes its tasks", Cause.PREEMPTED));
    }
    queue.remove(node);
    processes.remove(process);
    returned.add(node);
    return fatal.stream().findFirst();
  }

  private Optional<Failure> retry(String node, int task, Failure failure, Duration now) {
    String name = names.getOrDefault(task, "task " + (task + 1));
    RetryBudget budget = budgets.computeIfAbsent(task, _ -> new RetryBudget(retries, task, 0, 0));
    if (budget.next(now, 0) instanceof RetryBudget.Decision.Retry(Duration after)) {
      queue.postpone(node, task, now.plus(after));
      report(new TrainingEvent.Recovering(failure.withMessage(name + ": " + failure.message()), after));
      return Optional.empty();
    }
    return Optional.of(failure.withMessage("%s has failed %d times: %s".formatted(name, retries.maxFailures() + 1, failure.message())));
  }

  /** Hands out tasks, and asks for the nodes that they need. Returns whether all have ended, so that one process works. */
  boolean dispatch(Duration now) {
    boolean collecting = false;
    for (TaskQueue.Order order : queue.dispatch(now)) {
      switch (order) {
        case TaskQueue.Run(String node, int task, int concurrency) ->
            processes.tell(node, new JobProtocol.RunTask(task, concurrency, call.folder()));
        case TaskQueue.Dismiss(String node) when isStep() -> {
          processes.setIdle(node);
          returned.add(node);
        }
        case TaskQueue.Dismiss(String node) -> processes.tell(node, new JobProtocol.Stop("no task is left for this node"));
        case TaskQueue.Collect(String node) -> {
          collecting = true;
          if (!largerNodeRequired) {
            processes.tell(node, new JobProtocol.Done());
            reportProgress("collecting results");
          }
        }
      }
    }
    if (queue.wantedNodes() != wantedNodes || !returned.isEmpty()) {
      wantedNodes = queue.wantedNodes();
      effects.accept(new Effect.Resize(wantedNodes, List.copyOf(returned)));
      returned.clear();
    }
    queue.nextRetry().ifPresent(time -> effects.accept(new Effect.Wait(Timer.RETRY, time.minus(now))));
    return collecting;
  }

  /** The first process reports the progress of a step itself. */
  private void reportProgress(String stage) {
    if (!isStep()) {
      report(new TrainingEvent.JobAdvanced(new JobProgress(stage, done, total)));
    }
  }

  private void report(TrainingEvent event) {
    effects.accept(new Effect.Report(event));
  }
}
