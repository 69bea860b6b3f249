package io.entrain.comparison;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.SessionPart;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How much of the recorded responses a network explains: in trials that it was fitted to and in others, for neurons that were trained and
 * for others. The components are the fields of the JSON that {@code entrain compare} prints.
 *
 * @param trials which trials
 * @param neurons which neurons
 * @param explainable share of the variance of the recorded mean responses that is not noise, in tasks with several of these trials
 * @param explained share of this explainable variance that the network explains
 * @param explainedByMean share that the mean of the fitted trials explains; NaN if these are no held-out trials
 * @param explainedByDenoised the same for the denoised estimate from the fitted trials
 * @param denoisedDifference the share of the network minus that of the denoised estimate, with its paired standard error over trials
 * @param ofTotal what a cross-validation sums over folds
 */
public record VarianceShare(
    String trials, int trialCount, String neurons, int neuronCount, Share explainable, Share explained, Share explainedByMean,
    Share explainedByDenoised, Share denoisedDifference, @JsonIgnore OfTotal ofTotal) {
  public static final String HELD_OUT = "held out";

  private static final double MIN_OF_BASELINE = 0.7;

  /**
   * A share of variance, over all neurons and tasks, and its standard error, which is estimated from the pairs of a neuron and a task. NaN
   * if it is not defined: noise hides all variance, the network has only one trial, or no task was recorded more than once.
   */
  public record Share(double value, double error) {
    static final Share UNKNOWN = new Share(Double.NaN, Double.NaN);

    /** A share that is uncertain by this or more says nothing. */
    private static final double MOST_ERROR = 0.5;

    /** Whether the share says anything. Its error may be unknown, as for a single neuron. */
    public boolean isKnown() {
      return Double.isFinite(value) && !(error >= MOST_ERROR);
    }

    /** Whether it stands out from the noise, by two standard errors. */
    public boolean standsOut() {
      return value > 2 * error;
    }

    /** The ratio of two sums, and its standard error over their terms. */
    public static Share of(double[] parts, double[] wholes) {
      double whole = Vectors.sum(wholes);
      if (!(whole > 0)) {
        return UNKNOWN;
      }
      double share = Vectors.sum(parts) / whole;
      double squares = IntStream.range(0, parts.length).mapToDouble(i -> parts[i] - share * wholes[i]).map(value -> value * value).sum();
      return new Share(share, Math.sqrt(squares * parts.length / (parts.length - 1.0)) / whole);
    }
  }

  /** The explained variances as shares of the total one. Unlike the scores, they exist also if no variance is explainable. */
  public record OfTotal(double network, double mean, double denoised) {}

  /** The same share under another name of its trials. */
  public VarianceShare withTrials(String name) {
    return new VarianceShare(
        name, trialCount, neurons, neuronCount, explainable, explained, explainedByMean, explainedByDenoised, denoisedDifference, ofTotal);
  }

  /** The share by which a network is judged: that of the denoised baseline, or of the mean if that is not known. */
  public Share baseline() {
    return explainedByDenoised.isKnown() ? explainedByDenoised : explainedByMean;
  }

  /**
   * Whether the difference to the denoised baseline says anything. Without a signal, it is noise divided by noise, and a negative baseline
   * is no standard.
   */
  public boolean hasDifference() {
    return hasSignal() && explainedByDenoised.isKnown() && !hasNegativeBaseline() && Double.isFinite(denoisedDifference.value());
  }

  /** The difference to the denoised baseline as people are shown it: NaN unless it says anything. */
  public Share reportedDifference() {
    return hasDifference() ? denoisedDifference : Share.UNKNOWN;
  }

  /** Whether no baseline predicts the held-out trials better than a constant rate, so that they cannot judge a network. */
  public boolean hasNegativeBaseline() {
    return baseline().value() <= 0 && !(explainedByDenoised.value() > 0);
  }

  /** Whether the score says anything. A runaway makes its error large, so it also counts wherever the baseline is known. */
  public boolean hasScore() {
    return explained.isKnown() || (Double.isFinite(explained.value()) && baseline().isKnown());
  }

  /** Whether the score is shown, and enters the mean of a cross-validation. A poor one is shown however uncertain it is. */
  public boolean hasReportedScore() {
    return hasSignal() && (hasScore() || isPoor());
  }

  /** Whether the network clearly explains much less of held-out trials than the baseline does. */
  public boolean isPoor() {
    return isPoor(0);
  }

  /**
   * The same if the explained share differs this much between folds. A few neurons that fire far too much make the error of the network as
   * large as its loss, so that error counts only up to the error of the baseline.
   */
  public boolean isPoor(double spread) {
    double error = Math.max(spread, Math.min(explained.error(), baseline().error()));
    return hasSignal() && baseline().value() > 0 && explained.value() + error < MIN_OF_BASELINE * baseline().value();
  }

  /** Whether the responses stand out from the noise. */
  public boolean hasSignal() {
    return explainable.standsOut();
  }

  /**
   * The share of the variance of the recorded mean responses that is not noise, over all neurons and tasks with several trials. NaN if
   * there are none.
   *
   * @param binMs width of the bins in which responses are counted, ms
   */
  public static Share explainable(List<SessionTrials> sessions, double binMs) {
    List<double[]> variances = SessionPart.map(sessions, session -> {
      SpikeTrains recorded = session.read();
      int bins = (int) (recorded.periodMs() / binMs + 1e-9);
      BinnedSpikes responses = new BinnedSpikes(recorded, recorded.neurons(), recorded.tasks(), bins, binMs);
      return responses.repeatedSeries()
          .mapToObj(series -> new double[] {responses.signalVariance(series), responses.variance(series)}).toList();
    }).stream().flatMap(List::stream).toList();
    return Share.of(variances.stream().mapToDouble(pair -> pair[0]).toArray(), variances.stream().mapToDouble(pair -> pair[1]).toArray());
  }
}
