package io.entrain.cluster.job;

import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.JobProtocol;
import io.entrain.cluster.run.FailureKind;
import io.entrain.cluster.run.RunRequest;
import io.entrain.engine.parallel.Parallel;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.RunLock;
import io.entrain.job.JobTasks;
import io.entrain.job.task.TaskKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Runs the tasks that the supervisor gives to this process, each on a separate thread. */
final class TaskRunner {
  /** In the folder of the jobs of a data directory. It has a lock for each network, for which others wait if its process hangs. */
  private static final String LOCKS = "tasks";

  private final JobOrder order;
  private final SupervisorClient supervisor;
  private final List<Thread> threads = new ArrayList<>();
  /** The first failure that another attempt would not mend. */
  private final AtomicReference<@Nullable RuntimeException> fatal = new AtomicReference<>();

  TaskRunner(JobOrder order, SupervisorClient supervisor) {
    this.order = order;
    this.supervisor = supervisor;
  }

  void start(JobTasks tasks, JobProtocol.RunTask task) {
    threads.removeIf(thread -> !thread.isAlive());
    threads.add(Thread.ofPlatform().daemon().name("entrain-task-" + task.task()).start(() -> run(tasks, task.task(), task.concurrency())));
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
  private void run(JobTasks tasks, int task, int concurrency) {
    String name = tasks.names().get(task);
    try {
      boolean stored = tasks.isComplete(task);
      if (!stored && tasks.estimatedBytes(task) > Runtime.getRuntime().maxMemory()) {
        reportOutOfMemory(tasks, task);
        return;
      }
      boolean complete = stored || complete(tasks, task, concurrency);
      if (complete || !supervisor.stopRequested()) {
        supervisor.report(new JobProtocol.TaskEnded(order.attempt(), task, name, complete, null));
      }
    } catch (OutOfMemoryError _) {
      reportOutOfMemory(tasks, task);
    } catch (RuntimeException e) {
      Failure failure = Failure.of(e);
      if (failure.kind() == FailureKind.OUT_OF_MEMORY) {
        reportOutOfMemory(tasks, task);
      } else if (failure.kind().retried()) {
        supervisor.report(new JobProtocol.TaskEnded(order.attempt(), task, name, false, failure));
      } else {
        fatal.compareAndSet(null, e);
        supervisor.receive(new JobProtocol.Stop("a task has failed"));
      }
    }
  }

  /** The task is left to the process that collects the results, and this one goes on with its other tasks. */
  private void reportOutOfMemory(JobTasks tasks, int task) {
    Failure failure = new Failure(FailureKind.OUT_OF_MEMORY, supervisor.outOfMemory(tasks.estimatedBytes(task)), null);
    supervisor.report(new JobProtocol.TaskEnded(order.attempt(), task, tasks.names().get(task), false, failure));
  }

  /** Runs a task, and returns whether it is complete. */
  private boolean complete(JobTasks tasks, int task, int concurrency) {
    String name = tasks.names().get(task);
    int available = Objects.requireNonNullElse(order.hardware().threads(), Runtime.getRuntime().availableProcessors());
    try (RunLock _ = tasks.kind().isStep() ? null : lock(name)) {
      if (!tasks.kind().isStep()) {
        requireUnlocked(tasks.folder().resolve(name));
      }
      if (tasks.kind() != TaskKind.PARTS) { // there would be hundreds of such lines in the log
        supervisor.report(new JobProtocol.TaskStarted(order.attempt(), task, name));
      }
      return Parallel.withThreads(Math.max(1, available / concurrency), () -> {
        tasks.run(task, concurrency);
        return tasks.isComplete(task);
      });
    } catch (CancellationException _) {
      return false;
    }
  }

  /** Other tasks than networks need no lock, because each writes a single file at once. */
  private RunLock lock(String network) {
    Path folder = order.directory().resolve(RunRequest.JOB_FOLDER).resolve(LOCKS).resolve(network);
    Directories.create(folder);
    return RunLock.forCommand(folder, _ -> {}); // the node has warned if there are no locks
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
