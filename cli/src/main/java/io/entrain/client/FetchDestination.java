package io.entrain.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.client.ControlException.Kind;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.cluster.transfer.FileTree.Entry;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.RunLock;
import io.entrain.files.SafeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The local directory into which files are fetched. They are collected in a hidden folder in it, and renamed when all have arrived. Local
 * files that the cluster lacks are kept, except checkpoints, because those of two trainings must not mix.
 */
final class FetchDestination implements AutoCloseable {
  private static final String STAGING = ".fetching";
  private static final Pattern CHECKPOINT = Pattern.compile("ckpt[^/]*\\.json|(wpWeightIn|P)-ckpt[^/]*\\.h5");

  private final Path directory;
  private final boolean replace;
  private final RunLock lock;
  private boolean created;

  private FetchDestination(Path directory, boolean replace, RunLock lock, boolean created) {
    this.directory = directory;
    this.replace = replace;
    this.lock = lock;
    this.created = created;
  }

  /**
   * Creates the directory if necessary, and locks it.
   *
   * @param described the directory of the run, as the nodes describe it
   * @throws ControlException if the directory holds anything but the same network
   */
  static FetchDestination open(Path directory, JsonNode described, boolean replace, TransferListener listener) {
    boolean created = !Files.exists(directory);
    if (!created && !FileTree.of(directory).files().isEmpty()) {
      if (!Files.isRegularFile(directory.resolve(ConfigLoader.FILE_NAME))) {
        throw refused(directory, "is neither empty nor a data directory; choose another one with --to");
      }
      String differing = String.join(", ", DirectorySender.differences(directory, described));
      if (!differing.isEmpty()) {
        throw refused(directory, "has another network than the run (they differ in " + differing + "); choose another one with --to");
      }
    }
    Directories.create(directory);
    return new FetchDestination(directory, replace, RunLock.forCommand(directory, listener::notice), created);
  }

  /** An empty folder for the files. */
  Path staging() throws IOException {
    Directories.deleteRecursively(directory.resolve(STAGING));
    return Files.createDirectory(directory.resolve(STAGING));
  }

  /** Refuses before the download what the names and sizes already show. */
  void requireNoLoss(List<Entry> files) {
    Map<String, Long> sizes = files.stream().collect(Collectors.toMap(Entry::name, Entry::size));
    List<String> lost = new ArrayList<>();
    for (Entry own : FileTree.of(directory).files()) {
      Long size = sizes.get(own.name());
      if (size == null ? CHECKPOINT.matcher(own.name()).matches() : size != own.size()) {
        lost.add(own.name());
      }
    }
    requireAllowed(lost);
  }

  private void requireAllowed(List<String> lost) {
    if (!replace && !lost.isEmpty()) {
      String names = SafeText.list(lost, 5, SafeText::printable);
      throw refused(directory, "has files that would be replaced or deleted (" + names + "); allow this with --replace, or use --to");
    }
  }

  /** Moves the staged files into place. Manifests of checkpoints leave first and arrive last, so that none is without its data. */
  void publish(List<Entry> files) throws IOException {
    Path staging = directory.resolve(STAGING);
    List<String> fetched = files.stream().map(Entry::name).sorted(Comparator.comparingInt(FetchDestination::order)).toList();
    List<String> lost = new ArrayList<>();
    for (Entry own : FileTree.of(directory).files()) {
      if (fetched.contains(own.name())
          ? Files.mismatch(directory.resolve(own.name()), staging.resolve(own.name())) >= 0
          : CHECKPOINT.matcher(own.name()).matches()) {
        lost.add(own.name());
      }
    }
    requireAllowed(lost);
    created = false;
    for (String name : lost.stream().sorted(Comparator.comparingInt(FetchDestination::order).reversed()).toList()) {
      if (CHECKPOINT.matcher(name).matches()) {
        Files.delete(directory.resolve(name));
      }
    }
    for (String name : fetched) {
      if (Files.exists(directory.resolve(name)) && !lost.contains(name)) {
        continue;
      }
      Files.createDirectories(Directories.of(directory.resolve(name)));
      Files.move(staging.resolve(name), directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }
    AtomicFile.forceDirectory(directory);
  }

  /** The parameters come first, so that a fetch that is interrupted between two files can be repeated. */
  private static int order(String name) {
    return name.equals(ConfigLoader.FILE_NAME) ? 0 : name.endsWith(".json") ? 2 : 1;
  }

  private static ControlException refused(Path directory, String problem) {
    return new ControlException(Kind.REFUSED, directory + ": " + problem);
  }

  /** Removes what was staged, and the directory itself if it was created in vain. */
  @Override
  public void close() throws IOException {
    try (lock) {
      Directories.deleteRecursively(directory.resolve(STAGING));
    }
    if (created) {
      Files.deleteIfExists(directory.resolve(FileTree.LOCK));
      Files.deleteIfExists(directory);
    }
  }
}
