package io.entrain.comparison;

import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.parallel.Parallel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How much spike counts vary from trial to trial, and how much of that the neurons share: in a network and in a recording. The cost is
 * linear in the number of neurons.
 *
 * <p>Pooled sessions are averaged by their numbers of neurons that count. A session with fewer than four counts only for the Fano factor.
 *
 * @param neurons the number of those that count: they fire at more than 1 Hz in the training trials, and were observed throughout
 * @param windowMs the time in which spikes are counted
 */
public record Variability(int neurons, double windowMs, Measures network, Measures training, Measures heldOut) {
  private static final double MIN_RATE_HZ = 1;
  /** A session with fewer neurons has only a Fano factor. */
  private static final int MIN_NEURONS_FOR_PAIRS = 4;
  private static final int MIN_SAMPLES = 10;
  private static final int AXES = 5;

  /**
   * The measures of a set of trials; NaN if one is not defined.
   *
   * @param fanoFactor the median over the neurons
   * @param noiseCorrelationMatch the correlation, over pairs of neurons, of their noise correlations with those of the held-out trials
   * @param sharedVariance the fraction of the variance along the leading principal components of the training trials, beyond that of
   *     independent neurons. In the training trials themselves it would be inflated, so they have none
   */
  public record Measures(double fanoFactor, double noiseCorrelationMatch, double sharedVariance) {}

  /** Passes on the measures of each set of trials, with its name. */
  public void forEach(BiConsumer<String, Measures> rows) {
    rows.accept("network", network);
    rows.accept("training", training);
    rows.accept(VarianceShare.HELD_OUT, heldOut);
  }

  /** Measures a session. Empty if no trials are held out, if no neuron counts, or if there are too few trials. */
  static Optional<Variability> of(SpikeTrains model, SpikeTrains recorded, int heldOutFold) {
    SpikeTrains fitted = recorded.withoutFold(heldOutFold);
    int[] neurons = heldOutFold == 0 ? new int[0] : active(fitted, recorded, model.neurons());
    if (neurons.length == 0) {
      return Optional.empty();
    }
    double periodMs = Math.min(model.periodMs(), recorded.periodMs());
    double windowMs = Math.min(periodMs, CountResiduals.windowMs(recorded));
    Set<Integer> tasks = recorded.trials().stream().map(Trial::task).collect(Collectors.toSet());
    List<CountResiduals> all = Parallel.map(
        List.of(model.select(trial -> tasks.contains(trial.task())), fitted, recorded.ofFold(heldOutFold)),
        trials -> CountResiduals.of(trials, neurons, periodMs, windowMs));
    return all.stream().allMatch(each -> each.samples() >= MIN_SAMPLES)
        ? Optional.of(measure(windowMs, all.get(0), all.get(1), all.get(2)))
        : Optional.empty();
  }

  private static Variability measure(double windowMs, CountResiduals network, CountResiduals training, CountResiduals heldOut) {
    int neurons = training.fano().length;
    if (neurons < MIN_NEURONS_FOR_PAIRS) {
      Function<CountResiduals, Measures> fanoOnly = own -> new Measures(Quantiles.of(own.fano()).median(), Double.NaN, Double.NaN);
      return new Variability(neurons, windowMs, fanoOnly.apply(network), fanoOnly.apply(training), fanoOnly.apply(heldOut));
    }
    double[][] axes = training.residuals().leadingAxes(Math.clamp(neurons / 3, 1, AXES));
    double[] recorded = SpikeStatistics.ofPairs(heldOut.residuals().standardised());
    ToDoubleFunction<CountResiduals> match =
        own -> BinnedSpikes.correlation(SpikeStatistics.ofPairs(own.residuals().standardised()), recorded);
    return new Variability(
        neurons, windowMs,
        new Measures(Quantiles.of(network.fano()).median(), match.applyAsDouble(network), network.sharedVariance(axes)),
        new Measures(Quantiles.of(training.fano()).median(), match.applyAsDouble(training), Double.NaN),
        new Measures(Quantiles.of(heldOut.fano()).median(), Double.NaN, heldOut.sharedVariance(axes)));
  }

  private static int[] active(SpikeTrains fitted, SpikeTrains recorded, int simulated) {
    double[] counts = new double[fitted.neurons()];
    for (Trial trial : fitted.trials()) {
      for (int spike = 0; spike < trial.neurons().length; spike++) {
        counts[trial.neurons()[spike]] += trial.count(spike);
      }
    }
    double seconds = fitted.trials().size() * fitted.periodMs() / 1000;
    return IntStream.range(0, Math.min(counts.length, simulated)).filter(neuron -> counts[neuron] > MIN_RATE_HZ * seconds)
        .filter(neuron -> recorded.trials().stream().allMatch(trial -> trial.observes(neuron, 0, recorded.periodMs()))).toArray();
  }

  /** The mean of several sessions, weighted by their neurons; empty if there are none. */
  static Optional<Variability> mean(List<Variability> sessions) {
    int neurons = sessions.stream().mapToInt(Variability::neurons).sum();
    return neurons == 0
        ? Optional.empty()
        : Optional.of(
            new Variability(
                neurons, sessions.getFirst().windowMs, meanOf(sessions, Variability::network), meanOf(sessions, Variability::training),
                meanOf(sessions, Variability::heldOut)));
  }

  private static Measures meanOf(List<Variability> sessions, Function<Variability, Measures> trials) {
    return new Measures(
        weighted(sessions, each -> trials.apply(each).fanoFactor), weighted(sessions, each -> trials.apply(each).noiseCorrelationMatch),
        weighted(sessions, each -> trials.apply(each).sharedVariance));
  }

  private static double weighted(List<Variability> sessions, ToDoubleFunction<Variability> measure) {
    List<Variability> known = sessions.stream().filter(each -> !Double.isNaN(measure.applyAsDouble(each))).toList();
    return known.stream().mapToDouble(each -> each.neurons * measure.applyAsDouble(each)).sum()
        / known.stream().mapToInt(Variability::neurons).sum();
  }
}
