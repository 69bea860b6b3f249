package io.entrain.fit.coupling;

import io.entrain.engine.linalg.BitSets;
import io.entrain.recordings.TrialSplit;
import java.util.Arrays;

/**
 * The residuals of the trials that judge weights. Their mean responses and slow changes are estimated from these trials alone. Those of
 * the training trials would bring in the fluctuations to which the weights were fitted, most of all beside a block of held-out trials.
 */
final class HeldOutResiduals {
  /** Fewer independent trials do not show how much a prediction differs from trial to trial. */
  private static final int MIN_DEGREES_OF_FREEDOM = 3;

  private final ExpectedCounts expected;
  private final int[] trials;
  private final int[] targets;
  private final JitterControl jitter;

  /** {@code targets}: the neurons that are predicted. */
  HeldOutResiduals(BinnedTrials all, TrialSplit.Fold fold, int[] targets) {
    expected = new ExpectedCounts(all, BitSets.of(Arrays.stream(fold.validation()))::get);
    trials = expected.fittedTrials();
    this.targets = targets;
    jitter = new JitterControl(all, fold, targets, expected);
  }

  /** Whether the trials are enough to judge weights. The only trial of a task is its own mean, and does not count. */
  boolean suffice() {
    return degreesOfFreedom() >= MIN_DEGREES_OF_FREEDOM;
  }

  private int degreesOfFreedom() {
    return trials.length - expected.components().size();
  }

  /**
   * The factor by which a standard error over these trials is larger than that over independent ones. Trials depend on each other because
   * they share spikes, and because their own mean was subtracted.
   */
  double errorFactor() {
    double repetitions = expected.repetitions();
    return Math.sqrt(repetitions * (trials.length - 1) / (trials.length - repetitions) * trials.length / degreesOfFreedom());
  }

  ExpectedCounts expected() {
    return expected;
  }

  int[] trials() {
    return trials;
  }

  int[] targets() {
    return targets;
  }

  JitterControl jitter() {
    return jitter;
  }
}
