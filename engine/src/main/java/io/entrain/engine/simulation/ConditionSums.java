package io.entrain.engine.simulation;

import io.entrain.engine.linalg.RealArray;
import io.entrain.input.TargetCorrelation;
import io.entrain.network.NeuronTable;
import java.util.Arrays;

/**
 * Sums over trials of one condition. They are in fixed point, so that they do not depend on the order of the trials: each term is
 * multiplied by a power of two, and rounded as by {@link Math#round(double)}.
 *
 * @param currentExponent that of the factor of the currents, see {@link #currentExponent(NeuronTable)}
 * @param currents the averaged currents, {@code [row][neuron]}
 * @param correlations the {@link TargetCorrelation} of each neuron over all rows, times {@link #UNITS_PER_CORRELATION}
 * @param correlated for each neuron, the number of trials in which its correlation is not NaN; the others add none
 * @param squares for each neuron, the squared differences between its averaged current and its target. Those of a trial are summed over
 *     the rows in ascending order, and the sum is scaled with {@link #squareExponent}
 */
public record ConditionSums(int trials, int currentExponent, long[][] currents, long[] correlations, int[] correlated, long[] squares) {
  public static final double UNITS_PER_CORRELATION = 0x1p40;

  /** Binary digits of the largest target; currents may be 2^27 times as large, summed over all trials. */
  private static final int TARGET_DIGITS = 36;

  /** Binary digits of the square of the largest target. */
  private static final int SQUARE_DIGITS = 28;

  /** The exponent of the factor of the currents in a condition with these targets. */
  public static int currentExponent(NeuronTable targets) {
    double largest = 0;
    for (RealArray row : targets.rows()) {
      for (int i = 0; i < row.length(); i++) {
        double size = Math.abs(row.get(i));
        largest = size > largest ? size : largest;
      }
    }
    return TARGET_DIGITS - Math.getExponent(largest);
  }

  /** The exponent of the factor of the squares. */
  public static int squareExponent(int currentExponent) {
    return 2 * (currentExponent - TARGET_DIGITS) + SQUARE_DIGITS;
  }

  /** The sums over the trials of both. */
  public ConditionSums plus(ConditionSums other) {
    long[][] rows = new long[currents.length][];
    Arrays.setAll(rows, row -> sum(currents[row], other.currents[row]));
    int[] counts = new int[correlated.length];
    Arrays.setAll(counts, neuron -> correlated[neuron] + other.correlated[neuron]);
    return new ConditionSums(
        trials + other.trials, currentExponent, rows, sum(correlations, other.correlations), counts, sum(squares, other.squares));
  }

  private static long[] sum(long[] first, long[] second) {
    long[] sum = new long[first.length];
    Arrays.setAll(sum, i -> first[i] + second[i]);
    return sum;
  }

  /** Adds trials of a whole network one by one. Thread-safe. */
  public static final class Builder {
    private final NeuronTable targets;
    private final TargetCorrelation correlation;
    private final int exponent;
    private final long[][] currents;
    private final long[] correlations;
    private final int[] correlated;
    private final long[] squares;
    private int trials;

    public Builder(NeuronTable targets) {
      int neurons = targets.neurons().size();
      this.targets = targets;
      correlation = new TargetCorrelation(targets);
      exponent = currentExponent(targets);
      currents = new long[targets.rows().length][neurons];
      correlations = new long[neurons];
      correlated = new int[neurons];
      squares = new long[neurons];
    }

    /** Adds a trial. {@code averages}: its averaged currents, {@code [row][neuron]}; not modified. */
    public void add(double[][] averages) {
      double[] ofTrial = correlation.with(averages);
      double[] squaresOfTrial = new double[squares.length];
      for (int row = 0; row < averages.length; row++) {
        addSquaredErrors(averages[row], targets.rows()[row], squaresOfTrial);
      }
      synchronized (this) {
        trials++;
        for (int neuron = 0; neuron < squares.length; neuron++) {
          if (!Double.isNaN(ofTrial[neuron])) {
            correlations[neuron] += Math.round(ofTrial[neuron] * UNITS_PER_CORRELATION);
            correlated[neuron]++;
          }
        }
        addScaled(squaresOfTrial, squareExponent(exponent), squares);
        for (int row = 0; row < currents.length; row++) {
          addScaled(averages[row], exponent, currents[row]);
        }
      }
    }

    private static void addSquaredErrors(double[] averages, RealArray wanted, double[] sums) {
      for (int i = 0; i < sums.length; i++) {
        double error = averages[i] - wanted.get(i);
        sums[i] += error * error;
      }
    }

    private static void addScaled(double[] terms, int exponent, long[] sums) {
      double first = Math.scalb(1.0, exponent / 2); // a single factor would be infinite if all targets are 0
      double second = Math.scalb(1.0, exponent - exponent / 2);
      for (int i = 0; i < sums.length; i++) {
        sums[i] += Math.round(terms[i] * first * second);
      }
    }

    /** The arrays are not copied, so no trial must be added afterwards. */
    public synchronized ConditionSums build() {
      return new ConditionSums(trials, exponent, currents, correlations, correlated, squares);
    }
  }
}
