package io.entrain.comparison;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The baselines of a comparison; null if there is none.
 *
 * @param mean the smoothed PSTH of the training trials, or for a perturbation the learned responses
 * @param denoised the best estimate from the training trials, by which a network is judged
 */
public record Baselines(@Nullable Baseline mean, @Nullable Baseline denoised) {
  public static final Baselines NONE = new Baselines(null, null);

  /** Without a denoised baseline. */
  public static Baselines of(Optional<? extends Baseline> mean) {
    return new Baselines(mean.orElse(null), null);
  }
}
