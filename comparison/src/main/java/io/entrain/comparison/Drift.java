package io.entrain.comparison;

import io.entrain.attributes.Indices;
import io.entrain.comparison.MeanOfOtherTrials.CrossValidated;
import io.entrain.comparison.SpikeTrains.Trial;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.TrialSplit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntBinaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The evidence that responses change in the course of a session. It describes all trials of a recording, in the order in which they are
 * stored, and has no influence on a network. All components are sums, so those of pooled sessions are added.
 *
 * <p>The PSTH baseline is cross-validated twice, with interleaved and with contiguous folds. Noise alone can make these scores differ, so
 * the spike counts of trials that are a tenth of the session apart must also be correlated. Interleaved folds need trials that share no
 * activity, so a trial that overlaps an earlier one that counts is left out.
 *
 * @param covariance the sum of the products of the deviations of such trials from the mean of their task, over all neurons
 * @param covarianceVariance the variance of this sum if the trials are independent
 * @param heldOutTrials the number of held-out trials
 * @param heldOutInSequence how many of them follow another one in their task
 */
public record Drift(
    CrossValidated interleaved, CrossValidated contiguous, double covariance, double covarianceVariance, int heldOutTrials,
    int heldOutInSequence) {
  private static final int FOLDS = 5;
  /** A smaller loss of the score does not count as drift. */
  private static final double MIN_LOSS = 0.1;
  private static final double MIN_STANDARD_ERRORS = 3;

  /** Measures a session. {@code heldOutFold}: from 1. {@code binMs}: the width of the bins in which responses are scored. */
  static Drift of(SpikeTrains recorded, int heldOutFold, int bins, double binMs) {
    int inSequence = 0;
    for (List<Trial> trials : byTask(recorded)) {
      for (int i = 1; i < trials.size(); i++) {
        inSequence += trials.get(i).fold() == heldOutFold - 1 && trials.get(i - 1).fold() == heldOutFold - 1 ? 1 : 0;
      }
    }
    int[] all = Indices.all(recorded.trials().size());
    TrialSplit single = TrialSplit.keeping(recorded.overlap(), all);
    SpikeTrains apart = recorded.select(Indices.where(all, trial -> single.partOf(trial) != TrialSplit.DROPPED));
    List<List<Trial>> tasks = byTask(apart);
    List<CrossValidated> scores = MeanOfOtherTrials.crossValidate(
        List.of(inFolds(apart, tasks, (i, _) -> i % FOLDS), inFolds(apart, tasks, (i, count) -> i * FOLDS / count)), bins, binMs);
    double[] products = laggedProducts(apart, tasks);
    return new Drift(
        scores.getFirst(), scores.getLast(), Vectors.sum(products), Vectors.dot(products, products),
        recorded.ofFold(heldOutFold).trials().size(), inSequence);
  }

  private static List<List<Trial>> byTask(SpikeTrains recorded) {
    return IntStream.range(0, recorded.tasks()).mapToObj(task -> recorded.ofTask(task).trials()).toList();
  }

  /** {@code fold}: the fold of a trial, from its index in its task and the number of trials of this task. */
  private static SpikeTrains inFolds(SpikeTrains recorded, List<List<Trial>> tasks, IntBinaryOperator fold) {
    List<Trial> all = new ArrayList<>();
    for (List<Trial> trials : tasks) {
      for (int i = 0; i < trials.size(); i++) {
        Trial trial = trials.get(i);
        all.add(
            new Trial(
                trial.task(), fold.applyAsInt(i, trials.size()), trial.timesMs(), trial.neurons(), trial.counts(), trial.observedMs(),
                trial.startsS()));
      }
    }
    return new SpikeTrains(recorded.neurons(), recorded.periodMs(), recorded.binMs(), all);
  }

  /** The terms of the covariance. Deviations from a mean of n trials have a correlation of -1 / (n - 1), which is taken back. */
  private static double[] laggedProducts(SpikeTrains recorded, List<List<Trial>> tasks) {
    int neurons = recorded.neurons();
    double periodMs = recorded.periodMs();
    BinnedSpikes totals = new BinnedSpikes(recorded, neurons, tasks.size(), 1, periodMs);
    double[] products = new double[recorded.trials().size()];
    double[][] counts = new double[neurons][1];
    int next = 0;
    for (List<Trial> trials : tasks) {
      int lag = Math.ceilDiv(trials.size(), 2 * FOLDS);
      double[][] deviations = new double[trials.size()][neurons];
      for (int i = 0; i < deviations.length; i++) {
        Trial trial = trials.get(i);
        totals.count(trial, counts);
        for (int neuron = 0; neuron < neurons; neuron++) {
          int series = trial.task() * neurons + neuron;
          if (totals.repeated(series) && trial.observes(neuron, 0, periodMs)) {
            deviations[i][neuron] = counts[neuron][0] - totals.mean(series)[0];
          }
        }
        if (i >= lag) {
          products[next++] =
              Vectors.dot(deviations[i], deviations[i - lag]) + Vectors.dot(deviations[i], deviations[i]) / (trials.size() - 1);
        }
      }
    }
    return products;
  }

  /** The evidence of pooled sessions. */
  public static Drift join(List<Drift> sessions) {
    return new Drift(
        CrossValidated.sum(sessions.stream().map(Drift::interleaved).toList()),
        CrossValidated.sum(sessions.stream().map(Drift::contiguous).toList()), sum(sessions, Drift::covariance),
        sum(sessions, Drift::covarianceVariance), (int) sum(sessions, Drift::heldOutTrials), (int) sum(sessions, Drift::heldOutInSequence));
  }

  private static double sum(List<Drift> sessions, ToDoubleFunction<Drift> value) {
    return sessions.stream().mapToDouble(value).sum();
  }

  /** Whether the recording drifts, and has responses whose score suffers from it. */
  public boolean isEvident() {
    return covariance > MIN_STANDARD_ERRORS * Math.sqrt(covarianceVariance) && interleaved.score() > 0
        && contiguous.score() < interleaved.score() - MIN_LOSS;
  }

  /** Whether drift explains why the baseline has no more than this score in the held-out trials. */
  boolean explains(double baselineScore) {
    return isEvident() && holdsOutBlocks() && baselineScore < interleaved.score() - MIN_LOSS;
  }

  private boolean holdsOutBlocks() {
    return 2 * heldOutInSequence >= heldOutTrials;
  }

  /** Tells a user of an evident drift. */
  public String describe() {
    return String.format(
        Locale.ROOT,
        "The recording drifts: the PSTH baseline scores %.0f %% over %d interleaved folds, but %.0f %% over contiguous ones.%s",
        100 * interleaved.score(), FOLDS, 100 * contiguous.score(),
        holdsOutBlocks() ? "" : " So the held-out score is that of the mean of the session, and does not hold for other times.");
  }
}
