package io.entrain.job.fit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.checkpoint.WeightsId;
import io.entrain.comparison.FoldScore;
import io.entrain.provenance.StoredResult;
import io.entrain.provenance.StoredResults;
import io.entrain.report.ReportData;
import io.entrain.table.FoldTables;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How far a fit of a cross-validation is.
 *
 * @param name that of its directory
 * @param score null until it is complete
 */
public record FoldStatus(String name, @Nullable FoldScore score) {
  /** Reads the fits in a directory, which may still be running; empty if it holds no cross-validation. */
  public static List<FoldStatus> in(Path directory) {
    return CrossValidationPlan.read(directory).stream().flatMap(plan -> plan.fits(directory).stream().map(fit -> of(fit, plan))).toList();
  }

  /** What a page shows of the cross-validation in a directory. */
  public static ObjectNode page(Path directory, ReportData data) {
    List<FoldStatus> fits = in(directory);
    return data.study(
        directory, fits.stream().map(FoldStatus::name).toList(), fits.stream().flatMap(fit -> Stream.ofNullable(fit.score)).toList());
  }

  private static FoldStatus of(CrossValidationPlan.Fit fit, CrossValidationPlan plan) {
    Optional<FoldScore> score = FoldOutcome.stored(fit, plan.spec().loops()).map(FoldOutcome::score).or(() -> ofEarlierRelease(fit));
    return new FoldStatus(String.valueOf(fit.directory().getFileName()), score.orElse(null));
  }

  /** Release 0.5.0 kept the scores only in the table of the cross-validation. */
  private static Optional<FoldScore> ofEarlierRelease(CrossValidationPlan.Fit fit) {
    return FoldTables.readEarlierScore(fit.fold(), fit.seed(), fit.directory()).filter(
        score -> Files.isDirectory(fit.directory()) && StoredResults.in(fit.directory())
            .stateOf(new WeightsId(score.checkpointLoop(), score.weightsDigest())) == StoredResult.State.CURRENT)
        .map(score -> FoldOutcome.described(score, fit.directory()));
  }
}
