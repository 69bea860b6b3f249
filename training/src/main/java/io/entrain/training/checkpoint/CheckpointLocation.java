package io.entrain.training.checkpoint;

import io.entrain.files.Directories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A checkpoint as users name it: a data directory for its newest checkpoint, {@code DIR@100} for that of loop 100, {@code DIR@best} for the
 * best one, or the path of a manifest.
 */
public sealed interface CheckpointLocation {
  Path directory();

  /** A checkpoint that is named by its loop, or as the newest or best one. */
  record InDirectory(Path directory, RestorePoint point) implements CheckpointLocation {}

  /** A checkpoint that is named by the file name of its manifest. */
  record OfManifest(Path directory, String manifest) implements CheckpointLocation {}

  /** Parses a name; empty if it does not have one of these forms. Does not check whether the checkpoint exists. */
  static Optional<CheckpointLocation> parse(String name) {
    Path path = Path.of(name);
    if (Files.isDirectory(path)) {
      return Optional.of(new InDirectory(path, new RestorePoint.Latest()));
    }
    Path file = path.getFileName();
    if (file != null && CheckpointNames.manifestOf(file.toString()).isPresent()) {
      return Optional.of(new OfManifest(Directories.of(path), file.toString()));
    }
    int at = name.lastIndexOf('@');
    return at <= 0 || Files.exists(path)
        ? Optional.empty()
        : point(name.substring(at + 1)).map(point -> new InDirectory(Path.of(name.substring(0, at)), point));
  }

  private static Optional<RestorePoint> point(String text) {
    if (text.equals("best")) {
      return Optional.of(new RestorePoint.Best());
    }
    return text.matches("[0-9]{1,9}") ? Optional.of(new RestorePoint.Loop(Integer.parseInt(text))) : Optional.empty();
  }
}
