package io.entrain.training;

import io.entrain.training.metrics.Validation;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Result of a loop, as shown to users.
 *
 * @param loop from 1
 * @param task from 1
 * @param correlation mean correlation with the targets; null if it was not measured or no neuron has a target
 * @param taskCorrelations the last correlation of each task after this loop; null for those that were not measured yet
 * @param digest digest of all plastic weights, 16 hexadecimal digits
 * @param validation results of the last validation; null: none yet
 */
public record LoopView(
    int loop,
    int task,
    double elapsedSeconds,
    double rateHz,
    @Nullable Double correlation,
    List<@Nullable Double> taskCorrelations,
    String digest,
    @Nullable ValidationView validation) {
  /**
   * Results of validation trials.
   *
   * @param loop the loop that they followed
   */
  public record ValidationView(int loop, Validation.Measure singleTrials, Validation.Measure meanOfTrials, ShareView explained) {
    /** A stored event may lack {@code explained}. */
    public ValidationView {
      explained = Objects.requireNonNullElse(explained, ShareView.NONE);
    }
  }

  /** Share of the variance that all neurons together explain, and its quartiles over neurons; all null if there was only one trial. */
  public record ShareView(@Nullable Double mean, @Nullable Double lowerQuartile, @Nullable Double median, @Nullable Double upperQuartile) {
    static final ShareView NONE = new ShareView(null, null, null, null);

    /** {@code share}: its values may be NaN, which JSON does not have. */
    public static ShareView of(Validation.Measure share) {
      return Double.isNaN(share.mean())
          ? NONE
          : new ShareView(share.mean(), share.lowerQuartile(), share.median(), share.upperQuartile());
    }
  }

  /** A stored event may lack {@code taskCorrelations}. */
  public LoopView {
    taskCorrelations = Objects.requireNonNullElse(taskCorrelations, List.of());
  }

  /** The result of a loop, as the API and commands give it to programs. */
  public static LoopView of(LoopSummary loop) {
    return new LoopView(
        loop.loop(),
        loop.task() + 1,
        loop.elapsedSeconds(),
        loop.rateHz(),
        number(loop.correlation()),
        loop.correlations().last().stream().map(LoopView::number).toList(),
        HexFormat.of().toHexDigits(loop.digest()),
        validationOf(loop));
  }

  /** Null if there was no validation, or if no neuron has a correlation. */
  private static @Nullable ValidationView validationOf(LoopSummary loop) {
    Validation validation = loop.validation();
    return validation == null || Double.isNaN(validation.singleTrials().mean() + validation.meanOfTrials().mean())
        ? null
        : new ValidationView(
            loop.loop(), validation.singleTrials(), validation.meanOfTrials(), ShareView.of(validation.explained()));
  }

  /** JSON has no NaN. */
  private static @Nullable Double number(double value) {
    return Double.isNaN(value) ? null : value;
  }

  /** The same result with the validation of an earlier loop, if this loop was not validated. */
  public LoopView after(@Nullable LoopView before) {
    return validation != null || before == null
        ? this
        : new LoopView(loop, task, elapsedSeconds, rateHz, correlation, taskCorrelations, digest, before.validation);
  }
}
