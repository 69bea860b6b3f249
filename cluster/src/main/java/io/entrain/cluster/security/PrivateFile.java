package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import io.entrain.files.DataFileException;
import io.entrain.files.ExclusiveFile;
import io.entrain.files.IoFailures;
import io.entrain.files.RetryingFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.UUID;

/**
 * Creates files and folders that only their owner can access, and reads files only if their permissions are correct.
 *
 * <p>Errors are {@link ConfigException}s that name the file but never show its content.
 */
public final class PrivateFile {
  private static final int MAX_BYTES = 1 << 20;

  private PrivateFile() {}

  /** Who may access a file with keys, passwords or certificates. */
  enum Rule {
    /** A secret: only the owner may read or write the file. */
    SECRET("other users must not read it"),
    /** Public but trusted: only the owner may write the file. */
    TRUSTED("other users must not write it");

    private final String reason;

    Rule(String reason) {
      this.reason = reason;
    }

    String reason() {
      return reason;
    }
  }

  /**
   * Reads a file. Checks before and after that it complies with the rule and was not replaced.
   *
   * @throws ConfigException if the file is missing, violates the rule, cannot be read or is too large
   */
  static byte[] read(Path file, Rule rule) {
    Object before = check(file, rule);
    byte[] content;
    try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
      content = in.readNBytes(MAX_BYTES + 1);
    } catch (IOException e) {
      throw new ConfigException(file + ": cannot be read: " + IoFailures.reason(e), e);
    }
    if (content.length > MAX_BYTES) {
      throw new ConfigException(file + ": is larger than " + MAX_BYTES + " bytes: cannot be a token, password or key store");
    }
    if (!before.equals(check(file, rule))) {
      throw new ConfigException(file + ": was replaced while it was being read: try again");
    }
    return content;
  }

  /**
   * Creates a private file. The file appears with its complete content, and other users can never read it.
   *
   * @return false if the name already exists; nothing is changed then
   * @throws ConfigException if the file cannot be written
   */
  static boolean create(Path file, byte[] content) {
    try {
      return protect(file, "written", protection -> ExclusiveFile.create(file, content, protection.privateFile()));
    } catch (DataFileException e) {
      throw new ConfigException(String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Replaces a private file, or creates it. Others see the old content or the new one.
   *
   * @throws ConfigException if the file cannot be written
   */
  static void replace(Path file, byte[] content) {
    Path next = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + ".tmp");
    create(next, content);
    try {
      RetryingFiles.move(next, file);
    } catch (IOException e) {
      throw new ConfigException(file + ": cannot be written: " + IoFailures.reason(e), e);
    }
  }

  /**
   * Creates the missing folders of a path, as private ones.
   *
   * @throws ConfigException if a folder cannot be created
   */
  public static void createFolders(Path folder) {
    protect(folder, "created", protection -> Files.createDirectories(folder, protection.privateFolder()));
  }

  /** Creates a private folder with a new name that begins with a prefix. */
  static Path createTemporaryFolder(Path parent, String prefix) {
    return protect(parent, "written", protection -> Files.createTempDirectory(parent, prefix, protection.privateFolder()));
  }

  /** Returns what identifies the file. Windows has no keys for files, so the time of the last change stands in there. */
  private static Object check(Path file, Rule rule) {
    return protect(file, "read", protection -> {
      BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      if (found.isSymbolicLink()) {
        throw new ConfigException(file + ": is a symbolic link: must be a regular file, so that it cannot be redirected");
      }
      if (!found.isRegularFile()) {
        throw new ConfigException(file + ": is not a file: must be a regular file");
      }
      protection.check(file, rule);
      return Objects.requireNonNullElse(found.fileKey(), found.lastModifiedTime());
    });
  }

  private interface Access<T> {
    T with(FileProtection protection) throws IOException;
  }

  /** {@code verb}: what could not be done to the path if the access fails, such as {@code written}. */
  private static <T> T protect(Path path, String verb, Access<T> access) {
    try {
      return access.with(FileProtection.of(path));
    } catch (IOException e) {
      throw new ConfigException(path + ": cannot be " + verb + ": " + IoFailures.reason(e), e);
    } catch (UnsupportedOperationException e) {
      throw new ConfigException(path + ": its file system has no permissions: must be on a file system where files can be private", e);
    }
  }
}
