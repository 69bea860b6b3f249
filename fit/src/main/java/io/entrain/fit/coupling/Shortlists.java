package io.entrain.fit.coupling;

import io.entrain.engine.parallel.Parallel;
import io.entrain.fit.coupling.FluctuationCovariance.OfTraces;
import io.entrain.fit.coupling.Regression.Population;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Finds the sources on which neurons are regressed, so that covariances need to be stored only among the sources of each neuron. The
 * covariances of a neuron with all others, which {@link Screening} needs, are computed for some neurons at a time and then discarded.
 */
record Shortlists(Population population, FluctuationCovariance fluctuations, double tauMs) {
  /** With up to so many neurons, storing all covariances takes little memory, and saves computing some of them twice. */
  private static final int MAX_DENSE = 2000;

  /** Shortlists also save time if there are more than so many neurons for each one that is regressed. */
  private static final int MAX_DENSE_PER_TARGET = 4;

  /** So many neurons are screened at a time. The spike traces are computed once for all of them. */
  private static final int ROWS = 1000;

  /** Whether shortlists are worth their time if so many of the neurons are regressed. Otherwise, all neurons are sources. */
  static boolean areUseful(int neurons, int targets) {
    return neurons > Math.min(MAX_DENSE, MAX_DENSE_PER_TARGET * targets);
  }

  /** For each target, itself and the neurons that may be its candidates, in ascending order. The other neurons have no sources. */
  int[][] of(int[] targets) {
    return of(targets, List.of(UnaryOperator.identity()), ROWS);
  }

  /** The same with the candidates of several variants of the covariances. */
  int[][] of(int[] targets, List<UnaryOperator<OfTraces>> variants) {
    return of(targets, variants, ROWS);
  }

  /** The same with another number of neurons that are screened at a time. */
  int[][] of(int[] targets, List<UnaryOperator<OfTraces>> variants, int rows) {
    int neurons = population.trials().neurons();
    int[][] sources = new int[neurons][0];
    OfTraces variances = fluctuations.ofTraces(tauMs, NeuronPairs.diagonal(neurons));
    for (int first = 0; first < targets.length; first += rows) {
      int[] some = Arrays.copyOfRange(targets, first, Math.min(targets.length, first + rows));
      int[][] pairs = NeuronPairs.rows(some, neurons);
      OfTraces covariance =
          new OfTraces(variances.trace(), variances.ofCounts(), variances.ofTraces(), fluctuations.ofRatesWithTraces(tauMs, pairs));
      CovarianceErrors errors = fluctuations.errors(covariance, pairs);
      for (UnaryOperator<OfTraces> variant : variants) {
        Regression regression = new Regression(population, variant.apply(covariance), errors);
        Parallel.forEach(
            some.length,
            i -> sources[some[i]] = NeuronPairs.union(List.of(sources[some[i]], new int[] {some[i]}, regression.shortlist(some[i]))));
      }
    }
    return sources;
  }
}
