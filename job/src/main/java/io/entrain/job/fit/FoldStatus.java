package io.entrain.job.fit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.comparison.FoldScore;
import io.entrain.result.report.ReportData;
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
    Optional<FoldScore> score = FoldOutcome.stored(fit, plan.spec().loops).map(FoldOutcome::score);
    return new FoldStatus(String.valueOf(fit.directory().getFileName()), score.orElse(null));
  }
}
