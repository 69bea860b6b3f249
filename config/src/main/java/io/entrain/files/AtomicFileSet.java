package io.entrain.files;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces several files of a directory together. The new files are written to a hidden subdirectory {@code .name-xxxxxxxx.new}. When all
 * are written, it is renamed to {@code .name.complete}: from then on the new files are valid. They are then moved to the directory one by
 * one. If a crash interrupts this, the next process that uses the directory calls {@link #finish}, which moves the rest. Until then, old
 * and new files both take up disk space. Only one process at a time may replace files; any number may call {@link #finish}.
 */
public final class AtomicFileSet implements AutoCloseable {
  /** An empty file {@code X.absent} means that the new set has no file X; the old X is deleted. */
  private static final String ABSENT = ".absent";

  private final Path directory;
  private final String name;
  private final Set<String> files;
  private final Path folder;

  private AtomicFileSet(Path directory, String name, Set<String> files, Path folder) {
    this.directory = directory;
    this.name = name;
    this.files = files;
    this.folder = folder;
  }

  /**
   * Creates the subdirectory for the new files, and deletes those of killed processes.
   *
   * @param name name of the set, part of the name of the subdirectory
   * @param files names of all files that may belong to the set; {@link #publish} deletes old ones that the new set lacks
   */
  public static AtomicFileSet begin(Path directory, String name, Set<String> files) {
    finish(directory, name);
    files.forEach(file -> TemporaryFile.removeLeftovers(directory.resolve(file)));
    Pattern unfinished = Pattern.compile(Pattern.quote("." + name + "-") + "[0-9a-f]{8}\\.new");
    Path folder = directory.resolve("." + name + "-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt()) + ".new");
    try {
      for (Path file : list(directory)) {
        if (unfinished.matcher(file.getFileName().toString()).matches()) {
          delete(file);
        }
      }
      Files.createDirectory(folder);
    } catch (IOException e) {
      throw IoFailures.writing(folder, e);
    }
    return new AtomicFileSet(directory, name, files, folder);
  }

  /** The directory to write the new files to. Each must be complete and forced to disk, as {@link AtomicFile} does it. */
  public Path folder() {
    return folder;
  }

  /**
   * Replaces the old files with the new ones.
   *
   * @throws DataFileException if that fails; then either the old files are unchanged, or the next {@link #finish} moves the rest
   */
  public void publish() {
    try {
      for (String each : files) {
        if (!Files.exists(folder.resolve(each))) {
          Files.createFile(folder.resolve(each + ABSENT));
        }
      }
      AtomicFile.forceDirectory(folder);
      RetryingFiles.move(folder, complete(directory, name));
      AtomicFile.forceDirectory(directory);
    } catch (IOException e) {
      throw IoFailures.writing(folder, e);
    }
    finish(directory, name);
  }

  /**
   * Completes a replacement that a crash interrupted. Does nothing if there is none.
   *
   * @throws DataFileException if that fails
   */
  public static void finish(Path directory, String name) {
    Path complete = complete(directory, name);
    if (!Files.exists(complete)) {
      return;
    }
    try {
      for (Path file : list(complete)) {
        move(file, directory);
      }
      AtomicFile.forceDirectory(directory);
      Files.deleteIfExists(complete);
    } catch (NoSuchFileException | DirectoryNotEmptyException _) {
      // another process does the same at the same time
    } catch (IOException e) {
      String reason = e instanceof FileInUseException ? String.valueOf(e.getMessage()) : IoFailures.reason(e);
      throw new DataFileException(complete, "contains new files that cannot be moved to " + directory, reason, e);
    }
  }

  private static void move(Path file, Path directory) throws IOException {
    String target = file.getFileName().toString();
    if (target.endsWith(ABSENT)) {
      RetryingFiles.deleteIfExists(directory.resolve(target.substring(0, target.length() - ABSENT.length())));
      Files.deleteIfExists(file);
      return;
    }
    try {
      RetryingFiles.move(file, directory.resolve(target));
    } catch (NoSuchFileException _) {
      // another process has already moved it
    }
  }

  /** Deletes the new files if they were not published. */
  @Override
  public void close() {
    try {
      delete(folder);
    } catch (IOException e) {
      throw IoFailures.writing(folder, e);
    }
  }

  private static Path complete(Path directory, String name) {
    return directory.resolve("." + name + ".complete");
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  /** Deletes a directory that contains only files. */
  private static void delete(Path folder) throws IOException {
    if (Files.isDirectory(folder)) {
      for (Path file : list(folder)) {
        Files.deleteIfExists(file);
      }
      Files.deleteIfExists(folder);
    }
  }
}
