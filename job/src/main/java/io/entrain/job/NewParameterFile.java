package io.entrain.job;

import io.entrain.config.ConfigException;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.ConfigTemplate;
import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.TextFile;
import io.entrain.result.provenance.ProvenanceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Creates the parameter file of a new data directory. */
public final class NewParameterFile {
  private NewParameterFile() {}

  /**
   * Writes the file unless it exists, and returns whether it was written. Creates the directory and its parents.
   *
   * @throws ConfigException if the directory has other content
   */
  public static boolean writeIfMissing(Path directory, ConfigTemplate template) {
    if (Files.exists(directory.resolve(ConfigLoader.FILE_NAME))) {
      return false;
    }
    requireEmpty(directory, _ -> false);
    write(directory, template.text());
    return true;
  }

  static void write(Path directory, String text) {
    Directories.create(directory);
    AtomicFile.writeText(directory.resolve(ConfigLoader.FILE_NAME), text);
  }

  /**
   * Puts a text before the content of the parameter file, whose settings therefore stay valid, and does some work with it. If this is
   * refused, the directory gets its earlier parameters again, or none.
   */
  static <T> T prefixing(Path directory, String text, Supplier<T> work) {
    Path file = directory.resolve(ConfigLoader.FILE_NAME);
    Optional<String> own;
    try {
      own = Files.exists(file) ? Optional.of(TextFile.readUnicode(file)) : Optional.empty();
    } catch (IOException e) {
      throw IoFailures.reading(file, e);
    }
    String chosen = own.orElse("").isEmpty() ? text : text + "\n# The following settings take the place of those above.\n";
    write(directory, chosen + own.orElse(""));
    ChosenParameters.remember(directory, chosen);
    try {
      return work.get();
    } catch (ConfigException e) {
      ChosenParameters.forget(directory);
      own.ifPresentOrElse(
          lines -> AtomicFile.writeText(file, lines),
          () -> Stream.of("seed.conf", "run.lock", ProvenanceFile.ESTIMATED_RATES, ConfigLoader.FILE_NAME).map(directory::resolve)
              .forEach(Directories::remove));
      throw e;
    }
  }

  /** To catch mistyped paths, a directory without a parameter file may have only the expected files. */
  public static void requireEmpty(Path directory, Predicate<Path> expected) {
    if (Files.isDirectory(directory) && !hasOnly(directory, expected)) {
      throw new ConfigException(
          "%s: contains other files, but no %s; give a new directory, or create this file (it can be empty)"
              .formatted(directory, ConfigLoader.FILE_NAME));
    }
  }

  /** What a new directory has if a cluster has created it for a job: hidden files, the events, and the files that the job reads. */
  public static Predicate<Path> filesOfNewJob(List<Path> inputs) {
    return file -> String.valueOf(file.getFileName()).startsWith(".") || file.endsWith("events.jsonl")
        || inputs.stream().anyMatch(input -> input.toAbsolutePath().normalize().equals(file.toAbsolutePath().normalize()));
  }

  /** Whether a directory has no files. */
  static boolean isEmpty(Path directory) {
    return hasOnly(directory, _ -> false);
  }

  /** Whether all files of a directory are expected. */
  public static boolean hasOnly(Path directory, Predicate<Path> expected) {
    try (Stream<Path> content = Files.list(directory)) {
      return content.allMatch(expected);
    } catch (IOException e) {
      throw new DataFileException(directory, "cannot be read", IoFailures.reason(e), e);
    }
  }

  /** Whether the parameter file in a directory is the template, unchanged. */
  static boolean isUnchanged(Path directory, ConfigTemplate template) {
    Path file = directory.resolve(ConfigLoader.FILE_NAME);
    try {
      return Files.exists(file) && Files.readString(file).equals(template.text());
    } catch (IOException e) {
      throw new DataFileException(file, "cannot be read", IoFailures.reason(e), e);
    }
  }
}
