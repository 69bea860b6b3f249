package io.entrain.training.metrics;

import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.simulation.ConditionSums;
import io.entrain.input.TargetCorrelation;
import io.entrain.network.NeuronTable;
import java.util.Arrays;
import java.util.List;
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
  public TestCorrelations withHeldOut(List<ConditionSums> parts, int[] neurons, float[][] ratesHz) {
    ConditionSums sums = total(parts);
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
   * @param parts the sums of independent trials; or those of two independent halves, whose own trials may depend on each other
   * @param targets those with which the currents of the sums were compared
   */
  public static TestCorrelations of(
      List<ConditionSums> parts, NeuronTable targets, IntPredicate trained, Optional<CountCorrelations> counts) {
    ConditionSums sums = total(parts);
    double[][] currents = Arrays.stream(sums.currents()).map(row -> Arrays.stream(row).asDoubleStream().toArray()).toArray(double[][]::new);
    double[] meanOfTrials = new TargetCorrelation(targets).with(currents);
    double[] singleTrials = new double[meanOfTrials.length];
    for (int neuron = 0; neuron < singleTrials.length; neuron++) {
      int trials = sums.correlated()[neuron];
      boolean measured = trials > 0 && trained.test(neuron);
      singleTrials[neuron] = measured ? sums.correlations()[neuron] / ConditionSums.UNITS_PER_CORRELATION / trials : Double.NaN;
      meanOfTrials[neuron] = measured ? meanOfTrials[neuron] : Double.NaN;
    }
    Optional<ExplainedVariance> explained = sums.trials() > 1 ? Optional.of(explained(parts, targets, trained)) : Optional.empty();
    return new TestCorrelations(singleTrials, meanOfTrials, explained, counts, Optional.empty());
  }

  private static ConditionSums total(List<ConditionSums> parts) {
    return parts.stream().reduce(ConditionSums::plus).orElseThrow();
  }

  private static ExplainedVariance explained(List<ConditionSums> parts, NeuronTable targets, IntPredicate trained) {
    ConditionSums first = parts.getFirst();
    ConditionSums last = parts.getLast();
    int rows = first.currents().length;
    double[] errors = new double[first.squares().length];
    double[] variances = new double[errors.length];
    double[] target = new double[rows];
    for (int neuron = 0; neuron < errors.length; neuron++) {
      double products = 0;
      for (int row = 0; row < rows; row++) {
        target[row] = targets.get(row, neuron);
        products += summedError(first, row, neuron, target[row]) * summedError(last, row, neuron, target[row]);
      }
      double sumOfSquares = Math.scalb((double) first.squares()[neuron], -ConditionSums.squareExponent(first.currentExponent()));
      double error = parts.size() > 1
          ? products / first.trials() / last.trials()
          : ExplainedVariance.squareWithoutNoise(products, sumOfSquares, first.trials());
      errors[neuron] = trained.test(neuron) ? error / rows : Double.NaN;
      double mean = Arrays.stream(target).sum() / rows;
      variances[neuron] = Arrays.stream(target).map(value -> (value - mean) * (value - mean)).sum() / rows;
    }
    return new ExplainedVariance(errors, variances);
  }

  private static double summedError(ConditionSums sums, int row, int neuron, double target) {
    return Math.scalb((double) sums.currents()[row][neuron], -sums.currentExponent()) - sums.trials() * target;
  }
}
