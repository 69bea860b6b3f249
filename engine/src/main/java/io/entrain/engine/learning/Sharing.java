package io.entrain.engine.learning;

import io.entrain.config.CovarianceConfig;

/**
 * Which neurons share a P: those with the same plastic inputs, if their initial P is the same, too.
 *
 * @param possible whether neurons share a P at all
 * @param sameSigns whether their initial weights must have the same signs, because the initial P depends on these
 * @param feedForward number of inputs, the first ones, whose signs do not matter
 */
public record Sharing(boolean possible, boolean sameSigns, int feedForward) {
  /** Every neuron has its own P. */
  public static final Sharing NONE = new Sharing(false, false, 0);

  /** Neurons with the same inputs, whatever their weights and P are. */
  public static final Sharing OF_INPUTS = new Sharing(true, false, 0);

  /** Which neurons can share a covariance, or the gain that replaces it. */
  public static Sharing of(CovarianceConfig covariance, InputPenalties penalties) {
    return switch (covariance) {
      case CovarianceConfig.Stored _ -> ofStored(penalties);
      case CovarianceConfig.FromHistory _ -> ofHistory(penalties);
    };
  }

  public static Sharing ofStored(InputPenalties penalties) {
    return new Sharing(true, penalties.penmu() > 0, penalties.feedForward());
  }

  /** Sharing for gains that follow from the history of traces. They depend on the present signs of the weights, unless penmu is zero. */
  public static Sharing ofHistory(InputPenalties penalties) {
    return penalties.penmu() > 0 ? NONE : new Sharing(true, false, penalties.feedForward());
  }
}
