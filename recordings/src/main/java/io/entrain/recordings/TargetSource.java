package io.entrain.recordings;

import io.entrain.config.DatasetReference;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The files with the recorded activity to be learned, and how to read them.
 *
 * @param files one file per task, in order; or one file whose first axis is the task
 * @param dataset name of the dataset in all files; empty: the only dataset with 2 or 3 dimensions
 * @param timeAxis time axis; empty: determined from the sizes
 * @param rows the rows to use; empty: the files must have exactly the number of rows needed
 * @param neuronMap dataset with the target column of each neuron, counted from 0; -1: not trained. Empty: neuron i has column i, and there
 *     must be as many columns as neurons
 * @param tasks the tasks of the files to learn, in order, counted from 0; empty: all
 */
public record TargetSource(
    Activity activity,
    List<Path> files,
    Optional<String> dataset,
    Optional<TimeAxis> timeAxis,
    Optional<Rows> rows,
    Optional<DatasetReference> neuronMap,
    List<Integer> tasks) {
  public TargetSource {
    files = List.copyOf(files);
    tasks = List.copyOf(tasks);
  }

  /** All tasks of the files. */
  public TargetSource(
      Activity activity, List<Path> files, Optional<String> dataset, Optional<TimeAxis> timeAxis, Optional<Rows> rows,
      Optional<DatasetReference> neuronMap) {
    this(activity, files, dataset, timeAxis, rows, neuronMap, List.of());
  }

  /** The same source, with another dataset of its files. */
  public TargetSource from(String name) {
    return new TargetSource(activity, files, Optional.of(name), timeAxis, rows, neuronMap, tasks);
  }

  public TargetSource along(TimeAxis axis) {
    return new TargetSource(activity, files, dataset, Optional.of(axis), rows, neuronMap, tasks);
  }

  /** What was recorded. */
  public sealed interface Activity {
    /** Synaptic currents, which are used unchanged. */
    record Currents() implements Activity {}

    /**
     * Firing rates (Hz), which are converted to currents by the transfer functions of the cells.
     *
     * @param sigma standard deviation of the input
     * @param subtractExternalInput whether the constant external input X_bal is subtracted from the currents
     */
    record Rates(Sigma sigma, boolean subtractExternalInput) implements Activity {}
  }

  /** Where the strength of the noise in the transfer functions comes from. */
  public sealed interface Sigma {
    /** From the initial pass if K > 0, otherwise from the noise {@code sig}. */
    record Measured() implements Sigma {}

    /** The same value for all neurons. */
    record Given(double value) implements Sigma {}

    /** A dataset with one value per target column. */
    record PerColumn(DatasetReference dataset) implements Sigma {}
  }

  /** The time axis of a task's table, in C order. */
  public enum TimeAxis {
    FIRST,
    LAST
  }

  /** Rows of the files, counted from 0; both ends are included. */
  public record Rows(int first, int last) {
    int count() {
      return last - first + 1;
    }
  }
}
