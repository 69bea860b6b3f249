package io.entrain.fit.rates;

import io.entrain.comparison.SpikeTrains;
import io.entrain.config.expression.ValueText;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;

/**
 * Chooses how PSTHs are denoised, by cross-validation within the trials that it is given. It finds the best settings of shrinkage across
 * conditions and of a low-rank estimate, and then the best weights for these two and a Wiener filter (stacking). None of the three is
 * always the best, and with few trials, their mixture is more reliable than the choice of one.
 *
 * <p>If no condition has more than two trials, the Wiener filter is used alone.
 */
public final class Denoiser {
  private static final double[] WIDTHS_MS = {0, 5, 10, 20, 35, 60, 100, 170, 300};
  private static final double[] PRIOR_TRIALS = {0, 3, 10, 25, 60, 200};
  private static final double[] THRESHOLDS = {0.2, 0.35, 0.5, 0.7, 0.9, 1.15, 1.5, 2};

  /** Weights are multiples of the inverse of this number. */
  private static final int WEIGHT_STEPS = 10;

  private static final String WIENER = "Wiener filter";

  /**
   * The estimate.
   *
   * @param ratesHz {@code [task * rows + row][neuron]}
   * @param method the chosen estimates with their weights and settings, for users
   */
  public record Result(double[][] ratesHz, String method) {}

  /** Prepares an estimate for a width of the smoothing, and returns its rates as a function of the strength of the regularisation. */
  private interface Estimator {
    DoubleFunction<double[][]> prepare(Psth psth, double widthMs);
  }

  /** An estimate from all trials, and its residuals in each fold. */
  private record Candidate(String name, Supplier<double[][]> ratesHz, List<double[][]> residuals, double loss) {}

  private final Psth all;
  private final List<InnerFold> folds;

  private Denoiser(Psth all, List<InnerFold> folds) {
    this.all = all;
    this.folds = folds;
  }

  /**
   * Estimates the rates behind spikes.
   *
   * @param spikes at least two trials of each task
   * @param wiener returns a new table with the rates that the Wiener filter gives for some of these trials
   */
  public static Result denoise(SpikeTrains spikes, int rows, double rowMs, Function<SpikeTrains, double[][]> wiener) {
    List<InnerFold> folds = InnerFold.of(spikes, rows, rowMs);
    if (folds.isEmpty()) {
      return new Result(wiener.apply(spikes), WIENER);
    }
    Denoiser denoiser = new Denoiser(Psth.of(spikes.trials(), spikes.tasks(), spikes.neurons(), rows, rowMs), folds);
    double[] noiseHz = InnerFold.noiseHz(folds);
    return denoiser.stack(
        List.of(
            denoiser.validate(WIENER, () -> wiener.apply(spikes), fold -> wiener.apply(folds.get(fold).trials())),
            denoiser.tune(
                "shrinkage across conditions", "prior trials", PRIOR_TRIALS, (psth, widthMs) -> new ShrunkPsth(psth, widthMs)::ratesHz),
            denoiser.tune("low rank", "threshold", THRESHOLDS, (psth, widthMs) -> new LowRankPsth(psth, noiseHz, widthMs)::ratesHz)));
  }

  private Candidate validate(String name, Supplier<double[][]> ofAll, IntFunction<double[][]> ofFold) {
    List<double[][]> residuals = Parallel.map(folds.size(), fold -> folds.get(fold).toResiduals(ofFold.apply(fold)));
    return new Candidate(name, ofAll, residuals, dot(residuals, residuals));
  }

  private Candidate tune(String method, String parameter, double[] strengths, Estimator estimator) {
    double[] widthsMs = Arrays.stream(WIDTHS_MS).filter(width -> width == 0 || width > all.rowMs() / 2).toArray();
    return descend(widthsMs, widthMs -> {
      List<DoubleFunction<double[][]>> prepared = Parallel.map(folds, fold -> estimator.prepare(fold.training(), widthMs));
      return descend(
          strengths,
          strength -> validate(
              "%s (smoothing %s ms, %s %s)".formatted(method, ValueText.plain(widthMs), parameter, ValueText.plain(strength)),
              () -> estimator.prepare(all, widthMs).apply(strength), fold -> prepared.get(fold).apply(strength)));
    });
  }

  /** Walks from the middle of ordered values to the nearest minimum of the loss. */
  private static Candidate descend(double[] values, DoubleFunction<Candidate> candidate) {
    int start = (values.length - 1) / 2;
    int at = start;
    Candidate best = candidate.apply(values[at]);
    for (int step = -1; step <= 1 && at == start; step += 2) {
      while (at + step >= 0 && at + step < values.length) {
        Candidate next = candidate.apply(values[at + step]);
        if (next.loss > best.loss) {
          break;
        }
        best = next;
        at += step;
      }
    }
    return best;
  }

  private Result stack(List<Candidate> candidates) {
    double[] weights = bestWeights(
        candidates.stream().map(one -> candidates.stream().mapToDouble(other -> dot(one.residuals, other.residuals)).toArray())
            .toArray(double[][]::new));
    double[][] ratesHz = new double[all.spikes().length][all.neurons()];
    List<String> names = new ArrayList<>();
    for (int k = 0; k < weights.length; k++) {
      if (weights[k] > 0) {
        double[][] own = candidates.get(k).ratesHz.get();
        for (int row = 0; row < own.length; row++) {
          Vectors.addScaled(ratesHz[row], own[row], weights[k]);
        }
        names.add(Math.round(100 * weights[k]) + " % " + candidates.get(k).name);
      }
    }
    return new Result(ratesHz, String.join(", ", names));
  }

  /** The three weights, not negative and with a sum of 1, that minimise the loss. {@code gram}: the products of the residuals. */
  private static double[] bestWeights(double[][] gram) {
    List<double[]> grid = new ArrayList<>();
    for (int second = 0; second <= WEIGHT_STEPS; second++) {
      for (int third = 0; second + third <= WEIGHT_STEPS; third++) {
        grid.add(DoubleStream.of(WEIGHT_STEPS - second - third, second, third).map(steps -> steps / WEIGHT_STEPS).toArray());
      }
    }
    return Collections.min(
        grid, Comparator.comparingDouble(w -> Vectors.dot(w, Arrays.stream(gram).mapToDouble(row -> Vectors.dot(row, w)).toArray())));
  }

  private static double dot(List<double[][]> one, List<double[][]> other) {
    double sum = 0;
    for (int fold = 0; fold < one.size(); fold++) {
      for (int row = 0; row < one.get(fold).length; row++) {
        sum += Vectors.dot(one.get(fold)[row], other.get(fold)[row]);
      }
    }
    return sum;
  }
}
