package io.entrain.cluster.security;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;

/** How a file system keeps other users from files. */
sealed interface FileProtection permits UnixProtection, AclProtection {
  /**
   * The protection on the file system of a path, which need not exist.
   *
   * @throws UnsupportedOperationException if there is none
   */
  static FileProtection of(Path path) throws IOException {
    Set<String> views = path.getFileSystem().supportedFileAttributeViews();
    return views.contains("unix") ? new UnixProtection() : AclProtection.of(path);
  }

  /** Makes a new file private. */
  FileAttribute<?> privateFile();

  /** Makes a new folder private, with all that is created in it. */
  FileAttribute<?> privateFolder();

  /**
   * Checks the owner and the permissions of a file, not what this process can do with it.
   *
   * @throws io.entrain.config.ConfigException naming the file, what is wrong, and the command that corrects it
   */
  void check(Path file, PrivateFile.Rule rule) throws IOException;
}
