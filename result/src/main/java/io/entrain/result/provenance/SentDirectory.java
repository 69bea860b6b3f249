package io.entrain.result.provenance;

import io.entrain.files.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * A data directory that a client has sent to a cluster. The paths in its provenance are those of another machine, and the client may have
 * chosen them freely, so they must not lead to hidden files, to those of other people, or out of the root of the nodes.
 *
 * @param top the directory that was sent; it may have data directories in it
 */
public record SentDirectory(Path top) {
  /** The file that marks such a directory. It has the id of the last upload. */
  public static final String MARK = ".upload";
  /** Begins the name of the folder of the root in which a person has directories. */
  public static final String PERSONAL = "@";

  /** The sent directory that is, or contains, the directory with this real path. */
  static Optional<SentDirectory> around(Path directory) {
    return Stream.iterate(directory, Objects::nonNull, Path::getParent).filter(each -> Files.exists(each.resolve(MARK))).findFirst()
        .map(SentDirectory::new);
  }

  /** The file that stands for one that the provenance names: itself, or the one of its name in the directory, which may be missing. */
  Path confine(Path file) {
    Path beside = top.resolve(String.valueOf(file.getFileName()).replaceFirst("^[.]", "_"));
    boolean own = file.startsWith(top) || !Files.exists(beside);
    return own && isVisible(file) ? file : beside;
  }

  private boolean isVisible(Path file) {
    Path parent = Directories.of(top);
    Path root = String.valueOf(parent.getFileName()).startsWith(PERSONAL) ? Directories.of(parent) : parent;
    try {
      Path real = file.startsWith(root) && Files.exists(file) ? file.toRealPath() : file;
      return real.startsWith(root)
          && StreamSupport.stream(root.relativize(real).spliterator(), false).noneMatch(name -> name.toString().startsWith("."))
          && mayUse(Ownership.of(root, real));
    } catch (IOException _) {
      return false;
    }
  }

  private boolean mayUse(Ownership files) {
    return files.top().equals(top) || Ownership.of(files.root(), top).owner().filter(files::admits).isPresent();
  }
}
