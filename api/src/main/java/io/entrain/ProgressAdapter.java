package io.entrain;

import io.entrain.experiment.ProgressListener;
import io.entrain.training.LoopSummary;
import io.entrain.training.TrainingListener;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Passes what happens during an operation on to a {@link Progress}, and ends training if the calling thread is interrupted. */
final class ProgressAdapter implements TrainingListener, ProgressListener {
  private final Progress progress;
  private final int loops;
  private int done;
  private volatile boolean interrupted;

  /** {@code loops}: number of loops to train; 0 for other operations. */
  ProgressAdapter(Progress progress, int loops) {
    this.progress = progress;
    this.loops = loops;
  }

  /**
   * Trains in a separate thread, because an interrupt closes the files that a thread writes. This thread is in no group that the caller
   * could interrupt as a whole, as JShell does on Ctrl-C. If the calling thread is interrupted, training ends after the current loop.
   */
  List<LoopSummary> train(Callable<List<LoopSummary>> training) {
    FutureTask<List<LoopSummary>> task = new FutureTask<>(training);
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
    done++;
    progress.loopCompleted(LearningCurve.Loop.of(summary));
    progress.advanced("training", done, loops);
  }

  @Override
  public void advanced(String phase, long done, long total) {
    progress.advanced(phase, done, total);
  }

  @Override
  public void warn(String message) {
    progress.notice(message);
  }

  @Override
  public void stoppedEarly(String why) {
    progress.notice(why);
  }

  @Override
  public boolean stopRequested() {
    return interrupted || progress.stopRequested();
  }
}
