package io.entrain.perturbation;

import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.parallel.Lazy;
import io.entrain.perturbation.TimeBins.Period;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;

/** The trials of a task without and with a perturbation, in pairs. Pairs with a population event are kept apart. */
final class TrialPairs {
  /** In a population event, neurons fire this many times as often as in the median trial. */
  private static final double EVENT = 1.3;

  private final TimeBins bins;
  private final int neurons;
  private final List<Pair> quiet = new ArrayList<>();
  private final List<Pair> eventful = new ArrayList<>();
  private final Lazy<List<RateChange>> changes = new Lazy<>(this::measureChanges);

  /** Two trials that differ in nothing but the perturbation. */
  record Pair(TrialResponse alone, TrialResponse changed) {}

  /** {@code variable}: whether the network has trial currents. Its trials with many spikes are intended, so none counts as an event. */
  TrialPairs(TimeBins bins, List<TrialResponse> alone, List<TrialResponse> changed, boolean variable) {
    this.bins = bins;
    neurons = alone.getFirst().counts()[0].length;
    double limitAlone = eventLimit(alone);
    double limitChanged = eventLimit(changed);
    for (int trial = 0; trial < alone.size(); trial++) {
      Pair pair = new Pair(alone.get(trial), changed.get(trial));
      (!variable && (pair.alone.total() > limitAlone || pair.changed.total() > limitChanged) ? eventful : quiet).add(pair);
    }
  }

  private static double eventLimit(List<TrialResponse> trials) {
    return EVENT * Quantiles.of(trials.stream().mapToDouble(TrialResponse::total).toArray()).median();
  }

  TimeBins bins() {
    return bins;
  }

  /** Number of pairs without a population event. All other methods are about these pairs, unless they say something else. */
  int count() {
    return quiet.size();
  }

  /** The pairs without a population event. */
  List<Pair> quiet() {
    return quiet;
  }

  /** Number of pairs with an event in at least one of the trials. */
  int events() {
    return eventful.size();
  }

  /** Mean change of the rate of some neurons in the pairs with an event, over the training period. */
  Estimate eventChangeHz(int[] chosen) {
    return GroupCounts.of(bins, eventful, chosen).changeHz(0, bins.count());
  }

  /** Rate of each neuron without the perturbation, [bin][neuron]. */
  double[][] ratesHz() {
    return TrialResponse.ratesHz(bins, quiet.stream().map(Pair::alone).toList(), neurons);
  }

  /** Change of the rate of each neuron in the bins from {@code from} to {@code to - 1}. */
  RateChange change(int from, int to) {
    return differences(from, to).rateChange();
  }

  /** Change of the rate of each neuron in each bin. */
  List<RateChange> changes() {
    return changes.get();
  }

  private List<RateChange> measureChanges() {
    return IntStream.range(0, bins.count()).mapToObj(bin -> change(bin, bin + 1)).toList();
  }

  CountDifferences differences(int from, int to) {
    return CountDifferences.of(quiet, neurons, bins, from, to);
  }

  GroupCounts counts(int[] chosen) {
    return GroupCounts.of(bins, quiet, chosen);
  }

  /** The mean correlation of some neurons with their targets, without and with the perturbation. */
  record Correlations(Estimate alone, Estimate changed) {}

  /** Only those neurons count that have a correlation in both trials of a pair. */
  Correlations correlations(int[] chosen, Period period) {
    double[] meansAlone = new double[quiet.size()];
    double[] meansChanged = new double[quiet.size()];
    for (int pair = 0; pair < meansAlone.length; pair++) {
      double[] alone = quiet.get(pair).alone.correlations(period);
      double[] changed = quiet.get(pair).changed.correlations(period);
      DoubleSummaryStatistics ofAlone = new DoubleSummaryStatistics();
      DoubleSummaryStatistics ofChanged = new DoubleSummaryStatistics();
      for (int neuron : chosen) {
        if (!Double.isNaN(alone[neuron] + changed[neuron])) {
          ofAlone.accept(alone[neuron]);
          ofChanged.accept(changed[neuron]);
        }
      }
      meansAlone[pair] = ofAlone.getCount() == 0 ? Double.NaN : ofAlone.getAverage();
      meansChanged[pair] = ofChanged.getCount() == 0 ? Double.NaN : ofChanged.getAverage();
    }
    return new Correlations(Estimate.of(meansAlone), Estimate.of(meansChanged));
  }
}
