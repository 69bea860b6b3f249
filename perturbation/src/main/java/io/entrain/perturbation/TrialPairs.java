package io.entrain.perturbation;

import io.entrain.engine.linalg.Quantiles;
import io.entrain.perturbation.TimeBins.Period;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** The trials of a task without and with a perturbation, in pairs. Pairs with a population event are kept apart. */
final class TrialPairs {
  /** In a population event, neurons fire this many times as often as in the median trial. */
  private static final double EVENT = 1.3;

  private final TimeBins bins;
  private final int neurons;
  private final List<Pair> quiet = new ArrayList<>();
  private final List<Pair> eventful = new ArrayList<>();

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
    int[][] differences = quiet.stream().map(pair -> difference(pair, from, to)).toArray(int[][]::new);
    return RateChange.of(differences, neurons, bins.seconds(from, to));
  }

  GroupCounts counts(int[] chosen) {
    return GroupCounts.of(bins, quiet, chosen);
  }

  private static int[] difference(Pair pair, int from, int to) {
    int[] changed = pair.changed.spikes(from, to);
    int[] alone = pair.alone.spikes(from, to);
    Arrays.setAll(changed, neuron -> changed[neuron] - alone[neuron]);
    return changed;
  }

  /** Mean correlation of some neurons with their targets without the perturbation. Neurons count in which both trials have one. */
  Estimate correlationAlone(int[] chosen, Period period) {
    return correlation(chosen, period, Pair::alone);
  }

  /** The same with the perturbation. */
  Estimate correlationChanged(int[] chosen, Period period) {
    return correlation(chosen, period, Pair::changed);
  }

  private Estimate correlation(int[] chosen, Period period, Function<Pair, TrialResponse> trial) {
    ToDoubleFunction<Pair> mean = pair -> Arrays.stream(chosen)
        .filter(neuron -> !Double.isNaN(pair.alone.correlation(period, neuron) + pair.changed.correlation(period, neuron)))
        .mapToDouble(neuron -> trial.apply(pair).correlation(period, neuron)).average().orElse(Double.NaN);
    return Estimate.of(quiet.stream().mapToDouble(mean).toArray());
  }
}
