package io.entrain.job.fit;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.entrain.comparison.FoldScore;
import io.entrain.config.ConfigException;
import io.entrain.engine.linalg.Vectors;
import io.entrain.fit.method.FitMethod;
import io.entrain.fit.signals.SignalScore;
import io.entrain.job.JobContext;
import io.entrain.perturbation.Estimate;
import io.entrain.request.CompareRequest;
import io.entrain.result.Document;
import io.entrain.result.provenance.NetworkReleases;
import io.entrain.result.provenance.ProvenanceFile;
import io.entrain.result.provenance.StoredNetwork;
import io.entrain.result.table.FoldMeans;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares the stored scores of two cross-validations of one recording, fold by fold. Writes no files. */
public final class CompareFoldsJob {
  /**
   * The scores of both cross-validations, with their standard errors over folds.
   *
   * @param difference that of the first minus that of the other one. Its error is paired, so the noise that both share cancels
   */
  public record Result(
      Path directory, Path otherDirectory, Estimate explained, Estimate otherExplained, Estimate difference, List<FoldMeans.Pair> folds,
      Measure measure) {
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public Document document() {
      return CompareFoldsDocument.of(this);
    }
  }

  /** What the scores are. */
  public enum Measure {
    /** The noise-corrected R^2, as a fraction. */
    EXPLAINED_VARIANCE,
    /** The score of networks that have learned signals. */
    BITS_PER_SPIKE
  }

  private CompareFoldsJob() {}

  /** {@code request}: its directory and its recording are both complete cross-validations. */
  public static Result run(CompareRequest request, JobContext context) {
    Path first = request.directory;
    if (request.recording == null || !(DirectoryIdentity.of(request.recording) instanceof DirectoryIdentity.Study)) {
      throw new ConfigException(
          first + ": is a cross-validation; name another one to compare it with, or name one of its fits in place of it");
    }
    if (request.fold != null || request.perturbation != null || request.savedIn != null || request.binMs != CompareRequest.DEFAULT_BIN_MS) {
      throw new ConfigException("`bin`, `fold`, `perturbation`, `saved_in`: apply to one network; cross-validations keep their scores");
    }
    Path other = request.recording;
    return context.run(_ -> compare(first, other));
  }

  private static Result compare(Path first, Path other) {
    CrossValidationPlan ownPlan = CrossValidationPlan.read(first).orElseThrow();
    CrossValidationPlan otherPlan = CrossValidationPlan.read(other).orElseThrow();
    if (!ownPlan.recording().equals(otherPlan.recording())) {
      throw new ConfigException(
          "%s and %s: have learned different recordings, so their folds cannot be paired; use one converted file for both"
              .formatted(first, other));
    }
    List<FoldScore> ownFits = scores(first, ownPlan);
    List<FoldScore> otherFits = scores(other, otherPlan);
    if (!FitMethod.of(StoredNetwork.in(ownFits.getFirst().directory()).config()).learnsMeanResponses()) {
      double[] ownBits = bitsOfFolds(ownFits);
      double[] otherBits = bitsOfFolds(otherFits);
      double[] differences = Vectors.difference(ownBits, otherBits);
      List<FoldMeans.Pair> pairs = IntStream.range(0, differences.length)
          .mapToObj(fold -> new FoldMeans.Pair(fold + 1, ownBits[fold], otherBits[fold], differences[fold])).toList();
      return new Result(
          first, other, Estimate.of(ownBits), Estimate.of(otherBits), Estimate.of(differences), pairs, Measure.BITS_PER_SPIKE);
    }
    FoldMeans own = FoldMeans.of(ownFits);
    FoldMeans others = FoldMeans.of(otherFits);
    if (!own.hasSameTrials(others)) {
      throw new ConfigException(
          "%s and %s: were scored in different conditions or times, so their scores cannot be compared".formatted(first, other));
    }
    return new Result(first, other, own.explained(), others.explained(), own.minus(others), own.pairs(others), Measure.EXPLAINED_VARIANCE);
  }

  /** The score of the networks in single trials, averaged over the seeds of each fold. */
  private static double[] bitsOfFolds(List<FoldScore> fits) {
    ToDoubleFunction<FoldScore> bits =
        fit -> SignalScore.read(fit.directory().resolve(ProvenanceFile.FIT_SUMMARY)).map(SignalScore::network).orElse(Double.NaN);
    return fits.stream().collect(Collectors.groupingBy(FoldScore::fold, TreeMap::new, Collectors.averagingDouble(bits))).values().stream()
        .mapToDouble(Double::doubleValue).toArray();
  }

  private static List<FoldScore> scores(Path directory, CrossValidationPlan plan) {
    List<CrossValidationPlan.Fit> fits = plan.fits(directory);
    List<FoldOutcome> outcomes = fits.stream().map(
        fit -> FoldOutcome.stored(fit, plan.spec().loops).orElseThrow(
            () -> new ConfigException(fit.directory() + ": has no current score; run 'entrain cross-validate' for " + directory)))
        .toList();
    NetworkReleases.mixture(fits.stream().map(CrossValidationPlan.Fit::directory).toList()).ifPresent(reason -> {
      throw new ConfigException(directory + ": " + reason);
    });
    return outcomes.stream().map(FoldOutcome::score).toList();
  }
}
