package io.entrain.comparison;

import io.entrain.config.ConfigException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * How much of the recorded responses a network explains: in trials that it was fitted to and in others, for neurons that were trained and
 * for others. The components are the fields of the JSON that {@code entrain compare} prints.
 *
 * @param trials which trials
 * @param neurons which neurons
 * @param explainable share of the variance of the recorded mean responses that is not noise, in tasks with several of these trials
 * @param explained share of this explainable variance that the network explains
 * @param explainedByMean share that the mean of the fitted trials explains; NaN if these are no held-out trials
 * @param explainedByDenoised the same for the denoised estimate from the fitted trials
 */
public record VarianceShare(
    String trials, int trialCount, String neurons, int neuronCount, Share explainable, Share explained, Share explainedByMean,
    Share explainedByDenoised) {
  public static final String HELD_OUT = "held out";

  private static final int FEWEST_FOLDS = 3;

  private static final double MIN_OF_BASELINE = 0.7;

  /**
   * A share of variance, over all neurons and tasks, and its standard error, which is estimated from the differences between neurons. NaN
   * if it is not defined: noise hides all variance, the network has only one trial, or no task was recorded more than once.
   */
  public record Share(double value, double error) {
    private static final Share UNKNOWN = new Share(Double.NaN, Double.NaN);

    /** A share that is uncertain by this or more says nothing. */
    private static final double MOST_ERROR = 0.5;

    /** Whether the share says anything. Its error may be unknown, as for a single neuron. */
    public boolean isKnown() {
      return Double.isFinite(value) && !(error >= MOST_ERROR);
    }

    static Share of(double[] parts, double[] wholes) {
      double whole = Arrays.stream(wholes).sum();
      if (!(whole > 0)) {
        return UNKNOWN;
      }
      double share = Arrays.stream(parts).sum() / whole;
      double squares = IntStream.range(0, parts.length).mapToDouble(i -> parts[i] - share * wholes[i]).map(value -> value * value).sum();
      return new Share(share, Math.sqrt(squares * parts.length / (parts.length - 1.0)) / whole);
    }
  }

  /** The same share under another name of its trials. */
  public VarianceShare withTrials(String name) {
    return new VarianceShare(name, trialCount, neurons, neuronCount, explainable, explained, explainedByMean, explainedByDenoised);
  }

  /** The share by which a network is judged: that of the denoised baseline, or of the mean if that is not known. */
  public Share baseline() {
    return explainedByDenoised.isKnown() ? explainedByDenoised : explainedByMean;
  }

  /** Whether the network clearly explains much less of held-out trials than the baseline does. */
  public boolean isPoor() {
    return isPoor(0);
  }

  /**
   * The same if the explained share differs this much between folds. A few neurons that fire far too much make the error of the network as
   * large as its loss, so that error counts only up to the error of the baseline.
   */
  public boolean isPoor(double spread) {
    double error = Math.max(spread, Math.min(explained.error(), baseline().error()));
    return hasSignal() && explained.value() + error < MIN_OF_BASELINE * baseline().value();
  }

  /** Whether the responses stand out from the noise, by two standard errors. */
  public boolean hasSignal() {
    return explainable.value() > 2 * explainable.error();
  }

  /**
   * Compares groups of trials and neurons.
   *
   * @param binMs width of the bins in which responses are compared, ms
   * @param heldOutFold fold of the recorded trials that the network was not fitted to, from 1; 0: all trials are one group
   * @param groups name of the group of each neuron, such as its role or its area; empty: all neurons are one group
   * @throws ConfigException if there are too few trials, bins or neurons, or if there is no such fold
   */
  public static List<VarianceShare> of(
      SpikeTrains model, SpikeTrains recorded, double binMs, int heldOutFold, List<String> groups, Baselines baselines) {
    Map<String, SpikeTrains> trials = new LinkedHashMap<>();
    if (heldOutFold == 0) {
      trials.put("all", recorded);
    } else {
      trials.put("fitted", recorded.select(trial -> trial.fold() != heldOutFold - 1));
      trials.put(HELD_OUT, recorded.ofFold(heldOutFold));
    }
    List<VarianceShare> shares = new ArrayList<>();
    trials.forEach((trialsName, group) -> {
      Responses responses = Responses.of(model, group, binMs);
      Baselines ofOthers = heldOutFold == 0 || trialsName.equals(HELD_OUT) ? baselines : Baselines.NONE;
      if (groups.isEmpty()) {
        shares.add(of(trialsName, group, "all", responses, _ -> true, ofOthers));
      }
      for (String name : new TreeSet<>(groups).descendingSet()) {
        shares.add(of(trialsName, group, name, responses, neuron -> groups.get(neuron).equals(name), ofOthers));
      }
    });
    return shares;
  }

  /**
   * The share of the variance of the recorded mean responses that is not noise, over all neurons and tasks with several trials. NaN if
   * there are none.
   *
   * @param binMs width of the bins in which responses are counted, ms
   */
  public static Share explainable(SpikeTrains recorded, double binMs) {
    int bins = (int) (recorded.periodMs() / binMs + 1e-9);
    BinnedSpikes responses = new BinnedSpikes(recorded, recorded.neurons(), recorded.tasks(), bins, binMs);
    int[] all = IntStream.range(0, responses.series()).filter(responses::repeated).toArray();
    return Share.of(
        Arrays.stream(all).mapToDouble(responses::signalVariance).toArray(), Arrays.stream(all).mapToDouble(responses::variance).toArray());
  }

  /**
   * How much the share that a network explains differs from fold to fold: the standard deviation over the folds, without one of them. NaN
   * if there are fewer than three others.
   *
   * @param without fold to leave out, from 1; 0: none
   */
  static double spread(Responses responses, SpikeTrains recorded, double binMs, int without) {
    double[] shares = recorded.trials().stream().mapToInt(SpikeTrains.Trial::fold).distinct().filter(fold -> fold != without - 1)
        .mapToObj(fold -> responses.with(recorded.ofFold(fold + 1), binMs))
        .mapToDouble(ofFold -> {
          int[] series = IntStream.range(0, ofFold.recorded().series()).filter(ofFold.recorded()::repeated).toArray();
          return Share.of(
              Arrays.stream(series).mapToDouble(ofFold::explained).toArray(),
              Arrays.stream(series).mapToDouble(ofFold.recorded()::signalVariance).toArray()).value();
        }).filter(share -> !Double.isNaN(share)).toArray();
    double mean = Arrays.stream(shares).average().orElse(Double.NaN);
    double squares = Arrays.stream(shares).map(share -> (share - mean) * (share - mean)).sum();
    return shares.length < FEWEST_FOLDS ? Double.NaN : Math.sqrt(squares / (shares.length - 1));
  }

  private static VarianceShare of(
      String trials, SpikeTrains recorded, String name, Responses responses, IntPredicate neurons, Baselines baselines) {
    int[] series =
        IntStream.range(0, responses.recorded().series())
            .filter(responses.recorded()::repeated)
            .filter(one -> neurons.test(one % responses.neurons()))
            .toArray();
    double[] total = Arrays.stream(series).mapToDouble(responses.recorded()::variance).toArray();
    double[] signal = Arrays.stream(series).mapToDouble(responses.recorded()::signalVariance).toArray();
    double[] explained = Arrays.stream(series).mapToDouble(responses::explained).toArray();
    int count = (int) IntStream.range(0, responses.neurons()).filter(neurons).count();
    double[] byMean = Arrays.stream(series).mapToDouble(each -> responses.recorded().explained(baselines.mean(), each)).toArray();
    double[] byDenoised = Arrays.stream(series).mapToDouble(each -> responses.recorded().explained(baselines.denoised(), each)).toArray();
    return new VarianceShare(
        trials, recorded.trials().size(), name, count, Share.of(signal, total), Share.of(explained, signal), Share.of(byMean, signal),
        Share.of(byDenoised, signal));
  }
}
