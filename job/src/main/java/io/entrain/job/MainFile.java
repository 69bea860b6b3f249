package io.entrain.job;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.files.Directories;
import io.entrain.files.HeldResults;
import io.entrain.perturbation.BatchFolder;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.training.TestRunner;
import io.entrain.training.metrics.TestResultsFile;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The file that stands for a stored result. Its place and name say which kind of result that is, so it need not exist. */
public record MainFile(Path path) {
  private static final String HDF5 = ".h5";

  private enum Kind {
    TEST, COMPARISON, FIT, SWEEP, PERTURBATION, SCAN, SCREEN, NONE
  }

  /** The other files of the result that Entrain has written; none if this is no main file. */
  public List<Path> dependentFiles() {
    List<Path> files = switch (kind()) {
      case TEST -> TestRunner.dependentFiles(folder());
      case COMPARISON -> ResultFiles.COMPARISON.in(folder());
      case FIT -> Stream.of(ResultFiles.FIT, ResultFiles.READOUT, ResultFiles.OUTPUTS).flatMap(each -> each.in(folder()).stream()).toList();
      case SWEEP -> ResultFiles.SWEEP_FIGURE.in(folder());
      case PERTURBATION -> PerturbationResultsFile.dependentFiles(path);
      case SCAN -> BatchFolder.SCANS.dependentFiles(path);
      case SCREEN -> BatchFolder.SCREENS.dependentFiles(path);
      case NONE -> List.of();
    };
    return files.stream().filter(other -> !other.equals(path)).toList();
  }

  /** What a call holds to read the result. */
  public HeldResults.Name heldName() {
    return switch (kind()) {
      case TEST, COMPARISON, FIT -> HeldResults.Name.resultsIn(folder());
      case PERTURBATION -> PerturbJob.heldName(Directories.of(folder()), stem());
      case SCREEN -> ScreenJob.heldName(Directories.of(folder()), stem());
      case SCAN, SWEEP, NONE -> HeldResults.Name.of(path);
    };
  }

  /** The folder decides first, because a perturbation or a scan may be called "test". A data directory may have any name, too. */
  private Kind kind() {
    Kind ofFolder = switch (BatchFolder.of(path).orElse(null)) {
      case SCANS -> Kind.SCAN;
      case SCREENS -> Kind.SCREEN;
      case null -> folder().endsWith(PerturbationResultsFile.FOLDER) ? Kind.PERTURBATION : Kind.NONE;
    };
    if (ofFolder != Kind.NONE && !Files.exists(folder().resolve(ConfigLoader.FILE_NAME))) {
      return name().endsWith(HDF5) ? ofFolder : Kind.NONE;
    }
    return switch (name()) {
      case TestResultsFile.NAME -> Kind.TEST;
      case "comparison.csv" -> Kind.COMPARISON;
      case ProvenanceFile.FIT_SUMMARY -> Kind.FIT;
      case "sweep.csv" -> Kind.SWEEP;
      default -> Kind.NONE;
    };
  }

  private Path folder() {
    return Directories.of(path);
  }

  private String name() {
    return String.valueOf(path.getFileName());
  }

  private String stem() {
    return name().substring(0, name().length() - HDF5.length());
  }
}
