package io.entrain.files;

import java.nio.file.Path;

/** Paths that are stored or sent, and that another operating system may read. */
public final class PortablePaths {
  private PortablePaths() {}

  /** A relative path with {@code /} between its names. An absolute one means nothing elsewhere, and keeps the form of its system. */
  public static String text(Path path) {
    return isWindows(path) && path.getRoot() == null ? path.toString().replace('\\', '/') : path.toString();
  }

  /** Whether the path belongs to a file system with the rules of Windows. */
  public static boolean isWindows(Path path) {
    return path.getFileSystem().getSeparator().equals("\\");
  }
}
