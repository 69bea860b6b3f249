package io.entrain.job.learning;

import io.entrain.training.readout.ReadoutScore;
import org.jspecify.annotations.Nullable;

/**
 * How well a spiking network solves a task in single trials. A number that is not known is null.
 *
 * @param r2 the share of the variance of the wanted outputs that its outputs explain, where they are asked
 * @param accuracy the share of right choices; null if the outputs are no choices
 * @param accuracyError its standard error over trials
 * @param rateHz the mean rate of its neurons after the lead-in
 */
public record TaskScore(@Nullable Double r2, @Nullable Double accuracy, @Nullable Double accuracyError, double rateHz) {
  static TaskScore of(ReadoutScore score, double rateHz) {
    ReadoutScore.Accuracy accuracy = score.accuracies().isEmpty() ? null : score.accuracies().getFirst();
    return new TaskScore(
        known(score.r2()), accuracy == null ? null : known(accuracy.share()), accuracy == null ? null : known(accuracy.error()), rateHz);
  }

  private static @Nullable Double known(double value) {
    return Double.isFinite(value) ? value : null;
  }
}
