package io.entrain.job;

import io.entrain.engine.parallel.Lazy;
import io.entrain.engine.parallel.ProgressListener;
import io.entrain.engine.simulation.Backend;
import io.entrain.job.task.TaskFolder;
import io.entrain.job.task.TaskKind;
import io.entrain.job.task.Worker;
import io.entrain.training.experiment.ExperimentDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs subtasks with the hardware of a job, and keeps what they share. Thread-safe. */
public final class SubtaskWorker {
  /** A session takes about this much memory, and at most so many are in memory at a time. */
  private static final long SESSION_BYTES = 1L << 30;
  private static final int MAX_SESSIONS = 4;

  private final JobContext context;
  private final ProgressListener progress;
  private final Map<Class<?>, Shared> shared = new ConcurrentHashMap<>();

  private record Shared(Object key, Lazy<?> value) {}

  /** {@code progress}: receives that of the tasks, and cancels them by an exception. */
  public SubtaskWorker(JobContext context, ProgressListener progress) {
    this.context = context;
    this.progress = progress;
  }

  /** The number of sessions that the threads and the heap allow at the same time. A fixed number of GPUs takes one after the other. */
  public int slots() {
    long affordable = Math.min(Runtime.getRuntime().maxMemory() / SESSION_BYTES, context.parallelism()) / context.jobs();
    return context.insistsOnGpus() ? 1 : Math.clamp(affordable, 1, MAX_SESSIONS);
  }

  /** The tasks that another process of the job has described in a folder. */
  public JobTasks tasksIn(Path folder) {
    return shared(JobTasks.class, folder, () -> new OfOtherProcess<>(TaskFolder.open(folder)));
  }

  private <T> T shared(Class<T> type, Object key, Supplier<T> open) {
    Shared entry = shared.compute(type, (_, kept) -> kept != null && kept.key.equals(key) ? kept : new Shared(key, new Lazy<>(open)));
    return type.cast(entry.value.get());
  }

  /** The worker for one of this number of tasks that run side by side. */
  Worker oneOf(int concurrency) {
    JobContext own = context.sharedBy(concurrency);
    return new Worker() {
      @Override
      public int threads() {
        return own.parallelism();
      }

      @Override
      public ProgressListener progress() {
        return progress;
      }

      @Override
      public <T> T shared(Class<T> type, Object key, Supplier<T> open) {
        return SubtaskWorker.this.shared(type, key, open);
      }

      @Override
      public <T> T onHardware(ExperimentDirectory directory, int trials, Function<Backend, T> work) {
        return HardwareChoice.run(HardwareChoice.backend(own, directory, trials), work, own);
      }
    };
  }

  /** A task that fails here is left to the process that has asked for it. If it fails there, too, the job ends as without a cluster. */
  private final class OfOtherProcess<R> implements JobTasks {
    private final TaskFolder<R> folder;

    OfOtherProcess(TaskFolder<R> folder) {
      this.folder = folder;
    }

    @Override
    public TaskKind kind() {
      return folder.tasks().kind();
    }

    @Override
    public Path folder() {
      return folder.path();
    }

    @Override
    public List<String> names() {
      return folder.tasks().names();
    }

    @Override
    public int slots() {
      return SubtaskWorker.this.slots();
    }

    @Override
    public boolean isComplete(int task) {
      return folder.isComplete(task);
    }

    @Override
    public void run(int task, int concurrency) {
      try {
        folder.store(task, folder.tasks().run(task, oneOf(concurrency)));
      } catch (CancellationException e) {
        throw e;
      } catch (RuntimeException | OutOfMemoryError e) {
        shared.clear();
        progress.warn(names().get(task) + " is left to the first node of the job: " + e);
        folder.markAsFailed(task);
      }
    }
  }
}
