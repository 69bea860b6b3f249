package io.entrain.cluster.job;

import io.entrain.training.LoopSummary;
import io.entrain.training.TrainingListener;
import java.util.function.IntConsumer;

/** Passes all events of a training to a listener, and the loops of its checkpoints to {@code saved}, too. */
record CheckpointListener(TrainingListener listener, IntConsumer saved) implements TrainingListener {
  @Override
  public void checkpointSaved(int loop) {
    listener.checkpointSaved(loop);
    saved.accept(loop);
  }

  @Override
  public void loopCompleted(LoopSummary summary) {
    listener.loopCompleted(summary);
  }

  @Override
  public void trialCompleted(int trial, int task, double seconds) {
    listener.trialCompleted(trial, task, seconds);
  }

  @Override
  public void stoppedEarly(String why) {
    listener.stoppedEarly(why);
  }

  @Override
  public void warn(String message) {
    listener.warn(message);
  }

  @Override
  public boolean stopRequested() {
    return listener.stopRequested();
  }
}
