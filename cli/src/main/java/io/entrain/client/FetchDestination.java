package io.entrain.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.client.ControlException.Kind;
import io.entrain.cluster.transfer.CheckpointHistory;
import io.entrain.cluster.transfer.DirectoryMerge;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.files.Directories;
import io.entrain.files.RunLock;
import io.entrain.files.SafeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The local directory into which files are fetched. They are collected in a hidden folder in it, and renamed when all have arrived. That
 * folder stays if the fetch fails, so that the next one continues. Local files that the cluster lacks are kept, unless they belong to a
 * result that is replaced.
 */
final class FetchDestination implements AutoCloseable {
  private static final String STAGING = ".fetching";
  private static final int MAX_NAMED = 5;

  private final Path directory;
  private final Path staging;
  private final TransferListener listener;
  private final RunLock lock;

  private FetchDestination(Path directory, TransferListener listener) {
    this.directory = directory;
    this.listener = listener;
    staging = directory.resolve(STAGING);
    lock = RunLock.forCommand(directory, listener::notice);
  }

  /**
   * Creates the directory if necessary, and locks it.
   *
   * @param described the directory of the run, as the nodes describe it
   * @throws ControlException if the directory holds anything but the same network
   */
  static FetchDestination open(Path directory, JsonNode described, TransferListener listener) {
    boolean known = DirectorySender.isDataDirectory(directory) || !TransferRecord.read(directory).fingerprints().isEmpty();
    if (!known && Files.exists(directory) && !FileTree.of(directory).files().isEmpty()) {
      throw refused(directory, "is neither empty nor a data directory; choose another one with --to");
    }
    String differing = String.join(", ", DirectorySender.differences(directory, described));
    if (!differing.isEmpty()) {
      throw refused(directory, "has another network than the run (they differ in " + differing + "); choose another one with --to");
    }
    Directories.create(directory);
    return new FetchDestination(directory, listener);
  }

  /** Where a file is collected. */
  Path staged(String name) {
    return FileTree.resolve(staging, name);
  }

  /** The local file of this name, which may be missing. */
  Path local(String name) {
    return FileTree.resolve(directory, name);
  }

  /**
   * Moves the staged files into place. A file that has changed only on this machine is kept.
   *
   * @param replace whether the files of the cluster take the place of all local ones
   * @throws ControlException if local work would be lost or displaced, and this is not allowed
   */
  void publish(List<String> fetched, boolean replace) throws IOException {
    Set<String> listed = Set.copyOf(fetched);
    for (FileTree.Entry left : Files.exists(staging) ? FileTree.of(staging).files() : List.<FileTree.Entry>of()) {
      if (!listed.contains(left.name())) {
        Files.delete(staged(left.name()));
      }
    }
    TransferRecord before = TransferRecord.read(directory);
    TransferRecord after = before.after(fetched, this::staged);
    Set<String> kept = Set.of();
    if (!replace) {
      Set<String> trained = fetched.stream().filter(DirectoryMerge::isCheckpoint).map(DirectoryMerge::folder).collect(Collectors.toSet());
      trained.forEach(folder -> requireNoLocalTraining(folder, before));
      kept = keptLocally(fetched, trained, before);
    }
    List<String> arriving = new WholeResults(staging, directory).makeRoom(fetched, kept);
    DirectoryMerge.publish(staging, arriving, directory)
        .forEach(earlier -> listener.notice("the local checkpoints that the cluster does not have are now in " + earlier));
    after.write(directory);
    Directories.deleteRecursively(staging);
  }

  /** Refuses if a folder was trained on this machine to weights that the training on the cluster has not passed through. */
  private void requireNoLocalTraining(String folder, TransferRecord before) {
    Optional<CheckpointHistory.Weights> own = CheckpointHistory.newest(directory.resolve(folder));
    boolean transferred = Directories.names(directory.resolve(folder)).stream()
        .filter(name -> DirectoryMerge.isCheckpoint(name) && name.endsWith(".json"))
        .allMatch(name -> before.matches(folder + name, local(folder + name)));
    if (own.isPresent() && !transferred && !CheckpointHistory.includes(staging.resolve(folder), own.get())) {
      int theirs = CheckpointHistory.newest(staging.resolve(folder)).map(CheckpointHistory.Weights::loop).orElse(0);
      throw refused(
          directory.resolve(folder),
          ("was trained here up to loop %d, and the cluster's copy, at loop %d, does not continue that; use --to, or --replace, which "
              + "moves "
              + "your checkpoints to a folder earlier-N").formatted(own.get().loop(), theirs));
    }
  }

  /**
   * The files that have changed only on this machine. Refuses if others have changed on both sides.
   *
   * @param trained the folders that get checkpoints; their learning curves are copied with the checkpoints that are displaced
   */
  private Set<String> keptLocally(List<String> fetched, Set<String> trained, TransferRecord before) throws IOException {
    Set<String> kept = new HashSet<>();
    List<String> conflicts = new ArrayList<>();
    for (String name : fetched) {
      Path own = local(name);
      boolean ofTraining = DirectoryMerge.isCheckpoint(name)
          || trained.contains(DirectoryMerge.folder(name)) && DirectoryMerge.CURVE.contains(DirectoryMerge.fileName(name));
      if (ofTraining || !Files.exists(own) || isBeginningOf(own, staged(name)) || before.matches(name, own)) {
        continue;
      }
      // Parameter files that differ are known to differ only in their comments.
      if (before.matches(name, staged(name)) || FileTree.isOfNetwork(name)) {
        kept.add(name);
      } else {
        conflicts.add(name);
      }
    }
    if (!conflicts.isEmpty()) {
      String names = SafeText.list(conflicts, MAX_NAMED, SafeText::printable);
      throw refused(directory, "has changed files that would be replaced (" + names + "); allow this with --replace, or use --to");
    }
    return kept;
  }

  private static boolean isBeginningOf(Path file, Path other) throws IOException {
    long mismatch = Files.mismatch(file, other);
    return mismatch < 0 || mismatch == Files.size(file);
  }

  private static ControlException refused(Path directory, String problem) {
    return new ControlException(Kind.REFUSED, directory + ": " + problem);
  }

  @Override
  public void close() {
    lock.close();
  }
}
