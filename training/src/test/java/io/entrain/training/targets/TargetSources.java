package io.entrain.training.targets;

import io.entrain.recordings.TargetSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Sources of targets for tests. */
public final class TargetSources {
  private TargetSources() {}

  /** Files that contain one table each, or one with all tasks, with a column for every neuron and exactly the rows needed. */
  public static TargetSource of(TargetSource.Activity activity, Path... files) {
    return new TargetSource(activity, List.of(files), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }
}
