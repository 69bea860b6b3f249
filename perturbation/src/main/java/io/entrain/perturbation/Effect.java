package io.entrain.perturbation;

import io.entrain.engine.parallel.Parallel;
import io.entrain.perturbation.TimeBins.Period;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What a perturbation changes in the neurons that it does not act on itself.
 *
 * @param neurons the number of these neurons
 * @param pairs number of pairs of trials without a population event, from which everything else is computed
 * @param events number of the other pairs
 * @param eventChangeHz mean change of the rate in these
 * @param periods the effect before, during and after the perturbation
 * @param beyond for each bin, the share of neurons whose rate changed by more than three standard errors
 * @param squaresHz2 for each bin, the mean over neurons of the squared change of the rate, without what noise adds, and its standard error
 *     over neurons; chance can make the mean negative
 * @param position whether the activity becomes like that of another task
 */
public record Effect(
    int neurons,
    int pairs,
    int events,
    Estimate eventChangeHz,
    Map<Period, PeriodEffect> periods,
    double[] beyond,
    List<Estimate> squaresHz2,
    TaskPosition position) {
  /**
   * The effect in a part of the trial. All numbers are NaN if the training period has no such part.
   *
   * @param beyond share of neurons whose mean rate changed by more than three standard errors
   * @param changeHz mean change of the rate
   * @param correlationAlone mean correlation with the targets in single trials without the perturbation
   * @param correlationChanged the same with the perturbation
   */
  public record PeriodEffect(double beyond, Estimate changeHz, Estimate correlationAlone, Estimate correlationChanged) {
    private static PeriodEffect of(TrialPairs pairs, int[] neurons, GroupCounts counts, Period period) {
      int from = pairs.bins().begin(period);
      int to = pairs.bins().end(period);
      if (from == to) {
        return new PeriodEffect(Double.NaN, Estimate.UNKNOWN, Estimate.UNKNOWN, Estimate.UNKNOWN);
      }
      TrialPairs.Correlations correlations = pairs.correlations(neurons, period);
      return new PeriodEffect(
          share(pairs.change(from, to), neurons), counts.changeHz(from, to), correlations.alone(), correlations.changed());
    }
  }

  /** Measures the effect on some neurons in each task. */
  static List<Effect> ofTasks(List<TrialPairs> tasks, int[] neurons) {
    List<TaskAxis.Activity> activity = Parallel.map(tasks, task -> TaskAxis.Activity.of(task, neurons));
    return Parallel.map(tasks.size(), task -> of(tasks.get(task), neurons, TaskPosition.of(activity, task)));
  }

  private static Effect of(TrialPairs pairs, int[] neurons, TaskPosition position) {
    double[] beyond = new double[pairs.bins().count()];
    List<Estimate> squares = new ArrayList<>();
    for (int bin = 0; bin < beyond.length; bin++) {
      RateChange change = pairs.changes().get(bin);
      beyond[bin] = share(change, neurons);
      squares.add(Estimate.of(Arrays.stream(neurons).mapToDouble(neuron -> square(change.of(neuron))).toArray()));
    }
    GroupCounts counts = pairs.counts(neurons);
    Map<Period, PeriodEffect> periods = Period.each(period -> PeriodEffect.of(pairs, neurons, counts, period));
    return new Effect(neurons.length, pairs.count(), pairs.events(), pairs.eventChangeHz(neurons), periods, beyond, squares, position);
  }

  private static double share(RateChange change, int[] neurons) {
    return change.errorHz().length == 0 || Double.isNaN(change.errorHz()[0])
        ? Double.NaN
        : Arrays.stream(neurons).filter(neuron -> change.of(neuron).isBeyondErrors()).count() / (double) neurons.length;
  }

  private static double square(Estimate change) {
    return change.mean() * change.mean() - change.error() * change.error();
  }

  /** The effect in a part of the trial. */
  public PeriodEffect in(Period period) {
    return Objects.requireNonNull(periods.get(period));
  }

  /**
   * The time after the end of the perturbation at which the root mean square of the changes has fallen to half of what it was in the last
   * bin of the perturbation, ms. Infinite if this does not happen in the trial; NaN if the mean square in this bin is not beyond its
   * errors, or if the perturbation does not end.
   */
  double halfTimeMs(TimeBins bins) {
    int after = bins.begin(Period.AFTER);
    boolean ends = bins.begin(Period.DURING) < after && after < bins.count();
    if (!ends || size(after - 1) == 0 || !squaresHz2.get(after - 1).isBeyondErrors()) {
      return Double.NaN;
    }
    double[] centres = bins.centresMs();
    double half = size(after - 1) / 2;
    for (int bin = after; bin < bins.count(); bin++) {
      if (size(bin) <= half) {
        double before = size(bin - 1);
        double crossing = centres[bin - 1] + (centres[bin] - centres[bin - 1]) * (before - half) / (before - size(bin));
        return Math.max(0, crossing - bins.edgeMs(after));
      }
    }
    return Double.POSITIVE_INFINITY;
  }

  /** Root mean square of the changes in a bin, Hz. */
  private double size(int bin) {
    return Math.sqrt(Math.max(0, squaresHz2.get(bin).mean()));
  }
}
