package io.entrain.training.metrics;

import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;

/** Pearson correlation of a neuron's averaged current with its target. */
public final class TargetCorrelation {
  private static final int BLOCK = 32;

  private TargetCorrelation() {}

  /**
   * Computes the correlation of each neuron of a range over all rows; NaN if one of the series is constant or contains a NaN. The series
   * are copied from the rows for a block of neurons at a time, which needs fewer memory accesses than one by one.
   *
   * @param averages [row][neuron of the range]; not modified
   * @param targets as many rows as {@code averages}; must contain the neurons of the range; not modified
   * @param correlations one value per neuron of the network; those of the range are written
   */
  public static void ofRange(double[][] averages, NeuronTable targets, NeuronRange range, double[] correlations) {
    int rows = targets.rows().length;
    double[][] x = new double[BLOCK][rows];
    double[][] y = new double[BLOCK][rows];
    for (int first = 0; first < range.size(); first += BLOCK) {
      int count = Math.min(BLOCK, range.size() - first);
      for (int row = 0; row < rows; row++) {
        copyRow(new RealArray.Float64(averages[row]), first, count, x, row);
        copyRow(targets.rows()[row], targets.column(range.from() + first), count, y, row);
      }
      for (int i = 0; i < count; i++) {
        correlations[range.from() + first + i] = of(x[i], y[i]);
      }
    }
  }

  private static void copyRow(RealArray values, int first, int count, double[][] series, int row) {
    for (int i = 0; i < count; i++) {
      series[i][row] = values.get(first + i);
    }
  }

  /** Returns the correlation of two series of equal length; NaN if one of them is constant or contains a NaN. */
  public static double of(double[] x, double[] y) {
    if (isConstant(x) || isConstant(y)) {
      return Double.NaN;
    }
    double meanX = mean(x);
    double meanY = mean(y);
    double covariance = 0;
    double varianceX = 0;
    double varianceY = 0;
    for (int i = 0; i < x.length; i++) {
      double dx = x[i] - meanX;
      double dy = y[i] - meanY;
      covariance += dx * dy;
      varianceX += dx * dx;
      varianceY += dy * dy;
    }
    return Math.clamp(covariance / Math.sqrt(varianceX * varianceY), -1.0, 1.0);
  }

  private static boolean isConstant(double[] series) {
    for (double value : series) {
      if (value != series[0]) {
        return false;
      }
    }
    return true;
  }

  private static double mean(double[] series) {
    double sum = 0;
    for (double value : series) {
      sum += value;
    }
    return sum / series.length;
  }
}
