package io.entrain;

import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.Warning;
import io.entrain.training.LoopSummary;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Passes what happens during a job on to a {@link Progress}, and cancels a job that trains if the calling thread is interrupted. */
final class ProgressAdapter implements JobListener {
  private final Progress progress;
  private volatile boolean interrupted;

  ProgressAdapter(Progress progress) {
    this.progress = progress;
  }

  /** {@code threads}: 0 for the default. */
  JobContext context(int threads) {
    return JobContext.local(threads == 0 ? null : threads, this);
  }

  /**
   * Trains in a separate thread, because an interrupt closes the files that a thread writes. This thread is in no group that the caller
   * could interrupt as a whole, as JShell does on Ctrl-C. If the calling thread is interrupted, training ends after the current loop.
   */
  <T> T train(Callable<T> training) {
    FutureTask<T> task = new FutureTask<>(training);
    ThreadGroup group = Thread.currentThread().getThreadGroup();
    while (group.getParent() != null) {
      group = group.getParent();
    }
    Thread.ofPlatform().group(group).name("entrain-training").daemon().start(task);
    try {
      while (true) {
        try {
          return task.get();
        } catch (InterruptedException _) {
          interrupted = true;
        }
      }
    } catch (ExecutionException e) {
      switch (Objects.requireNonNull(e.getCause())) {
        case RuntimeException exception -> throw exception;
        case Error error -> throw error;
        case Throwable other -> throw new IllegalStateException(other);
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void loopCompleted(LoopSummary summary) {
    progress.loopCompleted(LearningCurve.Loop.of(summary));
  }

  @Override
  public void advanced(String phase, long done, long total) {
    progress.advanced(phase, done, total);
  }

  @Override
  public void warn(Warning warning) {
    progress.notice(warning.message());
  }

  @Override
  public void stoppedEarly(String why) {
    progress.notice(why);
  }

  @Override
  public boolean stopRequested() {
    return progress.stopRequested();
  }

  @Override
  public boolean cancelRequested() {
    return interrupted || progress.cancelRequested();
  }
}
