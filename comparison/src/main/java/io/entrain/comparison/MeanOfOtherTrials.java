package io.entrain.comparison;

import io.entrain.comparison.BinnedSpikes.Sums;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What the peri-stimulus time histogram of some trials predicts for others: the baseline for a network that was fitted to the same trials.
 * It is smoothed with that Gaussian which predicts single folds of these trials best from the others.
 */
public final class MeanOfOtherTrials implements Baseline {
  /** Standard deviations of the Gaussian, ms; 0: no smoothing. */
  private static final double[] WIDTHS_MS = {0, 10, 20, 35, 50, 75, 100, 150, 250, 500};

  private static final double DEFAULT_WIDTH_MS = 50;

  /** Longest bins in which spikes are counted before they are smoothed, ms. */
  private static final double FINE_MS = 10;

  /** The Gaussian is cut at this many standard deviations. */
  private static final double EXTENT = 4;

  /** Neurons on which the choice of the Gaussian is based, at most. */
  private static final int MOST_NEURONS = 300;

  private final Sums spikes;
  private final Smoothing smoothing;

  private MeanOfOtherTrials(Sums spikes, Smoothing smoothing) {
    this.spikes = spikes;
    this.smoothing = smoothing;
  }

  /**
   * The mean over the trials that a network was fitted to, in the bins in which both are compared.
   *
   * @param heldOutFold fold of the recorded trials that the network was not fitted to, from 1; 0: none
   * @return empty if no trials were held out, or all
   */
  public static Optional<MeanOfOtherTrials> of(SpikeTrains model, SpikeTrains recorded, double binMs, int heldOutFold) {
    SpikeTrains fitted = recorded.withoutFold(heldOutFold);
    int bins = Responses.bins(model, recorded, binMs);
    return heldOutFold == 0 || fitted.trials().isEmpty()
        ? Optional.empty()
        : Optional.of(
            of(fitted, Math.min(model.neurons(), recorded.neurons()), Math.min(model.tasks(), recorded.tasks()), bins, binMs));
  }

  /**
   * The mean over trials.
   *
   * @param fitted the trials from which others are predicted
   * @param bins number of bins to predict
   * @param binMs their width, ms
   */
  private static MeanOfOtherTrials of(SpikeTrains fitted, int neurons, int tasks, int bins, double binMs) {
    int parts = (int) Math.ceil(binMs / FINE_MS);
    Sums spikes = BinnedSpikes.sums(fitted, neurons, tasks, bins * parts, binMs / parts);
    return new MeanOfOtherTrials(spikes, new Smoothing(bestWidthMs(fitted, neurons, tasks, bins, binMs), bins, parts, binMs / parts));
  }

  @Override
  public double[] expected(int series) {
    return smoothing.apply(spikes.counts()[series], Math.max(1, spikes.trials()[series]));
  }

  /**
   * The sums over the folds, neurons and tasks of a cross-validation.
   *
   * @param squaredError that of the prediction, without the noise of the predicted trials
   * @param explainable the variance of the responses without noise
   */
  public record CrossValidated(double squaredError, double explainable) {
    static CrossValidated sum(List<CrossValidated> parts) {
      return new CrossValidated(
          parts.stream().mapToDouble(CrossValidated::squaredError).sum(), parts.stream().mapToDouble(CrossValidated::explainable).sum());
    }

    /** The noise-corrected R²; NaN if noise hides all variance. */
    public double score() {
      return explainable > 0 ? 1 - squaredError / explainable : Double.NaN;
    }
  }

  /** Scores several divisions of the same trials into folds, with the Gaussian that is best for the first one. */
  static List<CrossValidated> crossValidate(List<SpikeTrains> divisions, int bins, double binMs) {
    SpikeTrains first = divisions.getFirst();
    double[] widthMs = {bestWidthMs(first, first.neurons(), first.tasks(), bins, binMs)};
    return Parallel.map(divisions, trials -> crossValidate(trials, trials.tasks(), bins, binMs, widthMs)[0]);
  }

  private static double bestWidthMs(SpikeTrains fitted, int neurons, int tasks, int bins, double binMs) {
    if (folds(fitted).length < 2) {
      return DEFAULT_WIDTH_MS;
    }
    CrossValidated[] scores = crossValidate(fitted.everyNth(Math.ceilDiv(neurons, MOST_NEURONS)), tasks, bins, binMs, WIDTHS_MS);
    int best = IntStream.range(0, scores.length)
        .reduce(0, (one, other) -> scores[other].squaredError < scores[one].squaredError ? other : one);
    return WIDTHS_MS[best];
  }

  private static int[] folds(SpikeTrains trials) {
    return trials.trials().stream().mapToInt(SpikeTrains.Trial::fold).distinct().sorted().toArray();
  }

  /** Predicts each fold from the others, with a Gaussian of each of these widths. */
  private static CrossValidated[] crossValidate(SpikeTrains trials, int tasks, int bins, double binMs, double[] widthsMs) {
    int parts = (int) Math.ceil(binMs / FINE_MS);
    double fineMs = binMs / parts;
    Sums all = BinnedSpikes.sums(trials, trials.neurons(), tasks, bins * parts, fineMs);
    List<Smoothing> smoothings = Arrays.stream(widthsMs).mapToObj(widthMs -> new Smoothing(widthMs, bins, parts, fineMs)).toList();
    double[] errors = new double[widthsMs.length];
    double explainable = 0;
    for (int fold : folds(trials)) {
      SpikeTrains own = trials.select(trial -> trial.fold() == fold);
      Sums fine = BinnedSpikes.sums(own, trials.neurons(), tasks, bins * parts, fineMs);
      BinnedSpikes judged = new BinnedSpikes(own, trials.neurons(), tasks, bins, binMs);
      int[] scored = judged.repeatedSeries().filter(series -> all.trials()[series] > fine.trials()[series]).toArray();
      Parallel.forEach(errors.length, width -> errors[width] += error(smoothings.get(width), all, fine, judged, scored));
      explainable += Arrays.stream(scored).mapToDouble(judged::signalVariance).sum();
    }
    double ofAllFolds = explainable;
    return Arrays.stream(errors).mapToObj(error -> new CrossValidated(error, ofAllFolds)).toArray(CrossValidated[]::new);
  }

  /** How badly the other trials predict these series of a fold, which are given both in fine bins and in those that are judged. */
  private static double error(Smoothing smoothing, Sums all, Sums fine, BinnedSpikes judged, int[] scored) {
    return Arrays.stream(scored).mapToDouble(series -> {
      double[] others = Vectors.difference(all.counts()[series], fine.counts()[series]);
      return judged.squaredDistance(smoothing.apply(others, all.trials()[series] - fine.trials()[series]), series);
    }).sum();
  }

  /** Smooths numbers of spikes in fine bins, and adds them up in those to predict. At the ends, the Gaussian is cut. */
  private static final class Smoothing {
    /** For each bin to predict, the first fine bin that contributes to it, and the weights of this and the next ones. */
    private final int[] first;
    private final double[][] weights;

    Smoothing(double widthMs, int bins, int parts, double fineMs) {
      int fine = bins * parts;
      int reach = (int) Math.min(fine - 1.0, Math.ceil(EXTENT * widthMs / fineMs));
      double[] gauss = Vectors.of(reach + 1, i -> i == 0 ? 1 : StrictMath.exp(-0.5 * StrictMath.pow(i * fineMs / widthMs, 2)));
      first = IntStream.range(0, bins).map(bin -> Math.max(0, bin * parts - reach)).toArray();
      weights = new double[bins][];
      for (int bin = 0; bin < bins; bin++) {
        weights[bin] = new double[Math.min(fine, (bin + 1) * parts + reach) - first[bin]];
        for (int target = bin * parts; target < (bin + 1) * parts; target++) {
          int from = Math.max(0, target - reach);
          int to = Math.min(fine - 1, target + reach);
          int centre = target;
          double total = IntStream.rangeClosed(from, to).mapToDouble(i -> gauss[Math.abs(i - centre)]).sum();
          for (int i = from; i <= to; i++) {
            weights[bin][i - first[bin]] += gauss[Math.abs(i - target)] / total;
          }
        }
      }
    }

    double[] apply(double[] sums, int trials) {
      double[] means = new double[first.length];
      for (int bin = 0; bin < means.length; bin++) {
        double sum = 0;
        for (int i = 0; i < weights[bin].length; i++) {
          sum += weights[bin][i] * sums[first[bin] + i];
        }
        means[bin] = sum / trials;
      }
      return means;
    }
  }
}
