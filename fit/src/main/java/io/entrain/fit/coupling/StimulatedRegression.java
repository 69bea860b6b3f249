package io.entrain.fit.coupling;

import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.fit.coupling.FluctuationCovariance.OfTraces;
import io.entrain.fit.coupling.Regression.Population;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The regression with the trials in which neurons were stimulated. They are few, but only they tell influence from shared input. So the
 * mean change by each stimulation gets the least weight with which the couplings explain it within its noise (discrepancy principle).
 */
final class StimulatedRegression {
  /** The weights of trials with a stimulation that are tried: 1, 4, 16, and so on. */
  private static final double WEIGHT_STEP = 4;
  private static final double MAX_WEIGHT = 256;

  private final Population population;
  private final double tauMs;
  private final FluctuationCovariance fluctuations;
  private final List<StimulationResponse> responses;
  private final int[] unstimulated;

  StimulatedRegression(Population population, StimulatedSpikes spikes, double tauMs) {
    this.population = population;
    this.tauMs = tauMs;
    fluctuations = spikes.covariance();
    responses = StimulationResponse.of(spikes.trials(), spikes.stimulations());
    unstimulated = IntStream.range(0, spikes.trials().neurons()).filter(neuron -> !spikes.isStimulated(neuron)).toArray();
  }

  /**
   * The {@link Shortlists} of the neurons that were not stimulated. They have the candidates at each weight, given to one stimulation or to
   * all of them.
   */
  int[][] shortlists() {
    List<List<Double>> weights = new ArrayList<>();
    for (double weight = 1; weight <= MAX_WEIGHT; weight *= WEIGHT_STEP) {
      weights.add(Collections.nCopies(responses.size(), weight));
      for (int i = 0; i < responses.size(); i++) {
        weights.add(new ArrayList<>(Collections.nCopies(responses.size(), 1.0)));
        weights.getLast().set(i, weight);
      }
    }
    return new Shortlists(population, fluctuations, tauMs).of(unstimulated, weights.stream().distinct().map(this::weighting).toList());
  }

  /** The regression on these sources with the least weights that explain the responses. */
  Regression weighted(int[][] sources, int[] signs, boolean screened) {
    Regression plain = Regression.of(population, fluctuations, tauMs, sources);
    List<Double> weights = new ArrayList<>(Collections.nCopies(responses.size(), 1.0));
    while (true) {
      Regression regression = new Regression(population, weighting(weights).apply(plain.covariance()), plain.errors());
      SparseMatrix couplings = Regression.couplings(_ -> regression, unstimulated, signs, screened);
      int[] unexplained = IntStream.range(0, weights.size())
          .filter(i -> weights.get(i) < MAX_WEIGHT && !responses.get(i).isExplainedBy(couplings, plain.covariance().trace(), unstimulated))
          .toArray();
      if (unexplained.length == 0) {
        return regression;
      }
      Arrays.stream(unexplained).forEach(i -> weights.set(i, weights.get(i) * WEIGHT_STEP));
    }
  }

  /** Gives each response its weight in the covariances, in place of 1. */
  private UnaryOperator<OfTraces> weighting(List<Double> weights) {
    return plain -> {
      OfTraces covariance = plain;
      for (int i = 0; i < weights.size(); i++) {
        StimulationResponse response = responses.get(i);
        double share = (weights.get(i) - 1) * response.samples() / fluctuations.samples();
        if (share > 0) {
          covariance = covariance.plus(response.traces(plain.trace()), response.linearisedRates(), share);
        }
      }
      return covariance;
    };
  }
}
