package io.entrain.result.table;

import io.entrain.comparison.FoldScore;
import io.entrain.files.Directories;
import io.entrain.fit.signals.SignalScore;
import io.entrain.perturbation.BatchFolder;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.result.CsvTable;
import io.entrain.result.provenance.NetworkReleases;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.FoldEffects;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The results of a cross-validation as CSV files, with a row for each fit. */
public final class FoldTables {
  /** Name of the table of the scores. */
  public static final String SCORES = "cross-validation.csv";

  /** End of the names of the tables of effects, in the folders of the perturbations and of the scans. */
  public static final String EFFECTS_SUFFIX = "-folds.csv";

  private FoldTables() {}

  /** Writes the scores into the directory of a cross-validation, and returns the file. {@code recording}: its checksum. */
  public static Path writeScores(List<FoldScore> scores, String recording, Path directory) {
    List<SignalScore> signals =
        SignalScore.ofFits(scores.stream().map(fit -> fit.directory().resolve(ProvenanceFile.FIT_SUMMARY)).toList());
    List<String> columns = new ArrayList<>(
        List.of(
            "fold", "seed", "directory", WeightsId.LOOP, WeightsId.DIGEST, "recording_sha256", "trials", "explained", "error",
            "psth_baseline", "determined", "denoised_baseline", "checked", "release"));
    columns.addAll(signals.isEmpty() ? List.of() : List.of("network_bits", "glm_bits", "psth_bits"));
    CsvTable table = new CsvTable(columns.toArray(String[]::new));
    for (int fit = 0; fit < scores.size(); fit++) {
      FoldScore each = scores.get(fit);
      List<Double> bits =
          signals.isEmpty() ? List.of() : List.of(signals.get(fit).network(), signals.get(fit).glm(), signals.get(fit).psth());
      table.add(
          each.fold(), String.valueOf(each.seed()), each.directory().getFileName(), each.checkpointLoop(), each.weightsDigest(), recording,
          each.trials(), each.explained(), each.error(), each.psthBaseline(), each.determined(), each.denoisedBaseline(), each.checked(),
          each.release(), bits);
    }
    return table.write(directory.resolve(SCORES));
  }

  /** The file beside a table of effects that has its document. */
  public static Path documentFile(Path effects) {
    return effects.resolveSibling(String.valueOf(effects.getFileName()).replaceFirst("\\.csv$", ".json"));
  }

  /** The effects of a perturbation on each group. {@code title}: its change and its period, for people. */
  public record Effects(String name, String title, List<FoldEffects> groups) {}

  /** Writes the effects of one perturbation or of a scan into a folder of a cross-validation, and returns the file. */
  public static Path writeEffects(List<Effects> perturbations, Path folder, String name) {
    CsvTable table = new CsvTable(
        "perturbation", "group", "fold", "seed", "directory", WeightsId.LOOP, WeightsId.DIGEST, "neurons", "rate_hz", "change_hz", "low_hz",
        "high_hz", "verdict", "reason", "release", "explanation", "learned", "range_low_hz", "range_high_hz", VerdictTable.BY_CONSTRUCTION,
        "name", "title");
    Map<Path, String> releases = new HashMap<>();
    for (Effects perturbation : perturbations) {
      for (FoldEffects group : perturbation.groups) {
        for (FoldEffects.InFit fit : group.fits()) {
          EffectVerdict effect = fit.effect();
          table.add(
              group.perturbation(), group.group(), fit.fold(), String.valueOf(fit.seed()), fit.directory().getFileName(),
              fit.checkpointLoop(), fit.weightsDigest(), VerdictTable.cells(effect),
              releases.computeIfAbsent(fit.directory(), NetworkReleases::of), effect.explanation(), VerdictTable.word(effect.learned()),
              VerdictTable.lastCells(effect), perturbation.name, perturbation.title);
        }
      }
    }
    Path file = folder.resolve(name + EFFECTS_SUFFIX);
    Directories.create(folder);
    Directories.remove(documentFile(file)); // an interruption must not leave it beside other numbers
    return table.write(file);
  }

  /** The tables of effects in the directory of a cross-validation: those of single perturbations, and then those of scans. */
  public static List<Path> effectFiles(Path directory) {
    return Stream.of(directory.resolve(PerturbationResultsFile.FOLDER), BatchFolder.SCANS.in(directory))
        .flatMap(folder -> Directories.names(folder).stream().filter(name -> name.endsWith(EFFECTS_SUFFIX)).map(folder::resolve)).toList();
  }
}
