package io.entrain.result.provenance;

import io.entrain.files.Directories;
import io.entrain.training.experiment.ExperimentDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Keeps two methods out of one cross-validation or sweep. A network of another method stays as it is, and a new directory beside it takes
 * its place: {@code fold1-seed1-refit1} that of {@code fold1-seed1}.
 */
public final class Refits {
  private static final String SUFFIX = "-refit";

  private Refits() {}

  /** The directory that has taken the place of this one last, or else the directory itself. */
  public static Path newest(Path first) {
    Path newest = first;
    while (Files.isDirectory(next(newest))) {
      newest = next(newest);
    }
    return newest;
  }

  /** Whether a directory takes the place of another one. */
  private static boolean isRefit(Path network) {
    return String.valueOf(network.getFileName()).matches(".*" + SUFFIX + "\\d{1,9}");
  }

  private static Path next(Path network) {
    String name = String.valueOf(network.getFileName());
    if (!isRefit(network)) {
      return network.resolveSibling(name + SUFFIX + 1);
    }
    int number = name.lastIndexOf(SUFFIX) + SUFFIX.length();
    return network.resolveSibling(name.substring(0, number) + (Integer.parseInt(name.substring(number)) + 1));
  }

  /**
   * Creates a new directory for each network of another method. None is needed if all networks are complete and of one known release,
   * because nothing is computed then.
   *
   * @param parts all networks that the job needs
   * @param directory gives the newest directory of one; it need not exist
   * @param notices receives a sentence if any network is made again
   */
  public static <T> void begin(List<T> parts, Function<T, Path> directory, Predicate<T> isComplete, Consumer<String> notices) {
    List<Path> others = parts.stream().map(directory)
        .filter(network -> ExperimentDirectory.isInitialised(network) && !NetworkReleases.hasTodaysMethod(network)).toList();
    boolean reused = others.size() == parts.size() && NetworkReleases.haveOneKnownRelease(others) && parts.stream().allMatch(isComplete);
    if (!others.isEmpty() && !reused) {
      others.forEach(network -> Directories.create(next(network)));
      notices.accept(
          "These networks were made by another method, so they are made again in directories such as %s, and their files are kept: %s."
              .formatted(next(others.getFirst()).getFileName(), NetworkReleases.describe(others)));
    }
  }
}
