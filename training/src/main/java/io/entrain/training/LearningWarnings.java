package io.entrain.training;

import io.entrain.config.CovarianceConfig;
import io.entrain.config.ExperimentConfig;
import io.entrain.config.NumericsConfig;
import io.entrain.training.metrics.ExplainedSum;
import io.entrain.training.metrics.PartSummary;
import io.entrain.training.metrics.Validation;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Warns if the learning of a run goes wrong. Not thread-safe. */
public final class LearningWarnings {
  /** A network has learned nothing if it stays below this correlation in training, and explains less than this share without it. */
  private static final double MIN_CORRELATION = 0.15;
  private static final double MIN_EXPLAINED = 0.05;

  private final RunawayRates rates = new RunawayRates();
  private boolean responseReported;

  /**
   * Returns the warnings after a loop, one line each; usually none.
   *
   * @param shards summaries of all shards of the network
   */
  public List<String> after(PlannedLoop planned, LoopSummary loop, List<PartSummary> shards, ExperimentConfig config) {
    Optional<String> runaway = planned.guided() ? Optional.empty() : rates.after(loop, ResponseCheck.remedy(config));
    return Stream
        .of(
            saturation(loop.loop(), shards, config.numerics()), runaway, response(loop, shards, config),
            nothingLearned(planned, loop, shards, config))
        .flatMap(Optional::stream).toList();
  }

  /**
   * Covariances P that are stored as integers have exceeded their format. P fits at first, and never grows in exact arithmetic. So the
   * reason is that it was rounded too coarsely.
   */
  private Optional<String> saturation(int loop, List<PartSummary> shards, NumericsConfig numerics) {
    long saturated = shards.stream().mapToLong(PartSummary::saturated).sum();
    if (saturated == 0 || !(numerics.covariance() instanceof CovarianceConfig.Stored stored)) {
      return Optional.empty();
    }
    return Optional.of(
        "loop %d: numbers of the covariance P exceeded the range of %s %d %s, because P is rounded too coarsely; learning may fail;"
            .formatted(loop, stored.format().name().toLowerCase(Locale.ROOT), saturated, saturated == 1 ? "time" : "times")
            + " use PPrecision = float32, or a larger PScale");
  }

  private static ExplainedSum explained(List<PartSummary> shards) {
    return shards.stream().map(PartSummary::validation).filter(Objects::nonNull).map(Validation.Sums::explained)
        .reduce(ExplainedSum.NONE, ExplainedSum::plus);
  }

  private static Optional<String> nothingLearned(PlannedLoop planned, LoopSummary loop, List<PartSummary> shards, ExperimentConfig config) {
    boolean due =
        planned.last() && ResponseCheck.isDue(loop.loop(), loop.correlations().tasks()) && !config.dynamics().learning().benchmark();
    double correlation = loop.correlations().mean();
    return due && correlation < MIN_CORRELATION && !(explained(shards).share() >= MIN_EXPLAINED)
        ? Optional.of(
            String.format(
                Locale.ROOT,
                "loop %d: the network has learned hardly anything: the correlation with its targets is %.2f. See the warnings of init "
                    + "and of"
                    + " earlier loops, and Troubleshooting in the manual",
                loop.loop(), correlation))
        : Optional.empty();
  }

  /** The same verdict is reported once. */
  private Optional<String> response(LoopSummary loop, List<PartSummary> shards, ExperimentConfig config) {
    if (!ResponseCheck.isDue(loop.loop(), loop.correlations().tasks())) {
      return Optional.empty();
    }
    return ResponseCheck.verdict(explained(shards), config).filter(_ -> !responseReported).map(verdict -> {
      responseReported = true;
      return "loop " + loop.loop() + ": " + verdict;
    });
  }
}
