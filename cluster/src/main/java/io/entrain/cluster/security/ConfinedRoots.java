package io.entrain.cluster.security;

import io.entrain.config.ConfigException;
import io.entrain.files.IoFailures;
import io.entrain.files.SafeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The folders below which a cluster reads and writes data directories. A path from a client is used only if it is below one of them after
 * all symbolic links have been followed.
 *
 * <ul>
 *   <li>Relative paths are resolved against the first root, never against the working directory.
 *   <li>{@code ..} is always refused, because its meaning changes after a symbolic link.
 *   <li>Links are allowed if they lead to a place below a root; broken links are refused.
 *   <li>{@code ~}, {@code $} and wildcards have no special meaning.
 *   <li>A root itself and files are refused.
 * </ul>
 *
 * <p>Users with write access to the roots could replace a directory by a link between check and use, so call {@link #recheck} immediately
 * before use. Only users of the cluster should have write access to the roots. Immutable.
 */
public final class ConfinedRoots {
  private final List<Path> roots;

  private ConfinedRoots(List<Path> roots) {
    this.roots = roots;
  }

  /**
   * Uses the real paths of these folders; links in place of a root are followed only here.
   *
   * @param key setting with the roots, for messages
   * @param roots at least one; relative paths are resolved against the first
   * @throws ConfigException if there is no root, or if one is missing, is not a folder, or is the root of the file system
   */
  public static ConfinedRoots of(String key, List<Path> roots) {
    if (roots.isEmpty()) {
      throw new ConfigException(key + " = []: must contain at least one folder for runs");
    }
    return new ConfinedRoots(roots.stream().map(root -> realRoot(key, root)).toList());
  }

  public List<Path> roots() {
    return roots;
  }

  /**
   * Returns the real path of a data directory. Components that do not exist yet are kept unchanged.
   *
   * @param requested any text from a client
   * @throws PathRefusedException naming the path and the roots
   */
  public Path resolve(String requested) {
    String shown = SafeText.printable(requested);
    if (requested.isBlank() || requested.chars().anyMatch(Character::isISOControl)) {
      throw refused(shown, "is empty or contains a control character");
    }
    Path path = parse(requested, shown);
    for (Path name : path) {
      if (name.toString().equals("..")) {
        throw refused(shown, "contains \"..\"");
      }
    }
    return confined(roots.getFirst().resolve(path), shown);
  }

  /**
   * Checks a path again, immediately before the directory is used.
   *
   * @param resolved result of {@link #resolve}
   * @throws PathRefusedException if the directory or one of its parents was replaced by a link or a file
   */
  public Path recheck(Path resolved) {
    String shown = SafeText.printable(resolved.toString());
    if (!confined(resolved.toAbsolutePath(), shown).equals(resolved)) {
      throw refused(shown, "was replaced by a link after it was checked");
    }
    return resolved;
  }

  private Path confined(Path path, String shown) {
    Path existing = path;
    while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
      boolean hidden = !Files.notExists(existing, LinkOption.NOFOLLOW_LINKS);
      existing = Objects.requireNonNull(existing.getParent()); // the root of the file system exists
      if (hidden && Files.isDirectory(existing)) {
        throw refused(shown, "cannot be read");
      }
    }
    Path real = real(existing, shown);
    Path result = real.resolve(existing.relativize(path)).normalize();
    if (roots.stream().noneMatch(root -> result.startsWith(root) && !result.equals(root))) {
      throw refused(shown, roots.contains(result) ? "is the root itself" : "is outside the roots");
    }
    if (!Files.isDirectory(real)) {
      throw refused(shown, "is a file or inside a file");
    }
    return result;
  }

  private Path real(Path existing, String shown) {
    try {
      return existing.toRealPath();
    } catch (IOException e) {
      throw refused(shown, "contains a broken link or a folder without read permission");
    }
  }

  private Path parse(String requested, String shown) {
    try {
      return Path.of(requested);
    } catch (IllegalArgumentException e) {
      throw refused(shown, "is not a valid path");
    }
  }

  private PathRefusedException refused(String shown, String reason) {
    String allowed = roots.stream().map(Path::toString).collect(Collectors.joining(", "));
    return new PathRefusedException(shown + ": " + reason + ": must be a directory below " + allowed);
  }

  private static Path realRoot(String key, Path root) {
    try {
      Path real = root.toRealPath();
      if (!Files.isDirectory(real)) {
        throw new ConfigException(key + " = " + root + ": is a file: must be a folder for runs");
      }
      if (real.getParent() == null) {
        throw new ConfigException(key + " = " + root + ": is the root of the file system: must be a folder for runs");
      }
      return real;
    } catch (IOException e) {
      throw new ConfigException(key + " = " + root + ": cannot be used: " + IoFailures.reason(e), e);
    }
  }
}
