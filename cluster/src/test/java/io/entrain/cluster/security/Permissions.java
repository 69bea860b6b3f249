package io.entrain.cluster.security;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/** Reads and sets permission bits. Tests check these instead of access, because root can read every file. */
final class Permissions {
  private Permissions() {}

  static String of(Path file) {
    try {
      return PosixFilePermissions.toString(Files.getPosixFilePermissions(file, LinkOption.NOFOLLOW_LINKS));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Path set(Path file, String permissions) throws IOException {
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
  }

  /** Writes a file with this text for its owner alone. */
  static Path secret(Path file, String text) throws IOException {
    Files.deleteIfExists(file);
    return Files.writeString(Files.createFile(file, FileProtection.of(file).privateFile()), text);
  }

  /** Returns everything below a folder, including hidden files. */
  static List<Path> below(Path folder) throws IOException {
    try (Stream<Path> content = Files.walk(folder)) {
      return content.filter(each -> !each.equals(folder)).toList();
    }
  }
}
