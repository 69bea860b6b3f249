package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.RetryingFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;

/** A private temporary folder that gets its final name when it is complete. Closing it before that deletes it. */
final class StagedFolder implements AutoCloseable {
  private final Path path;

  private StagedFolder(Path path) {
    this.path = path;
  }

  /**
   * Creates a temporary folder in {@code parent}.
   *
   * @throws ConfigException if {@code parent} cannot be written
   */
  static StagedFolder in(Path parent) {
    return new StagedFolder(PrivateFile.createTemporaryFolder(parent, ".making-"));
  }

  Path path() {
    return path;
  }

  /**
   * Renames the folder to {@code target}.
   *
   * @return false if the name already exists; nothing is changed then
   * @throws ConfigException if it cannot be renamed
   */
  boolean publish(Path target) {
    try {
      if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
        return false;
      }
      RetryingFiles.move(path, target);
      AtomicFile.forceDirectory(Directories.of(target));
      return true;
    } catch (IOException e) {
      if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
        return false;
      }
      throw new ConfigException(target + ": cannot be written: " + IoFailures.reason(e), e);
    }
  }

  /**
   * Replaces an existing folder, which is deleted. After a failure the old folder is restored. After a crash the folder may be missing, but
   * is never incomplete.
   *
   * @throws ConfigException if a folder cannot be renamed
   */
  void replace(Path target) {
    try (StagedFolder trash = in(Objects.requireNonNull(target.toAbsolutePath().getParent()))) {
      Path old = trash.path().resolve("replaced");
      RetryingFiles.move(target, old);
      try {
        if (!publish(target)) {
          throw new ConfigException(target + ": was created by another process at the same time: try again");
        }
      } finally {
        if (!Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
          RetryingFiles.move(old, target);
        }
      }
    } catch (IOException e) {
      throw new ConfigException(target + ": cannot be replaced: " + IoFailures.reason(e), e);
    }
  }

  @Override
  public void close() {
    try {
      Directories.deleteRecursively(path);
    } catch (IOException e) {
      throw new UncheckedIOException(path + ": cannot be deleted, and may contain keys", e);
    }
  }
}
