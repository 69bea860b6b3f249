package io.entrain.cluster.run.store;

import io.entrain.cluster.run.RunId;
import io.entrain.files.Directories;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The directory {@code epochs} in the data directory of a run. It holds the claims of epochs, and the state of runs in each epoch. The
 * files of a run are deleted when the queue forgets it, except those of the highest epoch.
 */
final class EpochDirectory {
  /** Names of all files in the directory. */
  static final Pattern ANY = Pattern.compile("epoch-([0-9]{6,18})(?:-([a-z0-9-]+))?\\.json");

  private final Path path;

  EpochDirectory(Path dataDirectory) {
    this.path = dataDirectory.toAbsolutePath().resolve("epochs");
  }

  Path path() {
    return path;
  }

  Path claimFile(long number) {
    return path.resolve("epoch-%06d.json".formatted(number));
  }

  Path recordFile(long number, RunId run) {
    return path.resolve("epoch-%06d-%s.json".formatted(number, run));
  }

  /**
   * What the directory held when it was listed. Only the names of the files count, not their content.
   *
   * @param highest the highest claimed number
   * @param epochsOfRuns for the id of each run, the epochs in which it has a record
   */
  record Listing(OptionalLong highest, Map<String, NavigableSet<Long>> epochsOfRuns) {
    /** From the highest epoch to the lowest. */
    NavigableSet<Long> epochsOf(RunId run) {
      return epochsOfRuns.getOrDefault(run.value(), Collections.emptyNavigableSet()).descendingSet();
    }
  }

  Listing list() {
    OptionalLong highest = OptionalLong.empty();
    Map<String, NavigableSet<Long>> epochsOfRuns = new HashMap<>();
    for (String name : Directories.names(path)) {
      Matcher file = ANY.matcher(name);
      if (file.matches()) {
        long number = Long.parseLong(file.group(1));
        highest = OptionalLong.of(Math.max(number, highest.orElse(0)));
        if (file.group(2) != null) {
          epochsOfRuns.computeIfAbsent(file.group(2), _ -> new TreeSet<>()).add(number);
        }
      }
    }
    return new Listing(highest, epochsOfRuns);
  }

  OptionalLong highest() {
    return list().highest();
  }

  /** Deletes the records of a run and their claims. The highest epoch stays, so that its number is not used again. */
  void forget(RunId run) {
    Listing listing = list();
    for (long number : listing.epochsOf(run)) {
      if (number < listing.highest().orElseThrow()) {
        Directories.remove(claimFile(number));
        Directories.remove(recordFile(number, run));
      }
    }
  }
}
