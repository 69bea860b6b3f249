package io.entrain.recordings.session.spikes;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The first and the last time of the rows of each trial, in the order of the values of its column. Not copied.
 */
public record TrialSpans(double[] firstS, double[] lastS) {
  public static TrialSpans of(double[] timesS, SpikeLabels trials) {
    double[] firstS = new double[trials.values().size()];
    double[] lastS = new double[firstS.length];
    Arrays.fill(firstS, Double.POSITIVE_INFINITY);
    Arrays.fill(lastS, Double.NEGATIVE_INFINITY);
    for (int row = 0; row < timesS.length; row++) {
      int trial = trials.code(row);
      firstS[trial] = Math.min(firstS[trial], timesS[row]);
      lastS[trial] = Math.max(lastS[trial], timesS[row]);
    }
    return new TrialSpans(firstS, lastS);
  }

  /** Whether no two trials overlap, so that all times can be on the clock of the session. */
  public boolean areDisjoint() {
    double[] beginningsS = Arrays.stream(firstS).sorted().toArray();
    double[] endsS = Arrays.stream(lastS).sorted().toArray();
    return IntStream.range(1, beginningsS.length).allMatch(trial -> beginningsS[trial] > endsS[trial - 1]);
  }

  /** Whether the rows of each trial come after those of the trials before it. */
  boolean followEachOther() {
    double latestS = Double.NEGATIVE_INFINITY;
    for (int trial = 0; trial < firstS.length; trial++) {
      if (firstS[trial] < latestS) {
        return false;
      }
      latestS = Math.max(latestS, lastS[trial]);
    }
    return true;
  }

  public double earliestS() {
    return Arrays.stream(firstS).min().orElse(Double.NaN);
  }

  public double latestS() {
    return Arrays.stream(lastS).max().orElse(Double.NaN);
  }

  /** The duration of the longest trial, s. */
  public double longestS() {
    return IntStream.range(0, firstS.length).mapToDouble(trial -> lastS[trial] - firstS[trial]).max().orElse(0);
  }
}
