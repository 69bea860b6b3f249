package io.entrain.job.fit;

import com.fasterxml.jackson.databind.JsonNode;
import io.entrain.comparison.FoldScore;
import io.entrain.comparison.VarianceShare;
import io.entrain.config.upgrade.EarlierResults;
import io.entrain.files.AtomicFile;
import io.entrain.files.DataFileException;
import io.entrain.files.Json;
import io.entrain.job.Warning;
import io.entrain.job.fit.CrossValidationPlan.Fit;
import io.entrain.result.provenance.NetworkReleases;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.ResultInputs;
import io.entrain.result.provenance.StoredResult;
import io.entrain.result.provenance.StoredResults;
import io.entrain.training.checkpoint.WeightsId;
import io.entrain.verdict.ConnectivityCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a cross-validation keeps of a complete fit. It is stored in the directory of the fit, so that neither a repeated job nor another
 * node scores the fit again.
 */
record FoldOutcome(int formatVersion, FoldScore score, List<Warning> warnings) {
  private static final String FILE = "fold-score.json";
  private static final int FORMAT_VERSION = 2;

  /** Stores the outcome of a fit that is complete. */
  static FoldOutcome store(Fit fit, FitJob.Result result) {
    FoldScore score = described(score(fit, result), fit.directory());
    FoldOutcome outcome = new FoldOutcome(FORMAT_VERSION, copy(score, Path.of("."), score.checked(), score.release()), result.warnings());
    AtomicFile.writeText(fit.directory().resolve(FILE), Json.exactText(outcome) + "\n");
    return outcome.with(score);
  }

  /** The stored outcome, if the fit is complete with this limit of loops, and still has the weights that were scored. */
  static Optional<FoldOutcome> stored(Fit fit, @Nullable Integer loops) {
    Path directory = fit.directory();
    FoldOutcome outcome;
    try {
      outcome = Json.readExact(EarlierResults.foldScore(directory.resolve(FILE)).toString(), FoldOutcome.class);
    } catch (IllegalArgumentException | DataFileException _) {
      return Optional.empty(); // the fit is scored again
    }
    boolean valid = outcome.formatVersion == FORMAT_VERSION && FitPlan.read(directory).filter(plan -> plan.hasResultFor(loops)).isPresent()
        && StoredResults.in(directory).stateOf(outcome.weights()) == StoredResult.State.CURRENT;
    return valid ? Optional.of(outcome.with(described(outcome.score, directory))) : Optional.empty();
  }

  private WeightsId weights() {
    return new WeightsId(score.checkpointLoop(), score.weightsDigest());
  }

  private FoldOutcome with(FoldScore other) {
    return new FoldOutcome(formatVersion, other, warnings);
  }

  /** Adds to a score what the other files of its fit say. */
  private static FoldScore described(FoldScore score, Path directory) {
    return copy(score, directory, score.determined() || wasChecked(directory), NetworkReleases.of(directory));
  }

  private static boolean wasChecked(Path directory) {
    try {
      JsonNode summary = Json.readExact(Files.readString(directory.resolve(ProvenanceFile.FIT_SUMMARY)), JsonNode.class);
      return ConnectivityCheck.ofSummary(summary) != ConnectivityCheck.NOT_POSSIBLE;
    } catch (IOException | IllegalArgumentException _) {
      return false;
    }
  }

  private static FoldScore copy(FoldScore score, Path directory, boolean checked, String release) {
    return new FoldScore(
        score.fold(), score.seed(), directory, score.checkpointLoop(), score.weightsDigest(), score.trials(), score.explained(),
        score.error(), score.psthBaseline(), score.determined(), score.denoisedBaseline(), checked, release);
  }

  private static FoldScore score(Fit fit, FitJob.Result result) {
    FitJob.Evaluation evaluation = result.evaluation().orElseThrow();
    String digest = ResultInputs.ofFit(fit.directory()).orElseThrow().weightsDigest();
    if (evaluation.comparison().isEmpty()) { // the summary of the fit has its score in single trials
      return new FoldScore(
          fit.fold(), fit.seed(), fit.directory(), evaluation.loop(), digest, evaluation.signals().orElseThrow().trials(), Double.NaN,
          Double.NaN, Double.NaN, false, Double.NaN, false, "");
    }
    VarianceShare share = evaluation.comparison().get().results().score();
    boolean known = share.hasReportedScore();
    return new FoldScore(
        fit.fold(), fit.seed(), fit.directory(), evaluation.loop(), digest, share.trialCount(),
        known ? share.explained().value() : Double.NaN, known ? share.explained().error() : Double.NaN,
        known ? share.explainedByMean().value() : Double.NaN, evaluation.determined(),
        known ? share.explainedByDenoised().value() : Double.NaN, evaluation.determined(), "");
  }
}
