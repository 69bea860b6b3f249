package io.entrain.files;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Operations on directories of small files. */
public final class Directories {
  private Directories() {}

  /** The directory that contains a file. */
  public static Path of(Path file) {
    return Objects.requireNonNull(file.toAbsolutePath().getParent(), "the root directory is not a file");
  }

  /**
   * Creates a directory if it does not exist, and forces its name to disk. The parent must exist.
   *
   * @throws DataFileException if it cannot be created
   */
  public static void create(Path directory) {
    if (Files.isDirectory(directory)) {
      return;
    }
    try {
      Files.createDirectories(directory);
      AtomicFile.forceDirectory(of(directory));
    } catch (IOException e) {
      throw IoFailures.writing(directory, "cannot be created", e);
    }
  }

  /** Deletes a file, or a directory with its content, if it exists. Links are not followed. */
  public static void deleteRecursively(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      try (DirectoryStream<Path> content = Files.newDirectoryStream(path)) {
        for (Path each : content) {
          deleteRecursively(each);
        }
      } catch (NoSuchFileException _) {
        return; // another process has deleted it meanwhile
      }
    }
    RetryingFiles.deleteIfExists(path);
  }

  /**
   * As {@link #deleteRecursively}.
   *
   * @throws DataFileException if it cannot be deleted
   */
  public static void remove(Path path) {
    try {
      deleteRecursively(path);
    } catch (IOException e) {
      throw IoFailures.writing(path, "cannot be deleted", e);
    }
  }

  /**
   * Names of the files in a directory, sorted; empty if the directory does not exist.
   *
   * @throws DataFileException if it cannot be read
   */
  public static List<String> names(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    } catch (NoSuchFileException _) {
      return List.of();
    } catch (IOException e) {
      throw new DataFileException(directory, "cannot be listed", IoFailures.reason(e), e);
    }
  }
}
