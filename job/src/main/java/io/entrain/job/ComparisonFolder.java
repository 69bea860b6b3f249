package io.entrain.job;

import io.entrain.comparison.ComparisonResults;
import io.entrain.files.AtomicFile;
import io.entrain.files.Directories;
import io.entrain.files.Sha256;
import io.entrain.request.CompareRequest;
import io.entrain.result.provenance.ResultInputs;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.result.provenance.StoredResult;
import io.entrain.result.provenance.StoredResults;
import io.entrain.result.table.ComparisonTables;
import io.entrain.training.output.ResultFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides where the files of a comparison go, so that they replace only those of the same request.
 *
 * @param home the folder of the compared trials: the data directory, or the folder of a perturbation
 */
record ComparisonFolder(StoredNetwork network, Path home, CompareRequest request, ResultInputs inputs) {
  /** The folder with a subfolder for each comparison that {@link #home} has no room for. */
  private static final String OTHERS = ResultFiles.OTHER_COMPARISONS;

  /** There, this file names the folder of the last comparison of a test. It is missing if that was the data directory. */
  private static final String LATEST = "latest";

  /** The data directory of a fit has its score. A comparison goes there only if it gives exactly this score again. */
  Path besideFit(ComparisonResults results) {
    boolean ofFit = ResultInputs.ofFit(home).filter(fit -> fit.weights().matches(inputs.weights()) && fit.fold() == inputs.fold())
        .filter(fit -> fit.simulatedTrials() == inputs.simulatedTrials()).isPresent();
    boolean same = ofFit && request.binMs == CompareRequest.DEFAULT_BIN_MS && request.savedIn == null
        && (!Files.exists(home.resolve(StoredResults.COMPARISON)) || ComparisonTables.hasSameScores(home, results));
    return same ? home : separate();
  }

  /** Any other folder keeps its first comparison, until that is stale or is requested again. */
  Path besideOthers() {
    boolean taken = ResultInputs.ofComparison(home)
        .filter(stored -> network.results().stateOf(stored.weights()) != StoredResult.State.STALE)
        .filter(stored -> !stored.recordingSha256().equals(inputs.recordingSha256()) || stored.fold() != inputs.fold() || hasOtherBins())
        .isPresent();
    return taken || request.savedIn != null ? separate() : home;
  }

  private boolean hasOtherBins() {
    return ResultInputs.binMsOfComparison(home).filter(binMs -> binMs != request.binMs).isPresent();
  }

  /** A folder that is named after the recording, and after each option that was given. */
  Path separate() {
    Path trials = request.savedIn;
    String saved = trials == null ? "" : "-saved-" + Sha256.fingerprint(nameOf(trials)).substring(0, 8);
    String bin = request.binMs == CompareRequest.DEFAULT_BIN_MS ? "" : "-bin" + request.binMs;
    return home.resolve(OTHERS).resolve(inputs.recordingSha256() + (request.fold == null ? "" : "-fold" + request.fold) + bin + saved);
  }

  /** A folder in the data directory keeps its name if that is moved. */
  private String nameOf(Path folder) {
    Path directory = home.toAbsolutePath().normalize();
    Path absolute = folder.toAbsolutePath().normalize();
    return (absolute.startsWith(directory) ? directory.relativize(absolute) : absolute).toString();
  }

  /**
   * Replaces the comparison in a folder, and returns the new files. The earlier files go first, and the inputs precede the tables, so a
   * killed process leaves files of one comparison only.
   *
   * @param repeatsFit whether the folder has the same comparison as the score of a fit, which must stay whole at all times
   */
  static List<Path> replace(Path folder, ResultInputs inputs, int binMs, boolean repeatsFit, Supplier<List<Path>> writeTables) {
    if (!repeatsFit) {
      ResultFiles.COMPARISON.removeFrom(folder, List.of());
    }
    Path stated = inputs.writeForComparison(folder, binMs);
    return Stream.concat(writeTables.get().stream(), Stream.of(stated)).toList();
  }

  /** Records which folder has the last comparison. */
  void markAsLatest(Path folder) {
    Path mark = home.resolve(OTHERS).resolve(LATEST);
    if (folder.equals(home)) {
      Directories.remove(mark);
    } else {
      AtomicFile.writeText(mark, folder.getFileName() + "\n");
    }
  }
}
