package io.entrain.training.metrics;

import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.simulation.ConditionSums;
import io.entrain.input.TargetCorrelation;
import io.entrain.network.NeuronTable;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * How well the measured current of every neuron of the network follows its target in the test trials of one task. All arrays have one
 * value per neuron: NaN if the neuron is not trained, or if its current or its target is constant.
 *
 * @param singleTrials correlation in single trials, averaged over the trials
 * @param meanOfTrials correlation of the current that is averaged over the trials
 * @param explained how much of the variance of the targets the network explains; empty if there is one trial, or if it was not measured, as
 *     in older files
 * @param counts noise correlations; empty if there is one trial, or if no neurons have the same plastic inputs
 * @param heldOut correlations of neurons that have no target although their rates were recorded; empty if there are none
 */
public record TestCorrelations(
    double[] singleTrials,
    double[] meanOfTrials,
    Optional<ExplainedVariance> explained,
    Optional<CountCorrelations> counts,
    Optional<HeldOutCorrelations> heldOut) {

  /** Explained share of the variance of all targets; NaN if it was not measured. */
  public double explainedShare() {
    return explained.map(ExplainedVariance::share).orElse(Double.NaN);
  }

  /**
   * Adds the correlations of the mean currents of neurons without a target with their recorded rates.
   *
   * @param ratesHz [row][neuron of {@code neurons}]
   */
  public TestCorrelations withHeldOut(ConditionSums sums, int[] neurons, float[][] ratesHz) {
    int rows = sums.currents().length;
    double[][] currents = new double[neurons.length][rows];
    double[][] rates = new double[neurons.length][rows];
    for (int i = 0; i < neurons.length; i++) {
      for (int row = 0; row < rows; row++) {
        currents[i][row] = sums.currents()[row][neurons[i]];
        rates[i][row] = ratesHz[row][i];
      }
    }
    HeldOutCorrelations correlations = HeldOutCorrelations.of(neurons, currents, rates, singleTrials.length);
    return new TestCorrelations(singleTrials, meanOfTrials, explained, counts, Optional.of(correlations));
  }

  /**
   * Distribution over the neurons that have a correlation.
   *
   * @param neurons number of these neurons; if it is 0, all other values are NaN
   */
  public record Summary(int neurons, double mean, double lowerQuartile, double median, double upperQuartile) {
    /** Summarises correlations, of which some may be NaN. Quartiles are interpolated linearly. */
    public static Summary of(double[] correlations) {
      Quantiles quantiles = Quantiles.of(correlations);
      double mean = Arrays.stream(quantiles.sorted()).average().orElse(Double.NaN);
      return new Summary(quantiles.count(), mean, quantiles.at(0.25), quantiles.median(), quantiles.at(0.75));
    }
  }

  /**
   * The correlations of the neurons that are {@code trained}, with those of their {@code counts}.
   *
   * @param targets those with which the currents of the sums were compared
   */
  public static TestCorrelations of(ConditionSums sums, NeuronTable targets, IntPredicate trained, Optional<CountCorrelations> counts) {
    double[][] currents = Arrays.stream(sums.currents()).map(row -> Arrays.stream(row).asDoubleStream().toArray()).toArray(double[][]::new);
    double[] meanOfTrials = new TargetCorrelation(targets).with(currents);
    double[] singleTrials = new double[meanOfTrials.length];
    for (int neuron = 0; neuron < singleTrials.length; neuron++) {
      int trials = sums.correlated()[neuron];
      boolean measured = trials > 0 && trained.test(neuron);
      singleTrials[neuron] = measured ? sums.correlations()[neuron] / ConditionSums.UNITS_PER_CORRELATION / trials : Double.NaN;
      meanOfTrials[neuron] = measured ? meanOfTrials[neuron] : Double.NaN;
    }
    Optional<ExplainedVariance> explained = sums.trials() > 1 ? Optional.of(explained(sums, targets, trained)) : Optional.empty();
    return new TestCorrelations(singleTrials, meanOfTrials, explained, counts, Optional.empty());
  }

  private static ExplainedVariance explained(ConditionSums sums, NeuronTable targets, IntPredicate trained) {
    int rows = sums.currents().length;
    double[] errors = new double[sums.squares().length];
    double[] variances = new double[errors.length];
    double[] target = new double[rows];
    for (int neuron = 0; neuron < errors.length; neuron++) {
      double squareOfSum = 0;
      for (int row = 0; row < rows; row++) {
        target[row] = targets.get(row, neuron);
        double sum = Math.scalb((double) sums.currents()[row][neuron], -sums.currentExponent()) - sums.trials() * target[row];
        squareOfSum += sum * sum;
      }
      double sumOfSquares = Math.scalb((double) sums.squares()[neuron], -ConditionSums.squareExponent(sums.currentExponent()));
      errors[neuron] =
          trained.test(neuron) ? ExplainedVariance.squareWithoutNoise(squareOfSum, sumOfSquares, sums.trials()) / rows : Double.NaN;
      double mean = Arrays.stream(target).sum() / rows;
      variances[neuron] = Arrays.stream(target).map(value -> (value - mean) * (value - mean)).sum() / rows;
    }
    return new ExplainedVariance(errors, variances);
  }
}
