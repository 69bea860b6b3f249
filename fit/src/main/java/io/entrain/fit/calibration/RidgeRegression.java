package io.entrain.fit.calibration;

import io.entrain.engine.linalg.CholeskyInverse;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;

/** Ridge regression of many targets on the same predictors. It is solved in its dual form, whose size is the number of samples. */
public final class RidgeRegression {
  /** The weights that a target of 1 in each sample adds. */
  private final double[][] gains;

  /** The inverse of the kernel matrix. */
  private final double[][] inverse;

  /**
   * Prepares the regression.
   *
   * @param samples the predictors, {@code [sample][predictor]}
   * @param penalties that on the squared weight of each predictor, above 0
   */
  public RidgeRegression(double[][] samples, double[] penalties) {
    int count = samples.length;
    double[][] scaled = Arrays.stream(samples).map(row -> Vectors.of(row.length, i -> row[i] / penalties[i]))
        .toArray(double[][]::new);
    double[][] columns = CommonOps_DDRM.transpose(new DMatrixRMaj(samples), null).get2DData();
    double[][] kernel = Parallel.map(count, row -> Vectors.combination(columns, scaled[row])).toArray(double[][]::new);
    IntStream.range(0, count).forEach(row -> kernel[row][row]++);
    inverse = CholeskyInverse.ofPenalised(kernel);
    gains = Parallel.map(count, row -> Vectors.combination(scaled, inverse[row])).toArray(double[][]::new);
  }

  /** The regression that ignores some samples. It replaces their targets by the predictions of the other samples. */
  public UnaryOperator<double[]> without(int[] ignored) {
    if (ignored.length == 0) {
      return this::weights;
    }
    double[][] block =
        CholeskyInverse.ofPenalised(
            Arrays.stream(ignored).mapToObj(i -> Vectors.select(inverse[i], ignored))
                .toArray(double[][]::new));
    return target -> {
      double[] residuals = Vectors.combination(block, Arrays.stream(ignored).mapToDouble(i -> Vectors.dot(inverse[i], target)).toArray());
      double[] imputed = target.clone();
      IntStream.range(0, ignored.length).forEach(i -> imputed[ignored[i]] -= residuals[i]);
      return weights(imputed);
    };
  }

  /** The weights for a target, which has a value for each sample. */
  public double[] weights(double[] target) {
    return Vectors.combination(gains, target);
  }
}
