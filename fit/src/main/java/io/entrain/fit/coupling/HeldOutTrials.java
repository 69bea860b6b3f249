package io.entrain.fit.coupling;

import io.entrain.attributes.Indices;
import io.entrain.comparison.SpikeTrains;
import io.entrain.engine.linalg.SparseMatrix;
import io.entrain.engine.linalg.Vectors;
import io.entrain.perturbation.Estimate;
import io.entrain.random.RandomStream;
import io.entrain.recordings.TrialSplit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The trials of a recording that a network has not learned. Their fluctuations tell whether its weights are those between the neurons. */
public final class HeldOutTrials {
  /** How often neurons are exchanged to measure chance. */
  private static final int EXCHANGES = 5;

  private final int neurons;
  private final ExpectedCounts ofTraining;
  private final HeldOutResiduals heldOut;
  private final int[] targets;

  /** @param fold fold that was held out, from 1 */
  public HeldOutTrials(SpikeTrains recorded, int fold) {
    neurons = recorded.neurons();
    targets = CouplingEstimator.targets(neurons);
    BinnedTrials trials = BinnedTrials.of(recorded);
    IntPredicate learned = trial -> recorded.trials().get(trial).fold() != fold - 1;
    ofTraining = new ExpectedCounts(trials, learned);
    TrialSplit.Fold stored = new TrialSplit.Fold(ofTraining.fittedTrials(), Indices.where(trials.trials(), learned.negate()));
    heldOut = new HeldOutResiduals(trials, stored, targets);
  }

  /** Whether there are enough such trials, and others that were learned. */
  public boolean exist() {
    return heldOut.suffice() && ofTraining.fittedTrials().length > 0;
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
    FactorControl.of(ofTraining, targets).forEach(weights -> alternatives.add(List.of(weights)));
    List<Sums> sums = Prediction.ofEach(heldOut, alternatives).stream().map(each -> new Sums(each.inBins())).toList();
    int trials = heldOut.trials().length;
    double[] distances = IntStream.range(0, trials).mapToObj(trial -> score(sums, trial, Double.NaN))
        .mapToDouble(score -> score.network() - score.threshold()).toArray();
    return score(sums, Sums.NO_TRIAL, heldOut.errorFactor() * (trials - 1) * Estimate.of(distances).error());
  }

  /** {@code omitted}: the trial that the jackknife leaves out. */
  private static SingleTrialScore score(List<Sums> sums, int omitted, double error) {
    double[] scores = sums.stream().mapToDouble(each -> each.correlation(each.products, omitted)).toArray();
    return new SingleTrialScore(
        scores[0], Arrays.stream(scores, 2, 2 + EXCHANGES).sum() / EXCHANGES, scores[1],
        Arrays.stream(scores).skip(2 + EXCHANGES).max().orElseThrow(), sums.getFirst().correlation(sums.getFirst().jittered, omitted),
        error);
  }

  /** A sum over trials for each target, from which one trial can be taken out again. */
  private record Sum(double[][] ofTrials, double[] total) {
    /** What is left of a sum by rounding if its only term is taken out, relative to the sum. */
    private static final double ROUNDING = 1e-9;

    Sum(double[][] ofTrials) {
      this(ofTrials, Vectors.combination(ofTrials, Vectors.of(ofTrials.length, _ -> 1)));
    }

    double without(int trial, int target) {
      double rest = total[target] - (trial == Sums.NO_TRIAL ? 0 : ofTrials[trial][target]);
      return Math.abs(rest) > ROUNDING * Math.abs(total[target]) ? rest : 0;
    }
  }

  /** The sums of a {@link Prediction}. */
  private record Sums(Sum squares, Sum ofPredicted, Sum products, Sum jittered) {
    static final int NO_TRIAL = -1;

    Sums(Prediction prediction) {
      this(
          new Sum(prediction.squares()), new Sum(prediction.ofPredicted()), new Sum(prediction.products()), new Sum(prediction.jittered()));
    }

    /** Mean over the neurons that fire. A neuron whose fluctuations are not predicted at all counts as 0. */
    double correlation(Sum numerator, int omitted) {
      return IntStream.range(0, squares.total.length).filter(i -> squares.without(omitted, i) > 0).mapToDouble(i -> {
        double norm = Math.sqrt(ofPredicted.without(omitted, i) * squares.without(omitted, i));
        return norm > 0 ? numerator.without(omitted, i) / norm : 0;
      }).average().orElse(0);
    }
  }
}
