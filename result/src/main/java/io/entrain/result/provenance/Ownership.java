package io.entrain.result.provenance;

import io.entrain.files.PortablePaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Whose files a directory in the root of a cluster holds. Those of a person lie in the folder {@code @NAME}, and those of the cluster's
 * token in the root itself, with a mark. All others have no owner, and are as private as those of the cluster's token. Does
 * blocking I/O.
 *
 * @param top the directory that was sent or created; all that lies in it has the same owner
 */
public record Ownership(Path root, Path top) {
  /** Marks a directory of the cluster's token. */
  public static final String CLUSTER_MARK = ".owned";

  /** The ownership of a file or a directory, which need not exist. {@code path}: below the root, without links. */
  public static Ownership of(Path root, Path path) {
    Path relative = root.relativize(path);
    int depth = relative.toString().startsWith(SentDirectory.PERSONAL) ? 2 : 1;
    return new Ownership(root, root.resolve(relative.subpath(0, Math.min(relative.getNameCount(), depth))));
  }

  /** The name of a person, or an empty one for the cluster's token. */
  public Optional<String> owner() {
    String first = root.relativize(top).getName(0).toString();
    return first.startsWith(SentDirectory.PERSONAL)
        ? Optional.of(first.substring(SentDirectory.PERSONAL.length()))
        : Optional.of("").filter(_ -> Files.exists(top.resolve(CLUSTER_MARK)));
  }

  /** The folder with a file for each person with whom the owner shares the directory. It contains the {@link #name}. */
  public Path shares() {
    return top.resolve(".writers");
  }

  /** Whether a person may use the files. The cluster's token, whose name is empty, may use all. */
  public boolean admits(String person) {
    return person.isEmpty() || owner().filter(person::equals).isPresent() || isSharedWith(person);
  }

  /** The path of the directory in the root. */
  public String name() {
    return PortablePaths.text(root.relativize(top));
  }

  /** A share that names another directory has come with a copy of that one. An empty one names no other. */
  public boolean isSharedWith(String person) {
    try {
      String named = Files.readString(shares().resolve(person));
      return named.isEmpty() || named.equals(name());
    } catch (IOException _) {
      return false;
    }
  }
}
