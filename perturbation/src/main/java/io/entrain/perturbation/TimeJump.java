package io.entrain.perturbation;

import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Trials that go on at another time of their task after a perturbation. A {@link Recovery} cannot see this, because a network that has
 * jumped to the end of its trajectory has the usual difference between the conditions there.
 *
 * <p>Each trial is compared with the mean unperturbed activity of its task at all lags, by the squared distance of the rates of all neurons
 * in the bins after the perturbation. Hidden neurons count, because they keep the time.
 *
 * @param share the fraction of the trials that have jumped
 * @param aheadMs their median lag; negative if they have fallen behind
 */
public record TimeJump(double share, double aheadMs) {
  /** A trial has jumped if it is this many times as far from the usual activity as noise alone makes it, */
  private static final double MIN_DISTANCE = 1.25;
  /** if a lag leaves at most this fraction of the excess, */
  private static final double MAX_LEFT = 0.5;
  /** and if this lag is at least so long. */
  private static final double MIN_LAG_MS = 125;
  /** Fewer trials than this fraction are not reported. */
  private static final double MIN_SHARE = 0.1;

  /** Looks for a jump. The trials are those of a {@link RecoveryMeter}. */
  static Optional<TimeJump> of(
      TimeBins bins, List<List<TrialResponse>> other, List<List<TrialResponse>> alone, List<List<TrialResponse>> changed) {
    if (bins.after() == bins.count()) {
      return Optional.empty();
    }
    double binMs = 1000 * bins.seconds(0, bins.count()) / bins.count();
    List<Double> lagsMs = new ArrayList<>();
    for (int task = 0; task < changed.size(); task++) {
      double[][] usualHz = TrialResponse.ratesHz(bins, other.get(task), other.get(task).getFirst().counts()[0].length);
      double noise = Parallel.map(alone.get(task), trial -> distances(bins, trial, usualHz, 0)[0]).stream()
          .mapToDouble(Double::doubleValue).sum() / alone.get(task).size();
      int maxLag = bins.count() - 1;
      for (double[] distances : Parallel.map(changed.get(task), trial -> distances(bins, trial, usualHz, maxLag))) {
        int best = maxLag;
        for (int index = 0; index < distances.length; index++) {
          best = distances[index] < distances[best] ? index : best;
        }
        double lagMs = (best - maxLag) * binMs;
        boolean explained = distances[best] - noise <= MAX_LEFT * (distances[maxLag] - noise);
        if (distances[maxLag] > MIN_DISTANCE * noise && explained && Math.abs(lagMs) >= MIN_LAG_MS) {
          lagsMs.add(lagMs);
        }
      }
    }
    List<Double> ahead = lagsMs.stream().filter(lagMs -> lagMs > 0).toList();
    List<Double> jumped = 2 * ahead.size() >= lagsMs.size() ? ahead : lagsMs.stream().filter(lagMs -> lagMs < 0).toList();
    double share = (double) jumped.size() / (changed.size() * changed.getFirst().size());
    return share < MIN_SHARE
        ? Optional.empty()
        : Optional.of(new TimeJump(share, Quantiles.of(jumped.stream().mapToDouble(Double::doubleValue).toArray()).median()));
  }

  /** The distances at the lags from {@code -maxLag} to {@code maxLag} bins. Beyond its ends, the usual activity is that of these ends. */
  private static double[] distances(TimeBins bins, TrialResponse trial, double[][] usualHz, int maxLag) {
    double[][] ratesHz = TrialResponse.ratesHz(bins, List.of(trial), usualHz[0].length);
    double[] distances = new double[2 * maxLag + 1];
    double[] fromUsual = new double[bins.count()];
    for (int bin = bins.after(); bin < bins.count(); bin++) {
      for (int usual = Math.max(0, bin - maxLag); usual <= Math.min(bins.count() - 1, bin + maxLag); usual++) {
        double[] difference = Vectors.difference(ratesHz[bin], usualHz[usual]);
        fromUsual[usual] = Vectors.dot(difference, difference);
      }
      for (int lag = -maxLag; lag <= maxLag; lag++) {
        distances[maxLag + lag] += fromUsual[Math.clamp((long) bin + lag, 0, bins.count() - 1)];
      }
    }
    return distances;
  }
}
