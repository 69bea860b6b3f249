package io.entrain.fit.signals;

import static io.entrain.fit.glm.Predictors.TILE;

import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.fit.glm.PoissonRegression;
import io.entrain.fit.glm.Predictors;
import java.util.List;
import java.util.function.IntToDoubleFunction;

/**
 * Finds the weights with which spike traces give the neurons their target currents. The penalty on a weight is the variance that single
 * spikes add to its trace, in all samples together. Weights and currents are tiles, with a column for each neuron.
 */
final class SignalRegression {
  /** Some times of a trial: the spike traces, transposed; the target currents, by tile; and the summed variance of each trace. */
  record Samples(Predictors traces, List<double[]> currents, double[] noise) {}

  private final List<Samples> trials;
  private final double[] penalties;
  private final Predictors inverse;

  SignalRegression(List<Samples> trials) {
    this.trials = trials;
    penalties = Vectors.of(trials.getFirst().noise.length, _ -> 1e-3);
    trials.forEach(trial -> Vectors.addScaled(penalties, trial.noise, 1));
    inverse = Predictors.inverse(Predictors.gram(trials.stream().map(Samples::traces).toList(), penalties.length), penalties);
  }

  /** The weights with the least squared error of the currents. */
  List<double[]> forCurrents() {
    return Parallel.map(trials.getFirst().currents.size(), tile -> {
      double[] correlations = new double[penalties.length * TILE];
      trials.forEach(trial -> trial.traces.addProduct(trial.currents.get(tile), correlations));
      return inverse.times(correlations);
    });
  }

  /**
   * The weights with the highest Poisson likelihood of the rates that the target currents imply. A filter is summed before the exponential
   * of the GLM, but synapses are summed before the transfer function, so no weights give both its peaks and its troughs. The squared error
   * of the currents would spend the weights on troughs, in which a neuron is silent anyway.
   */
  List<double[]> forRates(List<RateCurve> curves, IntToDoubleFunction externalInput) {
    List<double[]> start = forCurrents();
    List<Predictors> byTime = Parallel.map(trials, trial -> trial.traces.transposed());
    return Parallel.map(start.size(), tile -> {
      List<RateCurve> own = curves.subList(tile * TILE, Math.min(curves.size(), (tile + 1) * TILE));
      Transfer link = new Transfer(own, Vectors.of(own.size(), unit -> externalInput.applyAsDouble(tile * TILE + unit)), tile);
      List<PoissonRegression.Block> blocks = Parallel.map(trials.size(), trial -> {
        double[] currents = trials.get(trial).currents.get(tile);
        double[] ratesHz = Vectors.of(currents.length, i -> i % TILE < own.size() ? link.expected(i % TILE, currents[i]) : Double.NaN);
        return new PoissonRegression.Block(byTime.get(trial), trials.get(trial).traces, ratesHz);
      });
      return new PoissonRegression(blocks, link, penalties, start.get(tile)).solve(inverse);
    });
  }

  /** The transfer functions of the neurons of a tile. The last tile may have columns without a neuron. */
  private final class Transfer implements PoissonRegression.Link {
    private final List<RateCurve> curves;
    private final double[] externalInputs;
    private final double[] strengths = new double[TILE];

    Transfer(List<RateCurve> curves, double[] externalInputs, int tile) {
      this.curves = curves;
      this.externalInputs = externalInputs;
      int samples = trials.stream().mapToInt(trial -> trial.currents.get(tile).length / TILE).sum();
      for (Samples trial : trials) {
        double[] currents = trial.currents.get(tile);
        for (int i = 0; i < currents.length; i++) {
          double slope = logSlope(i % TILE, currents[i]);
          strengths[i % TILE] += slope == 0 ? 0 : expected(i % TILE, currents[i]) * slope * slope / samples;
        }
      }
    }

    @Override
    public double expected(int unit, double drive) {
      return curves.get(unit).rateHz(drive + externalInputs[unit]);
    }

    @Override
    public double logSlope(int unit, double drive) {
      return unit < curves.size() ? curves.get(unit).logSlope(drive + externalInputs[unit]) : 0;
    }

    @Override
    public double strength(int unit) {
      return strengths[unit];
    }
  }
}
