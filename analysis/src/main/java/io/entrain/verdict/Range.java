package io.entrain.verdict;

import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.GroupEffect;

/** The range of a change of a rate, and the rules by which a recorded one judges a network. */
record Range(double lowHz, double highHz) {
  static final Range NONE = new Range(Double.NaN, Double.NaN);

  /** Half of the width of a 95 % interval. */
  static final double STANDARD_ERRORS = 1.96;

  /** An effect counts as determined if it is known to this fraction of the rate. */
  static final double PRECISION = 0.1;

  /** A network agrees with a recorded change if it misses at most this fraction of it. */
  private static final double MAX_ERROR = 0.25;

  /** A smaller change, relative to the rate, counts as none. */
  private static final double NEGLIGIBLE = 0.025;

  static Range around(double centreHz, double marginHz) {
    return new Range(centreHz - marginHz, centreHz + marginHz);
  }

  double centreHz() {
    return (lowHz + highHz) / 2;
  }

  double marginHz() {
    return (highHz - lowHz) / 2;
  }

  /** By how much a change in a network lies beyond those that agree with this recorded range; at most 0 if it agrees. */
  double missedByHz(double changeHz, double rateHz) {
    double toleranceHz = Math.max(marginHz(), Math.max(MAX_ERROR * Math.abs(centreHz()), NEGLIGIBLE * rateHz));
    return Math.abs(changeHz - centreHz()) - toleranceHz;
  }

  /** What this recorded range says of the effect of silencing the same neurons in a network. */
  Reason ofSilencing(GroupEffect effect) {
    double missedHz = missedByHz(effect.changeHz().mean(), effect.rateHz());
    if (missedHz > STANDARD_ERRORS * effect.changeHz().error()) {
      return Reason.CONTRADICTED;
    }
    boolean informative = lowHz * highHz > 0 || marginHz() <= PRECISION * effect.rateHz();
    return missedHz <= 0 && informative ? Reason.CONFIRMED : Reason.INCONCLUSIVE;
  }

  /** The same for driven neurons. The strength of the stimulation is not known, so only signs are compared, and these must be clear. */
  Reason ofDriving(GroupEffect effect) {
    if (!new Estimate(centreHz(), marginHz() / STANDARD_ERRORS).isBeyondErrors()) {
      return Reason.INCONCLUSIVE;
    }
    double inSameDirectionHz = Math.signum(centreHz()) * effect.changeHz().mean();
    if (inSameDirectionHz <= NEGLIGIBLE * effect.rateHz()) {
      return Reason.CONTRADICTED;
    }
    return inSameDirectionHz > STANDARD_ERRORS * effect.changeHz().error() ? Reason.SIGN_ONLY : Reason.INCONCLUSIVE;
  }
}
