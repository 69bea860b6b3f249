package io.entrain.training.metrics;

import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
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

  /** The same with those of neurons that were held out. */
  public TestCorrelations with(HeldOutCorrelations correlations) {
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

  /** The content of {@link Sums}, which one process passes to another. */
  public record Totals(long[][] currents, long[] correlations, int[] trials, long[] squares, int[] added) {}

  /**
   * Sums over the trials of one task. They are in fixed point, so that they do not depend on the order in which the trials end.
   * Thread-safe.
   */
  public static final class Sums {
    private static final double UNITS_PER_ONE = 0x1p40;

    /** Binary digits of the largest target; currents may be 2^27 times as large, summed over all trials. */
    private static final int TARGET_DIGITS = 36;

    /** Binary digits of the square of the largest target. */
    private static final int SQUARE_DIGITS = 28;

    private final NeuronTable targets;
    private final int shift;
    private final long[][] currents;
    private final long[] correlations;
    /** For each neuron, number of trials in which it has a correlation. */
    private final int[] trials;
    /** For each neuron, sum over trials and rows of the squared difference between its current and the target. */
    private final long[] squares;
    /** For each neuron, number of trials. */
    private final int[] added;

    /** Creates sums for a whole network with these targets. */
    public Sums(NeuronTable targets) {
      int neurons = targets.neurons().size();
      this.targets = targets;
      shift = TARGET_DIGITS - Math.getExponent(largest(targets));
      currents = new long[targets.rows().length][neurons];
      correlations = new long[neurons];
      trials = new int[neurons];
      squares = new long[neurons];
      added = new int[neurons];
    }

    private static double largest(NeuronTable targets) {
      double largest = 0;
      for (RealArray row : targets.rows()) {
        for (int i = 0; i < row.length(); i++) {
          double size = Math.abs(row.get(i));
          largest = size > largest ? size : largest;
        }
      }
      return largest;
    }

    /** Adds one trial of the neurons of a range. {@code averages}: current, [row][neuron of the range]; not modified. */
    void add(double[][] averages, NeuronRange range) {
      double[] ofTrial = new double[correlations.length];
      TargetCorrelation.ofRange(averages, targets, range, ofTrial);
      double[] squaresOfTrial = new double[range.size()];
      for (int row = 0; row < averages.length; row++) {
        addSquaredErrors(row, averages[row], range, squaresOfTrial);
      }
      synchronized (this) {
        for (int neuron = range.from(); neuron < range.to(); neuron++) {
          if (!Double.isNaN(ofTrial[neuron])) {
            correlations[neuron] += Math.round(ofTrial[neuron] * UNITS_PER_ONE);
            trials[neuron]++;
          }
          squares[neuron] += Math.round(Math.scalb(squaresOfTrial[neuron - range.from()], squareShift()));
          added[neuron]++;
        }
        for (int row = 0; row < currents.length; row++) {
          addCurrents(row, averages[row], range);
        }
      }
    }

    /** The arrays are not copied, so no trial must be added afterwards. */
    synchronized Totals totals() {
      return new Totals(currents, correlations, trials, squares, added);
    }

    /** Adds the sums over other trials with the same targets. */
    synchronized void add(Totals other) {
      for (int neuron = 0; neuron < correlations.length; neuron++) {
        correlations[neuron] += other.correlations[neuron];
        trials[neuron] += other.trials[neuron];
        squares[neuron] += other.squares[neuron];
        added[neuron] += other.added[neuron];
      }
      for (int row = 0; row < currents.length; row++) {
        for (int neuron = 0; neuron < correlations.length; neuron++) {
          currents[row][neuron] += other.currents[row][neuron];
        }
      }
    }

    private void addSquaredErrors(int row, double[] averages, NeuronRange range, double[] sums) {
      for (int i = 0; i < range.size(); i++) {
        double error = averages[i] - targets.get(row, range.from() + i);
        sums[i] += error * error;
      }
    }

    private void addCurrents(int row, double[] averages, NeuronRange range) {
      for (int i = 0; i < range.size(); i++) {
        currents[row][range.from() + i] += Math.round(Math.scalb(averages[i], shift));
      }
    }

    private int squareShift() {
      return 2 * (shift - TARGET_DIGITS) + SQUARE_DIGITS;
    }

    private ExplainedVariance explained(IntPredicate trained) {
      int rows = currents.length;
      double[] errors = new double[correlations.length];
      double[] variances = new double[errors.length];
      double[] target = new double[rows];
      for (int neuron = 0; neuron < errors.length; neuron++) {
        double squareOfSum = 0;
        for (int row = 0; row < rows; row++) {
          target[row] = targets.get(row, neuron);
          double sum = Math.scalb((double) currents[row][neuron], -shift) - added[neuron] * target[row];
          squareOfSum += sum * sum;
        }
        double sumOfSquares = Math.scalb((double) squares[neuron], -squareShift());
        errors[neuron] =
            trained.test(neuron) ? ExplainedVariance.squareWithoutNoise(squareOfSum, sumOfSquares, added[neuron]) / rows : Double.NaN;
        double mean = Arrays.stream(target).sum() / rows;
        variances[neuron] = Arrays.stream(target).map(value -> (value - mean) * (value - mean)).sum() / rows;
      }
      return new ExplainedVariance(errors, variances);
    }

    /**
     * Correlates the mean currents of neurons without a target with their recorded rates; to be called after all trials.
     *
     * @param ratesHz [row][neuron of {@code neurons}]
     */
    public synchronized HeldOutCorrelations heldOut(int[] neurons, float[][] ratesHz) {
      double[][] ofNeurons = new double[neurons.length][currents.length];
      double[][] rates = new double[neurons.length][currents.length];
      for (int i = 0; i < neurons.length; i++) {
        for (int row = 0; row < currents.length; row++) {
          ofNeurons[i][row] = currents[row][neurons[i]];
          rates[i][row] = ratesHz[row][i];
        }
      }
      return HeldOutCorrelations.of(neurons, ofNeurons, rates, correlations.length);
    }

    /** The correlations of the neurons that are {@code trained}, with those of their {@code counts}; to be called after all trials. */
    public synchronized TestCorrelations correlations(IntPredicate trained, Optional<CountCorrelations> counts) {
      int neurons = correlations.length;
      double[][] sums = new double[currents.length][];
      Arrays.setAll(sums, row -> Arrays.stream(currents[row]).asDoubleStream().toArray());
      double[] meanOfTrials = new double[neurons];
      TargetCorrelation.ofRange(sums, targets, targets.neurons(), meanOfTrials);
      double[] singleTrials = new double[neurons];
      for (int neuron = 0; neuron < neurons; neuron++) {
        boolean measured = trials[neuron] > 0 && trained.test(neuron);
        singleTrials[neuron] = measured ? correlations[neuron] / UNITS_PER_ONE / trials[neuron] : Double.NaN;
        meanOfTrials[neuron] = measured ? meanOfTrials[neuron] : Double.NaN;
      }
      Optional<ExplainedVariance> explained = added[0] > 1 ? Optional.of(explained(trained)) : Optional.empty();
      return new TestCorrelations(singleTrials, meanOfTrials, explained, counts, Optional.empty());
    }
  }
}
