package io.entrain.job.migration;

import io.entrain.config.loading.ConfigLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a directory of TrainSpikingNet.jl contains.
 *
 * @param version the version that wrote it
 * @param initialised whether it has a network, or only parameters
 * @param checkpoints as in the names of their files, ascending
 */
public record OriginalDirectory(OriginalVersion version, boolean initialised, List<String> checkpoints) {
  private static final Set<String> OWN_FILES = Set.of(ParameterScript.FILE, SavedParameters.FILE, "test.jld2");

  /** Whether a path is a directory of TrainSpikingNet.jl, or a file that only it uses. Reads no file. */
  public static boolean isAt(Path path) {
    Path directory = of(path);
    return !Files.exists(directory.resolve(ConfigLoader.FILE_NAME))
        && (Files.exists(directory.resolve(ParameterScript.FILE)) || Files.exists(directory.resolve(SavedParameters.FILE))
            || isInitialised(directory));
  }

  /** The directory that is meant by a path: its parent if it is a file such as {@code param.jl}. */
  public static Path of(Path path) {
    boolean own = Files.isRegularFile(path) && OWN_FILES.contains(String.valueOf(path.getFileName()));
    return own ? Objects.requireNonNullElse(path.getParent(), Path.of(".")) : path;
  }

  /** Describes the directory at a path, see {@link #isAt}. */
  public static OriginalDirectory read(Path path) {
    Path directory = of(path);
    Path script = directory.resolve(ParameterScript.FILE);
    OriginalVersion version = OriginalParameters.read(directory)
        .map(OriginalParameters::version)
        .orElseGet(() -> Files.exists(script) ? ParameterScript.version(script) : OriginalVersion.RELEASE);
    return new OriginalDirectory(
        version, isInitialised(directory), OriginalCheckpoint.list(directory).stream().map(OriginalCheckpoint::name).toList());
  }

  /** Whether there is any of the tables, so that a missing one is an error. */
  static boolean isInitialised(Path directory) {
    return Stream.of("wpIndexIn", "wpWeightIn", "w0Index", "X_stim").anyMatch(table -> Files.exists(directory.resolve(table + ".jld2")));
  }
}
