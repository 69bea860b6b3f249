package io.entrain.job;

/**
 * What limits the result of a fit, and what to do about it.
 *
 * @param limit what limits the result
 * @param text a sentence or two, in which the names of options stand between backticks
 */
public record FitVerdict(Limit limit, String text) {
  /** The share of the variance by which a network may differ from its baseline and still be as good. */
  public static final double MAX_DIFFERENCE = 0.05;

  /** What can limit how much a network explains. */
  public enum Limit {
    /** Nothing can be said, because noise hides the responses. */
    NOISE,
    /** No trials were held out, so there is no baseline. */
    NOTHING_HELD_OUT,
    /** Too few trials: the result depends on which of them are held out. */
    TRIALS,
    /** The baseline explains hardly more than the network. */
    RECORDING,
    /** The trials are not aligned to the event that the neurons follow. */
    ALIGNMENT,
    /** The network is below the baseline, and keeps couplings. That they are the cause is not shown. */
    COUPLINGS,
    /** Much of what is missing is in a few neurons. */
    NEURONS,
    /** The network is below the baseline with the inputs that it has. That they are the cause is not shown. */
    INPUTS,
    /** The held-out trials are a contiguous block of a recording that drifts. */
    DRIFT
  }
}
