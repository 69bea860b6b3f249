package io.entrain.config.loading;

import io.entrain.config.expression.ValueException;
import io.entrain.config.upgrade.EarlierParameters;
import io.entrain.files.PortablePaths;
import io.entrain.files.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * A file named by a parameter. Its content is part of the experiment.
 *
 * @param path absolute
 * @param shown path for display: relative to the data directory if the file is in it, so that the directory can be moved
 * @param fingerprint {@link Sha256#fingerprint} of the content
 */
record DataFile(Path path, String shown, String fingerprint) {
  /**
   * Looks up a file and computes its fingerprint.
   *
   * @param name absolute, or relative to {@code directory}
   * @throws ValueException if there is no such file or it cannot be read
   */
  static DataFile of(Path directory, String name) throws ValueException {
    Path path = resolve(directory, name);
    if (!Files.isRegularFile(path)) {
      throw new ValueException("there is no file " + path);
    }
    try {
      String shown = path.startsWith(directory) ? relativeName(directory, path) : path.toString();
      return new DataFile(path, shown, Sha256.fingerprint(path));
    } catch (IOException e) {
      throw new ValueException("the file cannot be read: " + e.getMessage());
    }
  }

  /**
   * As {@link #of}, for source code. A relative path must stay in the data directory, also after symbolic links are resolved.
   *
   * @throws ValueException also if a relative path leaves the directory
   */
  static DataFile confined(Path directory, String name) throws ValueException {
    Path path = resolve(directory, name);
    boolean relative = !Path.of(name).isAbsolute();
    if (relative && !path.startsWith(directory)) {
      throw outside();
    }
    DataFile file = of(directory, name);
    try {
      if (relative && !path.toRealPath().startsWith(directory.toRealPath())) {
        throw outside();
      }
      return file;
    } catch (IOException e) {
      throw new ValueException("the file cannot be read: " + e.getMessage());
    }
  }

  /** An initialised directory keeps the name that it has stored, because that is a part of its digest. */
  private static String relativeName(Path directory, Path path) {
    return EarlierParameters.fileName(
        PortablePaths.text(directory.relativize(path)),
        ParameterSnapshot.in(directory).stream().flatMap(each -> each.values().values().stream()).toList());
  }

  private static ValueException outside() {
    return new ValueException("must be in the data directory, or an absolute path");
  }

  private static Path resolve(Path directory, String name) throws ValueException {
    try {
      return directory.resolve(name).normalize();
    } catch (InvalidPathException e) {
      throw new ValueException("is not a path: " + e.getReason());
    }
  }
}
