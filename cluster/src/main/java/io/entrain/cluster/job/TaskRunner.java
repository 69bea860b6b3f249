package io.entrain.cluster.job;

import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RunRequest;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.RunLock;
import io.entrain.job.JobTasks;
import io.entrain.parallel.Parallel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs the tasks that the supervisor gives to this process, each on a separate thread. */
final class TaskRunner {
  /** In the folder of the jobs of a data directory. It has a lock for each task, for which others wait if its process hangs. */
  private static final String LOCKS = "tasks";

  private final JobOrder order;
  private final JobTasks tasks;
  private final List<String> names;
  private final SupervisorClient supervisor;
  private final List<Thread> threads = new ArrayList<>();
  /** The first failure that another attempt would not mend. */
  private final AtomicReference<@Nullable RuntimeException> fatal = new AtomicReference<>();

  TaskRunner(JobOrder order, JobTasks tasks, SupervisorClient supervisor) {
    this.order = order;
    this.tasks = tasks;
    this.supervisor = supervisor;
    names = tasks.names();
  }

  /** The call that asks for tasks. */
  JobProtocol.Ready ready() {
    List<Integer> open = IntStream.range(0, order.joining() ? 0 : names.size()).filter(task -> !tasks.isComplete(task)).boxed().toList();
    return new JobProtocol.Ready(order.attempt(), names.size(), open, tasks.groupSize(), tasks.slots());
  }

  void start(JobProtocol.RunTask task) {
    threads.removeIf(thread -> !thread.isAlive());
    threads.add(Thread.ofPlatform().daemon().name("entrain-task-" + task.task()).start(() -> run(task.task(), task.concurrency())));
  }

  /** Waits until all tasks have ended or saved their state, and throws the failure that has stopped them, if any. */
  void awaitEnd() {
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    RuntimeException failure = fatal.get();
    if (failure != null) {
      throw failure;
    }
  }

  /** A task that was stopped is not reported, so the supervisor hands it out again when this process has ended. */
  private void run(int task, int concurrency) {
    try {
      boolean stored = tasks.isComplete(task);
      if (!stored && tasks.estimatedBytes(task) > Runtime.getRuntime().maxMemory()) {
        reportOutOfMemory(task);
        return;
      }
      boolean complete = stored || runLocked(task, concurrency);
      if (complete || !supervisor.stopRequested()) {
        supervisor.report(new JobProtocol.TaskEnded(order.attempt(), task, names.get(task), complete, null));
      }
    } catch (OutOfMemoryError _) {
      reportOutOfMemory(task);
    } catch (RuntimeException e) {
      Failure failure = Failure.of(e);
      if (failure.kind() == FailureKind.OUT_OF_MEMORY) {
        reportOutOfMemory(task);
      } else if (failure.kind().retried()) {
        supervisor.report(new JobProtocol.TaskEnded(order.attempt(), task, names.get(task), false, failure));
      } else {
        fatal.compareAndSet(null, e);
        supervisor.receive(new JobProtocol.Stop("a task has failed"));
      }
    }
  }

  /** The supervisor looks for a node with a larger heap, and this process goes on with its other tasks. */
  private void reportOutOfMemory(int task) {
    Failure failure = new Failure(FailureKind.OUT_OF_MEMORY, supervisor.outOfMemory(tasks.estimatedBytes(task)), null);
    supervisor.report(new JobProtocol.TaskEnded(order.attempt(), task, names.get(task), false, failure));
  }

  private boolean runLocked(int task, int concurrency) {
    Path folder = order.directory().resolve(RunRequest.JOB_FOLDER).resolve(LOCKS).resolve(names.get(task));
    Directories.create(folder);
    int available = Objects.requireNonNullElse(order.hardware().threads(), Runtime.getRuntime().availableProcessors());
    try (RunLock _ = RunLock.forCommand(folder, _ -> {})) { // the node has warned if there are no locks
      requireUnlocked(tasks.folder().resolve(names.get(task)));
      supervisor.report(new JobProtocol.TaskStarted(order.attempt(), task, names.get(task)));
      return Parallel.withThreads(Math.max(1, available / concurrency), () -> {
        tasks.run(task, concurrency);
        return tasks.isComplete(task);
      });
    } catch (CancellationException _) {
      return false;
    }
  }

  /** Without this check, a task that waits for the lock of its network would be reported as started at each attempt. */
  private static void requireUnlocked(Path network) {
    try {
      RunLock.withoutWriting(network, () -> {});
    } catch (DataFileException _) {
      // the task creates the directory, or says what is wrong with it
    }
  }
}
