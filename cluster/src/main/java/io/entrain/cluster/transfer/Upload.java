package io.entrain.cluster.transfer;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import io.entrain.result.provenance.SentDirectory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Files that a client wants to put into a new directory, or into one that was sent before. They need not be a data directory; one recording
 * would do.
 * @param directory name of the directory
 * @param replaces for an update of a directory that exists: the digest of its newest checkpoint, or empty if it has none. Null: it is new
 * @param origin a text by which the client recognises a new directory later; null: none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Upload(String directory, List<SentFile> files, @Nullable String replaces, @Nullable String origin) {
  /** Maximum size of all files together. */
  public static final long MAX_BYTES = 16L << 30;

  private static final int MAX_FILES = 10_000;
  private static final Pattern CHECKSUM = Pattern.compile("[0-9a-f]{64}");

  /**
   * A file of an upload.
   *
   * @param name relative to the directory, with {@code /} between names
   * @param sha256 checksum of each of its {@link Parts}
   */
  public record SentFile(String name, long size, List<String> sha256) {
    /**
     * @throws ConfigException if the file may not be sent, or has too many or too few checksums
     */
    public SentFile {
      if (name == null || sha256 == null) {
        throw new ConfigException("files: each must have a name, a size and sha256");
      }
      requireName(name);
      if (size < 0 || sha256.size() != Parts.count(size) || sha256.stream().anyMatch(sum -> !CHECKSUM.matcher("" + sum).matches())) {
        throw new ConfigException(
            "sha256 of %s: must have 64 hexadecimal digits for each %d bytes of its size".formatted(SafeText.quoted(name), Parts.BYTES));
      }
    }
  }

  /** A part of an upload. */
  public record Part(String file, long offset, int length, String sha256) {}

  /**
   * @throws ConfigException if the directory or a file has a name that is not allowed
   */
  public Upload {
    requireDirectory(directory);
    if (files == null || files.isEmpty() || files.size() > MAX_FILES || files.stream().anyMatch(file -> file == null)) {
      throw new ConfigException("files: must list 1 to " + MAX_FILES + " files");
    }
    requireDistinct(files);
    if (origin != null && !origin.matches("[\\w-]{1,100}")) {
      throw new ConfigException("origin = " + SafeText.quoted(origin) + ": must have 1 to 100 letters, digits and hyphens");
    }
    if (replaces != null && files.stream().anyMatch(file -> file.name().contains("/") || FileTree.NETWORK.contains(file.name()))) {
      throw new ConfigException("files: an update can have neither folders nor any of " + FileTree.NETWORK);
    }
  }

  /**
   * Checks the name of a new directory. It is directly in the root, so that no upload can add files to the directory of somebody else.
   *
   * @throws ConfigException if it is not allowed
   */
  public static void requireDirectory(String name) {
    if (name == null || !FileTree.isName(name) || name.contains("/") || name.startsWith(SentDirectory.PERSONAL)) {
      throw new ConfigException(
          "directory = " + SafeText.quoted("" + name) + ": must be a name without '/' that does not begin with a dot or '@'");
    }
  }

  /**
   * Checks the name of a file.
   *
   * @throws ConfigException if such a file may not be sent
   */
  public static void requireName(String name) {
    if (!FileTree.isName(name) || FileTree.isLock(name)) {
      throw new ConfigException(
          "name = " + SafeText.quoted(name) + ": must be a relative path without '..', backslashes, hidden names and run.lock");
    }
    if (name.toLowerCase(Locale.ROOT).endsWith(".java")) {
      throw new ConfigException(SafeText.printable(name) + ": " + SentParameters.NO_PLUGINS);
    }
  }

  /** Some file systems ignore the case of names. */
  private static void requireDistinct(List<SentFile> files) {
    Set<String> taken = new HashSet<>();
    for (SentFile file : files) {
      String name = file.name().toLowerCase(Locale.ROOT);
      for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
        taken.add(name.substring(0, slash));
      }
    }
    for (SentFile file : files) {
      if (!taken.add(file.name().toLowerCase(Locale.ROOT))) {
        throw new ConfigException(
            "name = " + SafeText.quoted(file.name()) + ": must differ from other files and folders by more than case");
      }
    }
  }

  public long bytes() {
    return files.stream().mapToLong(SentFile::size).sum();
  }

  /** The parts of all files, in the order of their numbers, which count from 0. */
  public List<Part> parts() {
    List<Part> parts = new ArrayList<>();
    for (SentFile file : files) {
      long offset = 0;
      for (String checksum : file.sha256()) {
        parts.add(new Part(file.name(), offset, Parts.length(file.size(), offset), checksum));
        offset += Parts.BYTES;
      }
    }
    return parts;
  }
}
