package io.entrain.cluster.run;

import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.training.experiment.ExperimentIdentity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to train an experiment, or to run a job.
 *
 * @param key key under which the run is submitted
 * @param directory data directory, relative to the root, with {@code /} between names
 * @param experiment experiment in the directory when the run was submitted; null: not known
 * @param options training options
 * @param nodes fixed number of nodes; 0: the run takes the free nodes
 * @param owner who submits the run; empty: the holder of the cluster's token, or not known
 */
public record RunRequest(
    SubmitKey key, String directory, @Nullable ExperimentIdentity experiment, RunOptions options, int nodes, String owner) {
  /** The folder of a data directory in which its jobs keep their records. */
  public static final String JOB_FOLDER = ".job";
  /**
   * @throws ConfigException if the directory is absolute, outside the root, or used by Entrain itself, or if nodes is negative
   */
  public RunRequest {
    if (!directory.equals(".") && !isBelow(directory)) {
      throw new ConfigException("directory = " + SafeText.quoted(directory) + ": must be a path below the root, such as runs/first");
    }
    ConfigException.requireAtLeast(0, "nodes", nodes);
  }

  public RunRequest withExperiment(ExperimentIdentity held) {
    return new RunRequest(key, directory, held, options, nodes, owner);
  }

  /** Where the run keeps its record, lock and identity. A job needs a folder for them, because it initialises and locks its directory. */
  public Path recordDirectory(Path dataDirectory) {
    return options.job() == null ? dataDirectory : dataDirectory.resolve(JOB_FOLDER);
  }

  private static boolean isBelow(String path) {
    List<String> names = List.of(path.split("/", -1));
    return names.stream().noneMatch(name -> name.isEmpty() || name.equals(".") || name.equals(".."))
        && !names.getFirst().equals(".entrain")
        && path.chars().noneMatch(c -> c == '\\' || Character.isISOControl(c));
  }

  /** Describes the differences from another request. The number of nodes and the owner change no result, and do not count. */
  public List<String> differences(RunRequest other) {
    List<String> differences = new ArrayList<>();
    RunOptions.compare(differences, "directory", directory, other.directory);
    if (experiment != null && other.experiment != null) {
      RunOptions.compare(differences, "experiment in " + directory, experiment, other.experiment);
    }
    differences.addAll(options.differences(other.options));
    return differences;
  }
}
