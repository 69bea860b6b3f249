package io.entrain.verdict;

import io.entrain.perturbation.Estimate;
import java.util.Optional;
import java.util.stream.DoubleStream;

/**
 * What a network predicts for a group of neurons, what undisturbed trials say of it, and the rules that decide.
 * docs/explanation/validation.md shows how they fare.
 *
 * @param rateHz the rate of the group without the perturbation
 * @param predictedHz the change that the network predicts
 * @param forward the change that the linear model derives from the predicted changes of all other neurons
 * @param backward the same with time reversed
 * @param explained the fraction of the mean responses of the group that the perturbed areas account for
 * @param specific the same without the first singular component of the influence, which one shared signal could have made
 */
record Evidence(double rateHz, double predictedHz, Estimate forward, Estimate backward, Estimate explained, double specific) {
  /** A smaller change, relative to the rate, counts as none. */
  private static final double NEGLIGIBLE = 0.025;

  /** Largest ratio of the backward to the forward influence, one standard error included. */
  private static final double MAX_BACKWARD = 0.5;

  /** Least explained fraction, one standard error subtracted. */
  private static final double MIN_EXPLAINED = 0.2;

  /** Least explained fraction without the first component. */
  private static final double MIN_SPECIFIC = 0.04;
  /** Largest factor between the network and the linear model. The latter overstates large changes. */
  private static final double MAX_DISAGREEMENT = 3;

  /** Largest factor between a prediction and a measurement that confirms it. */
  private static final double MAX_ERROR = 2;

  /** Judges the effect of silencing neurons or cutting synapses. */
  Reason ofSilencing() {
    if (isNegligible(predictedHz)) {
      // A strong influence in one direction leaves an artefact of up to 0.4 times its size in the other one.
      boolean exists = forward.isBeyondErrors() && Math.abs(backward.mean()) < 2 * Math.abs(forward.mean());
      if (exists && !isNegligible(forward.mean() / 2)) {
        return Reason.LINEAR_MODEL_DISAGREES;
      }
      return exists && !isSymmetric() && !isExplained() ? Reason.UNRECORDED_INPUTS : Reason.NO_INFLUENCE;
    }
    boolean agrees = isWithin(MAX_DISAGREEMENT, predictedHz / Math.max(-rateHz, forward.mean()));
    return remoteDoubt().orElse(agrees ? Reason.DIRECTED_INFLUENCE : Reason.LINEAR_MODEL_DISAGREES);
  }

  /** Whether single trials show the predicted effect of driven neurons on their neighbours, which may well drive them in turn. */
  boolean showsLocalEffect() {
    return !isNegligible(predictedHz) && hasPredictedSign(forward) && !isSymmetric();
  }

  /** Judges the effect of driving neurons on another area. */
  Reason ofDrivingRemotely() {
    if (isNegligible(predictedHz)) {
      return isExplained() ? Reason.LINEAR_MODEL_DISAGREES : Reason.NO_INFLUENCE;
    }
    return remoteDoubt().orElse(Reason.SIGN_ONLY);
  }

  private Optional<Reason> remoteDoubt() {
    if (backward.isBeyondErrors() && Math.abs(backward.mean()) > 2 * Math.abs(forward.mean())) {
      return Optional.of(Reason.REVERSE_INFLUENCE);
    }
    if (isSymmetric()) {
      return Optional.of(Reason.SHARED_INPUT);
    }
    if (!isExplained()) {
      return Optional.of(Reason.UNRECORDED_INPUTS);
    }
    if (specific < MIN_SPECIFIC) {
      return Optional.of(Reason.SHARED_INPUT);
    }
    return hasPredictedSign(forward) ? Optional.empty() : Optional.of(Reason.LINEAR_MODEL_DISAGREES);
  }

  /** Compares the prediction with trials in which the same neurons were silenced; empty if they are too few to decide. */
  static Optional<Reason> ofRecordedSilencing(double rateHz, double predictedHz, Estimate recordedHz) {
    boolean bothNegligible =
        DoubleStream.of(predictedHz, recordedHz.mean(), recordedHz.error()).allMatch(hz -> Math.abs(hz) <= NEGLIGIBLE * rateHz);
    if (bothNegligible || recordedHz.isBeyondErrors() && isWithin(MAX_ERROR, predictedHz / recordedHz.mean())) {
      return Optional.of(Reason.CONFIRMED);
    }
    Estimate difference = new Estimate(predictedHz - recordedHz.mean(), recordedHz.error());
    return difference.isBeyondErrors() && Math.abs(difference.mean()) > NEGLIGIBLE * rateHz
        ? Optional.of(Reason.CONTRADICTED)
        : Optional.empty();
  }

  /** The same for driven neurons. The strength of the stimulation is not known, so only signs are compared. */
  static Optional<Reason> ofRecordedDriving(double rateHz, double predictedHz, Estimate recordedHz) {
    boolean agrees = Math.signum(recordedHz.mean()) * predictedHz > NEGLIGIBLE * rateHz;
    return recordedHz.isBeyondErrors() ? Optional.of(agrees ? Reason.SIGN_ONLY : Reason.CONTRADICTED) : Optional.empty();
  }

  boolean isExplained() {
    return explained.mean() - explained.error() >= MIN_EXPLAINED;
  }

  private boolean isSymmetric() {
    double inSameDirection = Math.signum(forward.mean()) * backward.mean();
    return forward.isBeyondErrors() && inSameDirection + backward.error() > MAX_BACKWARD * Math.abs(forward.mean());
  }

  private boolean hasPredictedSign(Estimate change) {
    return change.isBeyondErrors() && change.mean() * predictedHz > 0;
  }

  private boolean isNegligible(double changeHz) {
    return Math.abs(changeHz) <= NEGLIGIBLE * rateHz;
  }

  private static boolean isWithin(double factor, double ratio) {
    return ratio >= 1 / factor && ratio <= factor;
  }
}
