package io.entrain.job;

import io.entrain.engine.parallel.ProgressListener;
import java.util.List;
import java.util.function.Consumer;

/**
 * Stands in for a cluster with two processes. The second one runs every other task of each step, and knows only what their folder says.
 *
 * @param log receives the name of each task before it begins
 */
public record SecondProcess(Consumer<String> log, SubtaskWorker worker) implements OtherNodes {
  public SecondProcess(Consumer<String> log) {
    this(log, ProgressListener.NONE);
  }

  /** {@code progress}: receives that of the second process. */
  public SecondProcess(Consumer<String> log, ProgressListener progress) {
    this(log, new SubtaskWorker(JobContext.local(2, JobListener.NONE), progress));
  }

  /** The context of the first process. */
  public JobContext context() {
    return new JobContext(2, null, JobContext.Trainer.LOCAL, JobListener.NONE, 1, null, this);
  }

  @Override
  public boolean isWorthDividing(double seconds) {
    return true;
  }

  @Override
  public synchronized void distribute(JobTasks tasks) {
    List<Integer> open = tasks.order().stream().filter(task -> !tasks.isComplete(task)).toList();
    for (int i = 0; i < open.size(); i++) {
      log.accept(tasks.names().get(open.get(i)));
      (i % 2 == 0 ? worker.tasksIn(tasks.folder()) : tasks).run(open.get(i), 1);
    }
  }
}
