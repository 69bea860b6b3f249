package io.entrain.cluster.transfer;

import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.files.Directories;
import io.entrain.training.LearningCurveFile;
import io.entrain.training.checkpoint.CheckpointStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;

/** Tells whether the training in one copy of a data directory continues that in another. Does blocking I/O. */
public final class CheckpointHistory {
  private CheckpointHistory() {}

  /** The weights after a loop. {@code digest}: 16 hexadecimal digits. */
  public record Weights(int loop, String digest) {}

  /** The weights of the newest checkpoint; empty if there is none, or if the directory has no valid parameters. */
  public static Optional<Weights> newest(Path directory) {
    if (!Files.exists(directory.resolve(ConfigLoader.FILE_NAME))
        || Directories.names(directory).stream().noneMatch(DirectoryMerge::isCheckpoint)) {
      return Optional.empty();
    }
    try {
      return new CheckpointStore(directory, ConfigLoader.inspect(directory).experiment().digest()).list().stream().findFirst()
          .map(checkpoint -> new Weights(checkpoint.loop(), HexFormat.of().toHexDigits(checkpoint.weightsDigest())));
    } catch (ConfigException _) {
      return Optional.empty();
    }
  }

  /** The digest of the weights after a loop that leads up to the newest checkpoint, according to the learning curve; empty if unknown. */
  public static String digestAfter(Path directory, int loop) {
    Optional<Weights> newest = newest(directory).filter(weights -> weights.loop >= loop);
    if (newest.isEmpty() || newest.get().loop == loop) {
      return newest.map(Weights::digest).orElse("");
    }
    return LearningCurveFile.find(directory, loop).map(summary -> HexFormat.of().toHexDigits(summary.digest())).orElse("");
  }

  /** Whether the training in a directory has passed through these weights, or has ended with them. */
  public static boolean includes(Path directory, Weights weights) {
    return digestAfter(directory, weights.loop).equals(weights.digest);
  }
}
