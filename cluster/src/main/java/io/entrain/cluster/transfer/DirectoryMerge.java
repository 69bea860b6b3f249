package io.entrain.cluster.transfer;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.RetryingFiles;
import io.entrain.training.LearningCurveFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Moves files that have arrived into an existing directory. No checkpoint is deleted. But those of two trainings must not mix, so a folder
 * that gets checkpoints moves its others to a folder {@code earlier-N}, as a new training does. The caller must hold the lock.
 */
public final class DirectoryMerge {
  /** The group names the checkpoint. */
  private static final Pattern CHECKPOINT = Pattern.compile("(?:(?:wpWeightIn|P)-)?(ckpt(?:[0-9]+|-best)(?:-r[0-9]+)?)[^/]*\\.(?:json|h5)");
  private static final String BEST = "ckpt-best";
  /** The files of the learning curve, which belongs to the checkpoints. */
  public static final Set<String> CURVE = Set.of(LearningCurveFile.CSV, LearningCurveFile.HDF5);

  private DirectoryMerge() {}

  /** Whether a file, with or without folders in its name, belongs to a checkpoint. */
  public static boolean isCheckpoint(String name) {
    return CHECKPOINT.matcher(fileName(name)).matches();
  }

  /** The last part of a name with {@code /} between folders. */
  public static String fileName(String name) {
    return name.substring(name.lastIndexOf('/') + 1);
  }

  /** The rest of the name, with its last {@code /}. */
  public static String folder(String name) {
    return name.substring(0, name.lastIndexOf('/') + 1);
  }

  /**
   * Moves files from a staging folder, and replaces those of the same names. Manifests of checkpoints arrive last.
   *
   * @return the folders to which checkpoints were moved
   */
  public static List<Path> publish(Path staging, Collection<String> names, Path directory) throws IOException {
    List<Path> earlier = new ArrayList<>();
    Set<String> arriving = Set.copyOf(names);
    for (String folder : names.stream().filter(DirectoryMerge::isCheckpoint).map(DirectoryMerge::folder).distinct().sorted().toList()) {
      setAside(staging.resolve(folder), directory.resolve(folder), name -> arriving.contains(folder + name)).ifPresent(earlier::add);
    }
    for (String name : names.stream().sorted(Comparator.comparingInt(DirectoryMerge::order)).toList()) {
      Path target = directory.resolve(name);
      if (!Files.exists(target) || Files.mismatch(target, staging.resolve(name)) >= 0) {
        Files.createDirectories(Directories.of(target));
        RetryingFiles.move(staging.resolve(name), target);
      }
    }
    AtomicFile.forceDirectory(directory);
    return earlier;
  }

  /** Moves the checkpoints of a folder of which not all files arrive unchanged. */
  private static Optional<Path> setAside(Path staged, Path folder, Predicate<String> arrives) throws IOException {
    List<String> own = Directories.names(folder).stream().filter(DirectoryMerge::isCheckpoint).toList();
    Set<String> displaced = new HashSet<>();
    for (String name : own) {
      if (!arrives.test(name) || Files.mismatch(folder.resolve(name), staged.resolve(name)) >= 0) {
        displaced.add(checkpointOf(name));
      }
    }
    List<String> moved =
        own.stream().filter(name -> displaced.contains(checkpointOf(name))).sorted(Comparator.comparingInt(name -> -order(name))).toList();
    if (moved.stream().allMatch(name -> name.startsWith(BEST))) { // only marks, which have no weights
      for (String name : moved) {
        Files.delete(folder.resolve(name));
      }
      return Optional.empty();
    }
    String free = IntStream.iterate(1, number -> number + 1).mapToObj(number -> "earlier-" + number)
        .filter(name -> !Files.exists(folder.resolve(name)) && !Files.exists(staged.resolve(name))).findFirst().orElseThrow();
    Path earlier = Files.createDirectory(folder.resolve(free));
    for (String name : CURVE) {
      if (Files.exists(folder.resolve(name))) {
        Files.copy(folder.resolve(name), earlier.resolve(name));
      }
    }
    for (String name : moved) {
      RetryingFiles.move(folder.resolve(name), earlier.resolve(name));
    }
    AtomicFile.forceDirectory(earlier);
    return Optional.of(earlier);
  }

  private static String checkpointOf(String name) {
    return CHECKPOINT.matcher(name).replaceFirst("$1");
  }

  /** The parameters come first, so that a merge that is interrupted between two files can be repeated. */
  private static int order(String name) {
    return name.equals(ConfigLoader.FILE_NAME) ? 0 : name.endsWith(".json") ? 2 : 1;
  }
}
