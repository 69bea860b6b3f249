package io.entrain.input;

import io.entrain.config.Precision;
import io.entrain.engine.linalg.RealArray;
import io.entrain.engine.linalg.Vectors;
import io.entrain.network.NeuronTable;
import java.util.Arrays;

/**
 * Pearson correlations of averaged currents with targets, in two passes: the means first, then the products of the deviations from them.
 * All sums run over the rows in ascending order. A correlation is NaN if one of the series is constant or contains a NaN. Thread-safe.
 */
public final class TargetCorrelation {
  private final NeuronTable targets;
  private final double[] means;

  /** The sum of the squared deviations of each target; NaN if it is constant. */
  private final double[] variances;

  /** Prepares the correlations with a table of targets, over all of its rows. */
  public TargetCorrelation(NeuronTable targets) {
    this.targets = targets;
    int neurons = targets.neurons().size();
    RealArray[] rows = targets.rows();
    means = new double[neurons];
    variances = new double[neurons];
    double[] row = new double[neurons];
    for (RealArray values : rows) {
      Vectors.addScaled(means, widened(values, row), 1);
    }
    divide(means, rows.length);
    double[] unused = new double[neurons];
    for (RealArray values : rows) {
      addProducts(widened(values, row), means, row, variances, unused);
    }
    for (int i = 0; i < neurons; i++) {
      int same = 0;
      while (same < rows.length && rows[same].get(i) == rows[0].get(i)) {
        same++;
      }
      variances[i] = same == rows.length ? Double.NaN : variances[i];
    }
  }

  /** Returns the correlation of two series of equal length. */
  public static double of(double[] x, double[] y) {
    NeuronTable targets = NeuronTable.of(Precision.FLOAT64, y.length, 1, (row, _) -> y[row]);
    return new TargetCorrelation(targets).with(Arrays.stream(x).mapToObj(value -> new double[] {value}).toArray(double[][]::new))[0];
  }

  /** Returns the correlation of each neuron. {@code averages}: with the rows and columns of the targets; not modified. */
  public double[] with(double[][] averages) {
    int neurons = means.length;
    double[] ownMeans = new double[neurons];
    for (double[] row : averages) {
      Vectors.addScaled(ownMeans, row, 1);
    }
    divide(ownMeans, averages.length);
    double[] ownVariances = new double[neurons];
    double[] correlations = new double[neurons];
    double[] buffer = new double[neurons];
    for (int row = 0; row < averages.length; row++) {
      addProducts(averages[row], ownMeans, widened(targets.rows()[row], buffer), ownVariances, correlations);
    }
    normalise(correlations, ownVariances);
    for (int i = 0; i < neurons; i++) {
      correlations[i] = isConstant(averages, i) ? Double.NaN : correlations[i];
    }
    return correlations;
  }

  private void normalise(double[] covariances, double[] ownVariances) {
    for (int i = 0; i < covariances.length; i++) {
      covariances[i] = Math.min(1.0, Math.max(covariances[i] / Math.sqrt(ownVariances[i] * variances[i]), -1.0));
    }
  }

  private static boolean isConstant(double[][] rows, int column) {
    for (double[] row : rows) {
      if (row[column] != rows[0][column]) {
        return false;
      }
    }
    return true;
  }

  private static void divide(double[] sums, int count) {
    for (int i = 0; i < sums.length; i++) {
      sums[i] /= count;
    }
  }

  /** Adds the squared deviations of a row from its means, and their products with the deviations of a row of the targets. */
  private void addProducts(double[] row, double[] ownMeans, double[] wanted, double[] squares, double[] products) {
    double[] wantedMeans = means;
    for (int i = 0; i < squares.length; i++) {
      double deviation = row[i] - ownMeans[i];
      squares[i] += deviation * deviation;
      products[i] += deviation * (wanted[i] - wantedMeans[i]);
    }
  }

  private static double[] widened(RealArray values, double[] buffer) {
    if (values instanceof RealArray.Float32(float[] singles)) {
      for (int i = 0; i < buffer.length; i++) {
        buffer[i] = singles[i];
      }
    } else {
      System.arraycopy(values.array(), 0, buffer, 0, buffer.length);
    }
    return buffer;
  }
}
