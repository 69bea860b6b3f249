package io.entrain.fit.pulses;

import io.entrain.linalg.CholeskyInverse;
import io.entrain.linalg.Vectors;
import io.entrain.parallel.Parallel;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;

/** Ridge regression of many targets on the same predictors. It is solved in its dual form, whose size is the number of samples. */
final class RidgeRegression {
  /** The weights that a target of 1 in each sample adds. */
  private final double[][] gains;

  /**
   * Prepares the regression.
   *
   * @param samples the predictors, {@code [sample][predictor]}
   * @param penalties that on the squared weight of each predictor, above 0
   */
  RidgeRegression(double[][] samples, double[] penalties) {
    int count = samples.length;
    double[][] scaled = Arrays.stream(samples).map(row -> IntStream.range(0, row.length).mapToDouble(i -> row[i] / penalties[i]).toArray())
        .toArray(double[][]::new);
    double[][] columns = CommonOps_DDRM.transpose(new DMatrixRMaj(samples), null).get2DData();
    double[][] kernel = Parallel.map(count, row -> combination(columns, scaled[row])).toArray(double[][]::new);
    IntStream.range(0, count).forEach(row -> kernel[row][row]++);
    if (!CholeskyInverse.invert(kernel)) {
      throw new IllegalStateException("a ridge penalty makes the kernel matrix positive definite");
    }
    gains = Parallel.map(count, row -> {
      double[] inverse = IntStream.range(0, count).mapToDouble(i -> kernel[Math.max(row, i)][Math.min(row, i)]).toArray();
      return combination(scaled, inverse);
    }).toArray(double[][]::new);
  }

  /** The weights for a target, which has a value for each sample. */
  double[] weights(double[] target) {
    return combination(gains, target);
  }

  private static double[] combination(double[][] rows, double[] factors) {
    double[] sum = new double[rows[0].length];
    for (int i = 0; i < rows.length; i++) {
      Vectors.addScaled(sum, rows[i], factors[i]);
    }
    return sum;
  }
}
