package io.entrain.client;

import io.entrain.files.Directories;
import io.entrain.job.MainFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Sees to it that all files of a result come from the side from which its main file comes. Only files that Entrain has written count.
 *
 * @param staging the folder with all fetched files
 * @param directory the local directory
 */
record WholeResults(Path staging, Path directory) {
  /**
   * Deletes the local files of the results that are about to be replaced, and returns the fetched files that are to be moved into place.
   *
   * @param kept the fetched files that have changed only on this machine
   */
  List<String> makeRoom(List<String> fetched, Collection<String> kept) throws IOException {
    Set<Path> withheld = new HashSet<>();
    kept.forEach(name -> withheld.addAll(new MainFile(staging.resolve(name)).dependentFiles()));
    List<String> offered = fetched.stream().filter(name -> !withheld.contains(staging.resolve(name))).toList();
    for (String name : offered) {
      Path own = directory.resolve(name);
      List<Path> dependent = kept.contains(name) ? List.of() : new MainFile(own).dependentFiles();
      if (!dependent.isEmpty() && (!Files.exists(own) || Files.mismatch(own, staging.resolve(name)) >= 0)) {
        dependent.forEach(Directories::remove);
        Files.deleteIfExists(own); // so that an interruption does not leave it beside files of the new result
      }
    }
    return offered.stream().filter(name -> !kept.contains(name) || !Files.exists(directory.resolve(name))).toList();
  }
}
