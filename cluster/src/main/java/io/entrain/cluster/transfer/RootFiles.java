package io.entrain.cluster.transfer;

import io.entrain.cluster.security.ConfinedRoots;
import io.entrain.cluster.security.PathRefusedException;
import io.entrain.cluster.transfer.TransferException.Reason;
import io.entrain.files.DataFileException;
import io.entrain.files.Directories;
import io.entrain.files.IoFailures;
import io.entrain.files.PortablePaths;
import io.entrain.files.SafeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What clients can read of the directories below the root. */
public final class RootFiles {
  private static final int MAX_FINGERPRINTS = 1000;

  private final ConfinedRoots roots;

  /**
   * What a client must know to decide whether it sends a directory.
   *
   * @param exists whether the nodes have a directory of this name
   * @param sent whether it has come from an upload
   * @param network as {@link FileTree#network}
   * @param maxUploadBytes maximum size of an upload
   * @param file the fingerprint of the file that has this name; empty if there is none
   * @param identity as {@link FileTree#identity}
   * @param checkpoint the newest one; null: none
   * @param digest that of the weights after the loop that the client has asked for, as {@link CheckpointHistory#digestAfter}
   * @param work as {@link FileTree#work}
   * @param origin that of the {@link Upload} that has created it; empty if it had none
   */
  public record Directory(
      boolean exists, boolean sent, Map<String, String> network, long maxUploadBytes, String file, Map<String, String> identity,
      CheckpointHistory.@Nullable Weights checkpoint, String digest, Map<String, String> work, String origin) {}

  /** Fingerprints by the path, size and time of their files, because a large recording takes longer to read than clients wait. */
  private final Map<List<Object>, CompletableFuture<String>> fingerprints = new ConcurrentHashMap<>();

  public RootFiles(ConfinedRoots roots) {
    this.roots = roots;
  }

  /** Describes a directory. {@code name}: any text; what is not below the root does not exist. {@code loop}: 0 for none. */
  public Directory describe(String name, int loop) {
    Directory absent =
        new Directory(
            false, false, Map.of(), Upload.MAX_BYTES, file(name).map(this::fingerprint).orElse(""), Map.of(), null, "", Map.of(), "");
    try {
      Path directory = roots.resolve(name);
      return !Files.isDirectory(directory)
          ? absent
          : new Directory(
              true, Uploads.wasSent(directory), FileTree.network(directory), Upload.MAX_BYTES, "", FileTree.identity(directory),
              CheckpointHistory.newest(directory).orElse(null), loop == 0 ? "" : CheckpointHistory.digestAfter(directory, loop),
              FileTree.work(directory), Uploads.origin(directory));
    } catch (PathRefusedException _) {
      return absent;
    }
  }

  /** A request that is repeated waits for the fingerprint that the first one computes. */
  private String fingerprint(Path file) {
    if (fingerprints.size() > MAX_FINGERPRINTS) {
      fingerprints.clear();
    }
    List<Object> version = List.of(file, file.toFile().length(), file.toFile().lastModified());
    CompletableFuture<String> own = new CompletableFuture<>();
    CompletableFuture<String> earlier = fingerprints.putIfAbsent(version, own);
    if (earlier != null) {
      return earlier.join();
    }
    try {
      own.complete(FileTree.fingerprint(file));
    } catch (DataFileException e) {
      fingerprints.remove(version);
      own.completeExceptionally(e);
      throw e;
    }
    return own.join();
  }

  /** The real path of a file that a job may read. {@code name}: any text; what is hidden or not below the root does not exist. */
  public Optional<Path> file(String name) {
    try {
      return Optional.of(roots.roots().getFirst().resolve(name).toRealPath())
          .filter(file -> isVisible(file) && Files.isRegularFile(file) && !FileTree.isLock(String.valueOf(file.getFileName())));
    } catch (IOException | InvalidPathException _) {
      return Optional.empty();
    }
  }

  /** Whether a real path is below the root, and neither hidden nor in a hidden folder. */
  public boolean isVisible(Path path) {
    Path root = roots.roots().getFirst();
    return path.startsWith(root) && FileTree.isName(PortablePaths.text(root.relativize(path)));
  }

  /** Whether a directory has come from an upload, or has no files, or does not exist. */
  public boolean isEmptyOrSent(Path directory) {
    return Uploads.wasSent(directory) || Directories.names(directory).isEmpty();
  }

  /** Lists the data directory of a run. */
  public FileTree list(String directory) {
    Path path = roots.resolve(directory);
    if (!Files.isDirectory(path)) {
      throw new TransferException(Reason.CONFLICT, "the data directory " + SafeText.quoted(directory) + " no longer exists");
    }
    return FileTree.of(path);
  }

  /**
   * Reads at most {@code maxLength} bytes of a file as it was listed. Of a file to which a run appends lines, this is its beginning.
   *
   * @throws TransferException if the directory has no such file any more
   */
  public byte[] read(String directory, FileTree.Entry listed, long offset, int maxLength) {
    Path file = FileTree.resolve(roots.resolve(directory), listed.name());
    int length = Math.min(maxLength, Parts.length(listed.size(), offset));
    try {
      boolean plain = Files.isRegularFile(file) && file.toRealPath().equals(file); // no link on the way
      if (plain && !FileTree.isLock(listed.name())) {
        byte[] part = Parts.read(file, offset, length);
        if (part.length == length && isUnchanged(file, listed)) {
          return part;
        }
      }
    } catch (IOException e) {
      requireGone(file, IoFailures.reading(file, e));
    } catch (DataFileException e) {
      requireGone(file, e);
    }
    throw new TransferException(Reason.CONFLICT, SafeText.printable(listed.name()) + ": is not the file that was listed");
  }

  private static boolean isUnchanged(Path file, FileTree.Entry listed) throws IOException {
    boolean grows = listed.name().endsWith(".csv") || listed.name().endsWith(".jsonl");
    long size = Files.size(file);
    return (grows && size > listed.size()) || (size == listed.size() && Files.getLastModifiedTime(file).toMillis() == listed.modified());
  }

  /** A run deletes old checkpoints at any time. */
  private static void requireGone(Path file, DataFileException failure) {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw failure;
    }
  }
}
