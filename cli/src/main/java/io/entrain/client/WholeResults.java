package io.entrain.client;

import io.entrain.files.Directories;
import io.entrain.perturbation.BatchFolder;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.training.TestRunner;
import io.entrain.training.metrics.TestResultsFile;
import io.entrain.training.output.ResultFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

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
    kept.forEach(name -> withheld.addAll(dependentFiles(staging.resolve(name))));
    List<String> offered = fetched.stream().filter(name -> !withheld.contains(staging.resolve(name))).toList();
    for (String name : offered) {
      Path own = directory.resolve(name);
      List<Path> dependent = kept.contains(name) ? List.of() : dependentFiles(own);
      if (!dependent.isEmpty() && (!Files.exists(own) || Files.mismatch(own, staging.resolve(name)) >= 0)) {
        dependent.forEach(Directories::remove);
        Files.deleteIfExists(own); // so that an interruption does not leave it beside files of the new result
      }
    }
    return offered.stream().filter(name -> !kept.contains(name) || !Files.exists(directory.resolve(name))).toList();
  }

  /** The files that go with a main file, which need not exist. Any other file has none. */
  private static List<Path> dependentFiles(Path file) {
    Path folder = Directories.of(file);
    String name = String.valueOf(file.getFileName());
    if (folder.endsWith(PerturbationResultsFile.FOLDER)) {
      return name.endsWith(".h5") ? PerturbationResultsFile.dependentFiles(file) : List.of();
    }
    List<Path> files = switch (name) {
      case TestResultsFile.NAME -> TestRunner.dependentFiles(folder);
      case "comparison.csv" -> ResultFiles.COMPARISON.in(folder);
      case ProvenanceFile.FIT_SUMMARY ->
          Stream.of(ResultFiles.FIT, ResultFiles.READOUT, ResultFiles.OUTPUTS).flatMap(each -> each.in(folder).stream()).toList();
      case "sweep.csv" -> ResultFiles.SWEEP_FIGURE.in(folder);
      default -> BatchFolder.of(file).map(kind -> kind.dependentFiles(file)).orElse(List.of());
    };
    return files.stream().filter(other -> !other.equals(file)).toList();
  }
}
