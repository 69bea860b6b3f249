package io.entrain.table;

import io.entrain.attributes.AttributeCsv;
import io.entrain.attributes.AttributeTable;
import io.entrain.checkpoint.WeightsId;
import io.entrain.comparison.FoldScore;
import io.entrain.files.Directories;
import io.entrain.perturbation.PerturbationChoice;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.provenance.NetworkReleases;
import io.entrain.verdict.EffectVerdict;
import io.entrain.verdict.FoldEffects;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** The results of a cross-validation as CSV files, with a row for each fit. */
public final class FoldTables {
  /** Name of the table of the scores. */
  public static final String SCORES = "cross-validation.csv";

  /** End of the names of the tables of effects, in the folder of the perturbations. */
  public static final String EFFECTS_SUFFIX = "-folds.csv";

  private FoldTables() {}

  /** Writes the scores into the directory of a cross-validation, and returns the file. {@code recording}: its checksum. */
  public static Path writeScores(List<FoldScore> scores, String recording, Path directory) {
    CsvTable table = new CsvTable(
        "fold", "seed", "directory", WeightsId.LOOP, WeightsId.DIGEST, "recording_sha256", "trials", "explained", "error", "baseline",
        "determined", "denoised_baseline", "checked", "release");
    for (FoldScore each : scores) {
      table.add(
          each.fold(), String.valueOf(each.seed()), each.directory().getFileName(), each.checkpointLoop(), each.weightsDigest(), recording,
          each.trials(), each.explained(), each.error(), each.baseline(), each.determined(), each.denoisedBaseline(), each.checked(),
          each.release());
    }
    return table.write(directory.resolve(SCORES));
  }

  /** The score of a fit in the table beside its directory, if that is a table of release 0.5.0, which has no denoised baseline. */
  public static Optional<FoldScore> readEarlierScore(int fold, long seed, Path fit) {
    Path file = fit.resolveSibling(SCORES);
    AttributeTable table = Files.exists(file) ? AttributeCsv.read(file) : AttributeTable.ofRows(0);
    return IntStream.range(0, table.has("denoised_baseline") ? 0 : table.rows()).filter(row -> fit.endsWith(table.text("directory", row)))
        .mapToObj(row -> {
          ToDoubleFunction<String> number = column -> Double.parseDouble(table.textOr(column, row, "NaN"));
          return new FoldScore(
              fold, seed, fit, (int) number.applyAsDouble(WeightsId.LOOP), table.text(WeightsId.DIGEST, row),
              (int) number.applyAsDouble("trials"), number.applyAsDouble("explained"), number.applyAsDouble("error"),
              number.applyAsDouble("baseline"), Boolean.parseBoolean(table.text("determined", row)));
        }).findFirst();
  }

  /** Writes the effects of one perturbation into the directory of a cross-validation, and returns the file. */
  public static Path writeEffects(List<FoldEffects> groups, PerturbationChoice choice, Path directory) {
    CsvTable table = new CsvTable(
        "perturbation", "group", "fold", "seed", "directory", WeightsId.LOOP, WeightsId.DIGEST, "neurons", "rate_hz", "change_hz", "low_hz",
        "high_hz", "verdict", "reason", "release", "explanation", "learned");
    Map<Path, String> releases = new HashMap<>();
    for (FoldEffects group : groups) {
      for (FoldEffects.InFit fit : group.fits()) {
        EffectVerdict effect = fit.effect();
        table.add(
            group.perturbation(), group.group(), fit.fold(), String.valueOf(fit.seed()), fit.directory().getFileName(),
            fit.checkpointLoop(), fit.weightsDigest(), effect.neurons(), effect.rateHz(), effect.changeHz(), effect.lowHz(),
            effect.highHz(), VerdictTable.name(effect.verdict()), VerdictTable.name(effect.reason()),
            releases.computeIfAbsent(fit.directory(), NetworkReleases::of), effect.explanation(), effect.learned() ? "yes" : "no");
      }
    }
    Path file = PerturbationResultsFile.file(directory, choice).resolveSibling(choice.fileName() + EFFECTS_SUFFIX);
    Directories.create(Directories.of(file));
    return table.write(file);
  }
}
