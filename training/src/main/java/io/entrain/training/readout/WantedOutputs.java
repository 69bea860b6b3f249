package io.entrain.training.readout;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outputs that simulated trials should have. The trials of a task take its entries in turn, just as they take its stored signals.
 *
 * @param ofTasks for each task and each of its stored trials, {@code [time][channel]}, with NaN where nothing is asked; not copied
 */
public record WantedOutputs(List<List<float[][]>> ofTasks) {
  /** They are not known. */
  public static final WantedOutputs NONE = new WantedOutputs(List.of());

  public boolean areKnown() {
    return !ofTasks.isEmpty();
  }

  /** Those of a trial, by its number among the trials of its task; null if they are not known. */
  public float @Nullable [][] of(int task, int trial) {
    List<float[][]> stored = task < ofTasks.size() ? ofTasks.get(task) : List.of();
    return stored.isEmpty() ? null : stored.get(trial % stored.size());
  }
}
