package io.entrain.engine.simulation;

import io.entrain.engine.linalg.RealArray;
import io.entrain.network.NeuronRange;
import io.entrain.network.NeuronTable;

/**
 * Pearson correlation of each neuron of a range with its target, computed row by row without storing the rows. Means and sums of squared
 * deviations are updated by the recurrence of Welford (Technometrics 4:419, 1962), which does not lose digits if the mean is large. Not
 * thread-safe.
 */
public final class RunningCorrelation implements RollingAverage.RowListener {
  private final NeuronTable targets;
  private final NeuronRange range;
  private final double[] meanX;
  private final double[] meanY;
  private final double[] varianceX;
  private final double[] varianceY;
  private final double[] covariance;
  private int rows;

  /**
   * @param targets must contain the neurons of the range; not modified
   */
  public RunningCorrelation(NeuronTable targets, NeuronRange range) {
    this.targets = targets;
    this.range = range;
    meanX = new double[range.size()];
    meanY = new double[range.size()];
    varianceX = new double[range.size()];
    varianceY = new double[range.size()];
    covariance = new double[range.size()];
  }

  @Override
  public void complete(int row, int samples, double[] averages) {
    rows++;
    RealArray target = targets.rows()[row];
    int column = targets.column(range.from());
    for (int i = 0; i < averages.length; i++) {
      double x = averages[i];
      double y = target.get(column + i);
      double dx = x - meanX[i];
      double dy = y - meanY[i];
      meanX[i] += dx / rows;
      meanY[i] += dy / rows;
      varianceX[i] += dx * (x - meanX[i]);
      varianceY[i] += dy * (y - meanY[i]);
      covariance[i] += dx * (y - meanY[i]);
    }
  }

  /** Writes the correlation of each neuron of the range to {@code out}; NaN if one of the series is constant or contains a NaN. */
  public void copyTo(double[] out) {
    for (int i = 0; i < range.size(); i++) {
      boolean defined = varianceX[i] > 0 && varianceY[i] > 0;
      out[i] = defined ? Math.clamp(covariance[i] / Math.sqrt(varianceX[i] * varianceY[i]), -1.0, 1.0) : Double.NaN;
    }
  }

  /** Sum of the squared deviations of the current of neuron {@code i} of the range from its mean. */
  public double varianceOfCurrent(int i) {
    return varianceX[i];
  }

  /** Sum of the squared deviations of the target of neuron {@code i} of the range from its mean. */
  public double varianceOfTarget(int i) {
    return varianceY[i];
  }
}
