package io.entrain;

import io.entrain.comparison.VarianceShare;

/**
 * How much of the recorded responses a network explains in a group of trials and neurons. Shares are fractions; NaN if they are not known.
 *
 * @param trials {@code held out}, {@code fitted} or {@code all}; {@code fold K} and {@code other} if it is not known which were learned
 * @param neurons {@code all}, the role of the neurons in training, their area, or their session
 * @param explainable the share of the variance of the recorded mean responses that is not noise
 * @param explained the share of this explainable variance that the network explains
 * @param error the standard error of {@code explained}, over neurons and conditions
 * @param psthBaseline the share that is explained without a network, by the mean of the fitted trials
 * @param denoisedBaseline the same for their denoised estimate; judge the network by this one
 * @param differenceError the paired standard error of {@link #denoisedDifference}, over recorded and simulated trials; NaN without a signal
 */
public record Score(
    String trials, String neurons, double explainable, double explained, double error, double psthBaseline, double denoisedBaseline,
    double differenceError) {
  static Score of(VarianceShare share) {
    return new Score(
        share.trials(), share.neurons(), share.explainable().value(), share.explained().value(), share.explained().error(),
        share.explainedByMean().value(), share.explainedByDenoised().value(), share.reportedDifference().error());
  }

  /** The share of the network minus that of the denoised baseline. It depends far less on the held-out trials than either share. */
  public double denoisedDifference() {
    return explained - denoisedBaseline;
  }
}
