package io.entrain.fit.variability;

import io.entrain.attributes.Indices;
import io.entrain.comparison.CountResiduals;
import io.entrain.comparison.FactorAnalysis;
import io.entrain.comparison.SpikeTrains;
import io.entrain.fit.data.SessionEstimator;
import io.entrain.fit.data.TrainingSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Measures how the control trials of a session vary.
 *
 * @param windowMs the time in which spikes are counted for the factors
 * @param fanoWindowsMs the windows of the {@link MeanFanoFactors}
 * @param curveWindowsMs those of the {@link FanoCurve}
 */
public record SessionVariabilityEstimator(String session, double windowMs, double[] fanoWindowsMs, double[] curveWindowsMs)
    implements SessionEstimator<SessionVariabilityEstimator.Result> {
  private static final double MIN_RATE_HZ = 0.5;
  private static final int MIN_DEGREES_OF_FREEDOM = 10;

  /**
   * The values of each neuron of the session, as in {@link RecordedVariability}.
   *
   * @param curve the result of {@link FanoCurve#measure}; empty if no neuron could be measured
   */
  public record Result(double[] means, double[] variances, double[][] loadings, double[] fano, List<double[]> curve) {}

  @Override
  public List<String> sessions() {
    return List.of(session);
  }

  @Override
  public Class<Result> resultType() {
    return Result.class;
  }

  @Override
  public Result estimate(TrainingSet training) {
    SpikeTrains trials = training.session(session).readControlsAnd(List.of());
    int neurons = trials.neurons();
    Result result = new Result(
        new double[neurons], new double[neurons], new double[neurons][RecordedVariability.FACTORS], new double[neurons], new ArrayList<>());
    CountResiduals counts = CountResiduals.of(trials, IntStream.range(0, neurons).toArray(), trials.periodMs(), windowMs);
    if (counts.degreesOfFreedom() < MIN_DEGREES_OF_FREEDOM) {
      return result;
    }
    int[] active = Indices.where(neurons, i -> 1000 * counts.means()[i] > MIN_RATE_HZ * windowMs);
    double[][] rows = Arrays.stream(active).mapToObj(i -> counts.residuals().standardised()[i]).toArray(double[][]::new);
    double[][] factors = new FactorAnalysis(rows).loadings(counts.degreesOfFreedom());
    double[] fanoFactors = new MeanFanoFactors(fanoWindowsMs, result.fano).measure(trials);
    for (int i = 0; i < active.length; i++) {
      int neuron = active[i];
      result.fano[neuron] = fanoFactors[neuron];
      result.means[neuron] = counts.means()[neuron];
      result.variances[neuron] = counts.variances()[neuron];
      for (int factor = 0; factor < factors.length; factor++) {
        result.loadings[neuron][factor] = factors[factor][i] * Math.sqrt(result.variances[neuron]);
      }
    }
    if (active.length > 0) {
      result.curve.addAll(FanoCurve.measure(trials, curveWindowsMs));
    }
    return result;
  }
}
