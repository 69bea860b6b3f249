package io.entrain.fit.coupling;

import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.linalg.Vectors;
import io.entrain.perturbation.Estimate;
import io.entrain.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The trials of a recording that a network has not learned. Their fluctuations tell whether its weights are those between the neurons. */
public final class HeldOutTrials {
  /** How often neurons are exchanged to measure chance. */
  private static final int EXCHANGES = 5;

  /** The jackknife leaves out each of so many groups of trials. */
  private static final int MAX_GROUPS = 20;

  private final int neurons;
  private final ExpectedCounts expected;
  private final int[] heldOut;
  private final int[] targets;

  /** @param fold fold that was held out, from 1 */
  public HeldOutTrials(SpikeTrains recorded, int fold) {
    neurons = recorded.neurons();
    expected = new ExpectedCounts(BinnedTrials.of(recorded), trial -> recorded.trials().get(trial).fold() != fold - 1);
    heldOut = expected.leftOutTrials();
    targets = CouplingEstimator.targets(neurons);
  }

  /** Whether there are such trials, of tasks that were learned from other trials. */
  public boolean exist() {
    return heldOut.length > 0;
  }

  /**
   * Judges a network.
   *
   * @param tauMs the time constant of the couplings
   * @param couplings those that were estimated from the other trials, as {@link Couplings#incoming}
   * @param network weights between the recorded neurons
   */
  public SingleTrialScore score(double tauMs, SparseMatrix couplings, List<SynapticWeights> network) {
    List<List<SynapticWeights>> alternatives = new ArrayList<>();
    alternatives.add(network);
    alternatives.add(List.of(SynapticWeights.of(tauMs, couplings, targets)));
    IntStream.range(0, EXCHANGES).mapToObj(number -> RandomStream.of(0, "exchanged-neurons").sequence(0, number).nextPermutation(neurons))
        .forEach(sources -> alternatives.add(network.stream().map(weights -> weights.exchanged(sources, targets)).toList()));
    FactorControl.of(expected, targets).forEach(weights -> alternatives.add(List.of(weights)));
    List<Prediction> predictions =
        Prediction.ofEach(expected, heldOut, targets, alternatives).stream().map(Prediction.Timescales::inBins).toList();
    int groups = Math.min(MAX_GROUPS, heldOut.length);
    double[] distances = IntStream.range(0, groups).mapToObj(group -> scoreIn(trial -> trial % groups != group, predictions, Double.NaN))
        .mapToDouble(score -> score.network() - score.threshold()).toArray();
    return scoreIn(_ -> true, predictions, (groups - 1) * Estimate.of(distances).error());
  }

  private SingleTrialScore scoreIn(IntPredicate trials, List<Prediction> predictions, double error) {
    double[] scores = predictions.stream().mapToDouble(each -> correlation(each, trials)).toArray();
    return new SingleTrialScore(
        scores[0], Arrays.stream(scores, 2, 2 + EXCHANGES).sum() / EXCHANGES, scores[1],
        Arrays.stream(scores).skip(2 + EXCHANGES).max().orElseThrow(), error);
  }

  /** Mean over the neurons that fire. A neuron whose fluctuations are not predicted at all counts as 0. */
  private double correlation(Prediction prediction, IntPredicate trials) {
    double[] squares = sums(prediction.squares(), trials);
    double[] predicted = sums(prediction.ofPredicted(), trials);
    double[] products = sums(prediction.products(), trials);
    return IntStream.range(0, targets.length).filter(i -> squares[i] > 0)
        .mapToDouble(i -> predicted[i] > 0 ? products[i] / Math.sqrt(predicted[i] * squares[i]) : 0).average().orElse(0);
  }

  private double[] sums(double[][] ofTrials, IntPredicate trials) {
    double[] sums = new double[targets.length];
    IntStream.range(0, ofTrials.length).filter(trials).forEach(trial -> Vectors.addScaled(sums, ofTrials[trial], 1));
    return sums;
  }
}
