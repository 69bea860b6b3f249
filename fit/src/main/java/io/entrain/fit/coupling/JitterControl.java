package io.entrain.fit.coupling;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.recordings.TrialOverlap.Neighbour;
import io.entrain.recordings.TrialSplit;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The part of a held-out residual that needs no connection, because it does not depend on when the neuron fires within a short window. It
 * is the expected residual after interval jitter: the spikes of each window are placed anew, in proportion to the PSTH.
 *
 * <p>Weights predict this part wherever rates drift, however irregularly, since the training trials have the same drift. They also predict
 * the responses to the events of overlapping trials, which come at other times in each trial, so the PSTH includes these.
 *
 * <p>These responses count 1.5 times, because the PSTH blurs them, and more if the residuals of the nine nearest held-out trials show
 * stronger ones.
 */
final class JitterControl {
  /** 240 ms, in which a synapse has most of its effect. */
  private static final int WINDOW_BINS = 24;

  /** The responses to other events count this much: a PSTH blurs them, and the events of trials that were dropped are not known. */
  private static final double NEIGHBOUR_WEIGHT = 1.5;

  /** The strength of these responses is measured in so many held-out trials before and after a trial, because it can drift. */
  private static final int NEARBY_TRIALS = 4;

  private final BinnedTrials trials;
  private final int firstBin;
  /** The PSTHs of the training trials, {@code [task][target][bin]}. */
  private final List<double[][]> psths;
  /** The mean of what overlapping trials add to a held-out trial, in the same shape. Residuals are without it. */
  private final List<double[][]> meansOfNeighbours;
  /** How many times as strong as in the PSTH the responses to other events are, but at least 1: {@code [target][trial]}. */
  private final List<double[]> strengths;

  /** {@code heldOut}: gives the residuals of the trials that the fold leaves out. */
  JitterControl(BinnedTrials trials, TrialSplit.Fold fold, int[] targets, ExpectedCounts heldOut) {
    this.trials = trials;
    firstBin = trials.observation().firstBin();
    int tasks = Arrays.stream(trials.tasks()).max().orElse(0) + 1;
    psths = Parallel.map(tasks, task -> {
      double[][] mean = trials.mean(trials.ofTask(task, fold.training()));
      return Arrays.stream(targets).mapToObj(target -> mean[target]).toArray(double[][]::new);
    });
    meansOfNeighbours = Parallel.map(tasks, task -> {
      int[] own = trials.ofTask(task, fold.validation());
      double[][] mean = new double[targets.length][trials.bins()];
      for (int i = 0; i < targets.length; i++) {
        for (int trial : own) {
          addNeighbours(mean[i], trial, i, 1.0 / own.length);
        }
      }
      return mean;
    });
    int[] overlapping = Indices.where(heldOut.fittedTrials(), trial -> !trials.overlap().neighbours().get(trial).isEmpty());
    strengths = Parallel.map(targets.length, i -> strengths(overlapping, i, trial -> heldOut.fluctuation(trial, targets[i])));
  }

  /** Regresses the residuals of a target on its responses to other events, in the trials near each of some trials. */
  private double[] strengths(int[] chosen, int target, IntFunction<double[]> residuals) {
    double[] products = new double[chosen.length];
    double[] squares = new double[chosen.length];
    for (int i = 0; i < chosen.length; i++) {
      double[] responses = ofNeighbours(chosen[i], target);
      products[i] = Vectors.dot(responses, residuals.apply(chosen[i]));
      squares[i] = Vectors.dot(responses, responses);
    }
    double[] found = Vectors.of(trials.trials(), _ -> 1);
    for (int i = 0; i < chosen.length; i++) {
      int from = Math.max(0, i - NEARBY_TRIALS);
      int to = Math.min(chosen.length, i + NEARBY_TRIALS + 1);
      double square = Arrays.stream(squares, from, to).sum();
      found[chosen[i]] = square > 0 ? Math.max(1, Arrays.stream(products, from, to).sum() / square) : 1;
    }
    return found;
  }

  /** What the events of overlapping trials add to the residual of a held-out trial, if their responses are those of the PSTH. */
  private double[] ofNeighbours(int trial, int target) {
    double[] responses = Vectors.divided(meansOfNeighbours.get(trials.tasks()[trial])[target], -1);
    addNeighbours(responses, trial, target, 1);
    return responses;
  }

  /** Adds the responses of a target to the events of the trials that overlap a trial. */
  private void addNeighbours(double[] counts, int trial, int target, double factor) {
    for (Neighbour other : trials.overlap().neighbours().get(trial)) {
      double[] psth = psths.get(trials.tasks()[other.trial()])[target];
      double mean = Vectors.sum(psth) / (psth.length - firstBin);
      int lag = (int) Math.rint(1000 * other.lagS() / SpikeCounts.BIN_MS);
      for (int bin = firstBin + Math.max(0, lag); bin < psth.length + Math.min(0, lag); bin++) {
        counts[bin] += factor * (psth[bin - lag] - mean);
      }
    }
  }

  /** What jitter leaves of the residual of a held-out trial. {@code target}: the position of the neuron among the targets. */
  double[] of(double[] residual, int trial, int target) {
    double[] psth = psths.get(trials.tasks()[trial])[target];
    double[] left = Vectors.divided(ofNeighbours(trial, target), 1 / (NEIGHBOUR_WEIGHT * strengths.get(target)[trial]));
    int bins = residual.length - firstBin;
    int windows = Math.max(1, Math.round((float) bins / WINDOW_BINS));
    for (int window = 0; window < windows; window++) {
      int from = firstBin + window * bins / windows;
      int to = firstBin + (window + 1) * bins / windows;
      double excess = 0;
      double expected = 0;
      for (int bin = from; bin < to; bin++) {
        excess += residual[bin] - left[bin];
        expected += psth[bin];
      }
      for (int bin = from; bin < to; bin++) {
        left[bin] += expected > 0 ? excess * psth[bin] / expected : excess / (to - from);
      }
    }
    return left;
  }
}
