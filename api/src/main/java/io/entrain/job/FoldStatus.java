package io.entrain.job;

import io.entrain.comparison.FoldScore;
import java.nio.file.Path;
import java.util.List;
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

  private static FoldStatus of(CrossValidationPlan.Fit fit, CrossValidationPlan plan) {
    return new FoldStatus(
        String.valueOf(fit.directory().getFileName()), FoldOutcome.stored(fit, plan.spec().loops()).map(FoldOutcome::score).orElse(null));
  }
}
