package io.entrain.cluster.supervisor;

import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.plugin.PluginLoader;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What a supervisor needs to train a run.
 *
 * @param run id of the run
 * @param directory data directory, absolute
 * @param checkpoints checkpoints in the directory
 * @param retries when to try again after failures
 * @param opener opens the record of the run
 * @param plugins loads a plugin that chooses the tasks
 * @param earlierDigests reads the digests of the loops that earlier supervisors of the run have completed. Does blocking I/O
 */
public record RunSetup(
    String run,
    Path directory,
    LoadedConfig loaded,
    CheckpointStore checkpoints,
    RetryPolicy retries,
    RunOpener opener,
    PluginLoader plugins,
    Supplier<Map<Integer, Long>> earlierDigests,
    Footprint footprint) {
  /** Estimates the footprint of the network. Does blocking I/O. */
  public RunSetup(
      String run, Path directory, LoadedConfig loaded, CheckpointStore checkpoints, RetryPolicy retries, RunOpener opener,
      PluginLoader plugins, Supplier<Map<Integer, Long>> earlierDigests) {
    this(run, directory, loaded, checkpoints, retries, opener, plugins, earlierDigests, Footprint.of(loaded, directory));
  }

  /** Opens the record of a run. */
  @FunctionalInterface
  public interface RunOpener {
    /** Opens the record. Does not access the disk. {@code warnings} receives problems that do not stop the run, one line each. */
    SupervisedRun open(Consumer<String> warnings);
  }
}
