package io.entrain.recordings.session;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds out whether spikes were kept only inside the trials, or within a margin around them, as many pipelines do to save space. */
public final class TrialSupport {
  /** A time in which so many spikes would be expected has some of them. */
  private static final double MIN_MISSING_SPIKES = 50;
  /** With fewer pauses between trials, their silence may be that of single gaps. */
  private static final int MIN_PAUSES = 3;
  /** Trials whose lengths differ by less are equally long, s. */
  private static final double SAME_LENGTH_S = 1e-3;

  private final SpikeRecording spikes;
  /** The times of the trials, with those that overlap joined: beginning and end of each, s. */
  private final double[] bounds;
  private double beforeS;
  private double afterS;

  private TrialSupport(SpikeRecording spikes, double[] bounds) {
    this.spikes = spikes;
    this.bounds = bounds;
  }

  /** The times around the trials; empty if there are spikes between them, or if the pauses are too short to tell. */
  public static Optional<ObservedTimes> of(SpikeRecording spikes) {
    double[] starts = spikes.trials().event(Trials.START);
    double[] stops = spikes.trials().event(Trials.STOP);
    DoubleSummaryStatistics lengths = IntStream.range(0, starts.length).mapToDouble(i -> stops[i] - starts[i]).summaryStatistics();
    // Spikes that are listed by trial get trials that end with the last spike of all, unless the file says otherwise.
    if (!(lengths.getMin() > 0) || spikes.isListedByTrial() && lengths.getMax() - lengths.getMin() < SAME_LENGTH_S) {
      return Optional.empty();
    }
    double[][] trials = IntStream.range(0, starts.length).mapToObj(i -> new double[] {starts[i], stops[i]}).toArray(double[][]::new);
    double[] bounds = ObservedTimes.ofAll(1, trials).bounds()[0];
    return bounds.length / 2 > MIN_PAUSES ? new TrialSupport(spikes, bounds).find() : Optional.empty();
  }

  private Optional<ObservedTimes> find() {
    Arrays.stream(spikes.times()).forEach(this::widenMargins);
    double[][] widened = IntStream.range(0, bounds.length / 2)
        .mapToObj(i -> new double[] {bounds[2 * i] - beforeS, bounds[2 * i + 1] + afterS}).toArray(double[][]::new);
    double[] pausesS = IntStream.range(1, widened.length).mapToDouble(i -> widened[i][0] - widened[i - 1][1]).filter(length -> length > 0)
        .toArray();
    double silentS = Arrays.stream(pausesS).sum();
    double spikesPerSecond = spikes.times().length / (spikes.lastS() - spikes.firstS() - silentS);
    boolean found = pausesS.length >= MIN_PAUSES && 2 * pausesS.length >= widened.length && silentS * spikesPerSecond > MIN_MISSING_SPIKES;
    return found ? Optional.of(ObservedTimes.ofAll(spikes.units().rows(), widened)) : Optional.empty();
  }

  /** A spike outside of the trials belongs to the nearest one. */
  private void widenMargins(double timeS) {
    int next = -Arrays.binarySearch(bounds, timeS) - 1;
    if (next >= 0 && next % 2 == 0) {
      double sinceS = next == 0 ? Double.POSITIVE_INFINITY : timeS - bounds[next - 1];
      double untilS = next == bounds.length ? Double.POSITIVE_INFINITY : bounds[next] - timeS;
      if (sinceS < untilS) {
        afterS = Math.max(afterS, sinceS);
      } else {
        beforeS = Math.max(beforeS, untilS);
      }
    }
  }
}
