package io.entrain.training.metrics;

import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import java.util.List;

/** Time series of one neuron from test results, with one value per row of the target. */
public final class TrialData {
  private TrialData() {}

  /** Times of the rows, in ms after the end of the stimulus: row n (from 1) is at {@code n * learnEvery}. */
  public static double[] rowTimesMs(TestResults results, int task) {
    return Vectors.of(results.tasks().get(task).rows(), row -> (row + 1) * results.timing().learnEveryMs());
  }

  public static double timeMs(TestResults results, int step) {
    return step * results.timing().dtMs() - results.timing().stimOffMs();
  }

  public static boolean hasValues(double[] series) {
    for (double value : series) {
      if (Double.isFinite(value)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Quartiles over trials of the synaptic current of a neuron, one value per row, with linear interpolation between order statistics (the
   * default of NumPy). NaN for a row without values.
   */
  public record Quartiles(double[] lower, double[] median, double[] upper) {
    public static Quartiles of(TestResults results, int task, int position) {
      List<TestResults.Trial> trials = results.tasks().get(task).trials();
      int rows = results.tasks().get(task).rows();
      Quartiles quartiles = new Quartiles(new double[rows], new double[rows], new double[rows]);
      double[] values = new double[trials.size()];
      for (int row = 0; row < rows; row++) {
        for (int trial = 0; trial < trials.size(); trial++) {
          values[trial] = trials.get(trial).currents()[row][position];
        }
        Quantiles quantiles = Quantiles.of(values);
        quartiles.lower[row] = quantiles.at(0.25);
        quartiles.median[row] = quantiles.median();
        quartiles.upper[row] = quantiles.at(0.75);
      }
      return quartiles;
    }
  }
}
