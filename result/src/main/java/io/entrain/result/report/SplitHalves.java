package io.entrain.result.report;

import io.entrain.comparison.SplitPsths;
import io.entrain.recordings.SmoothingKernel;
import java.util.Arrays;
import java.util.Map;

/** What the two halves of the training trials say about the responses: which are reliable, and how much smoothing suits them. */
record SplitHalves(float[][][] oddHz, float[][][] evenHz, double rowMs) {
  /** Reliability is measured in the bins of the score. */
  private static final double BIN_MS = 50;
  private static final int MIN_BINS = 4;
  private static final double[] WIDTHS_IN_ROWS = {0, 0.5, 0.7, 1, 1.5, 2, 3, 5, 8};

  /** The correlation of the time courses in both halves, without the mean of each task; 0 if it is not defined. */
  double reliability(int neuron) {
    int rows = oddHz[0].length;
    int bins = Math.clamp(Math.round(rows * rowMs / BIN_MS), Math.min(rows, MIN_BINS), rows);
    double products = 0;
    double oddSquares = 0;
    double evenSquares = 0;
    for (int task = 0; task < oddHz.length; task++) {
      double[] odd = centred(Series.binned(SplitPsths.course(oddHz[task], neuron), bins));
      double[] even = centred(Series.binned(SplitPsths.course(evenHz[task], neuron), bins));
      for (int bin = 0; bin < bins; bin++) {
        products += odd[bin] * even[bin];
        oddSquares += odd[bin] * odd[bin];
        evenSquares += even[bin] * even[bin];
      }
    }
    return products == 0 ? 0 : products / Math.sqrt(oddSquares * evenSquares);
  }

  private static double[] centred(double[] hz) {
    double mean = Arrays.stream(hz).filter(Double::isFinite).average().orElse(0);
    return Arrays.stream(hz).map(rate -> Double.isFinite(rate) ? rate - mean : 0).toArray();
  }

  /** The Gaussian with which each half predicts the unsmoothed other one best, in these neurons. */
  SmoothingKernel smoothing(int[] neurons) {
    return Arrays.stream(WIDTHS_IN_ROWS).mapToObj(rows -> new SmoothingKernel(SmoothingKernel.Shape.GAUSS, rows * rowMs / 1000))
        .map(kernel -> Map.entry(kernel, squaredError(kernel, oddHz, evenHz, neurons) + squaredError(kernel, evenHz, oddHz, neurons)))
        .min(Map.Entry.comparingByValue()).orElseThrow().getKey();
  }

  private double squaredError(SmoothingKernel kernel, float[][][] known, float[][][] predicted, int[] neurons) {
    double sum = 0;
    for (int task = 0; task < known.length; task++) {
      for (int neuron : neurons) {
        double[] smooth = smooth(kernel, SplitPsths.course(known[task], neuron));
        for (int row = 0; row < smooth.length; row++) {
          double error = smooth[row] - predicted[task][row][neuron];
          sum += Double.isNaN(error) ? 0 : error * error;
        }
      }
    }
    return sum;
  }

  /** What was not observed stays NaN. */
  double[] smooth(SmoothingKernel kernel, double[] hz) {
    double[] smooth = kernel.smoothWithin(hz, rowMs / 1000);
    Arrays.setAll(smooth, row -> Double.isNaN(hz[row]) ? Double.NaN : smooth[row]);
    return smooth;
  }

  /** The PSTH of both halves together, or of the first if a task has only one training trial. */
  double[] meanHz(int task, int neuron) {
    double[] mean = SplitPsths.course(oddHz[task], neuron);
    Arrays.setAll(mean, row -> Float.isNaN(evenHz[task][row][neuron]) ? mean[row] : (mean[row] + evenHz[task][row][neuron]) / 2);
    return mean;
  }
}
