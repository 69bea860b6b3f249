package io.entrain.training.readout;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The outputs that simulated trials should have. The trials of a task take its entries in turn, just as they take its stored signals.
 *
 * @param ofTasks for each task and each of its stored trials, {@code [time][channel]}, with NaN where nothing is asked; not copied
 */
public record WantedOutputs(List<List<float[][]>> ofTasks) {
  /** They are not known. */
  public static final WantedOutputs NONE = new WantedOutputs(List.of());

  /** From the task of each trial, and its wanted outputs. */
  static WantedOutputs of(int[] tasks, float[][][] trials) {
    return new WantedOutputs(
        IntStream.rangeClosed(0, Arrays.stream(tasks).max().orElse(-1))
            .mapToObj(task -> IntStream.range(0, trials.length).filter(row -> tasks[row] == task).mapToObj(row -> trials[row]).toList())
            .toList());
  }

  public boolean areKnown() {
    return !ofTasks.isEmpty();
  }

  /** Those of a trial, by its number among the trials of its task; null if they are not known. */
  public float @Nullable [][] of(int task, int trial) {
    List<float[][]> stored = task < ofTasks.size() ? ofTasks.get(task) : List.of();
    return stored.isEmpty() ? null : stored.get(trial % stored.size());
  }
}
