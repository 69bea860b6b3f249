package io.entrain.fit.decoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.parallel.Parallel;
import io.entrain.fit.decoding.CrossValidatedRidge.Sample;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrossValidatedRidgeTest {
  /** The target is 5 plus a multiple of the first predictor, plus noise. */
  private static List<Sample> samples(int count, int predictors, double slope) {
    SplittableRandom random = new SplittableRandom(1);
    return IntStream.range(0, count).mapToObj(index -> {
      float[] x = new float[predictors];
      for (int i = 0; i < predictors; i++) {
        x[i] = random.nextInt(8);
      }
      return new Sample(x, new float[] {(float) (5 + slope * x[0] + random.nextGaussian())}, 1, index % CrossValidatedRidge.PARTS);
    }).toList();
  }

  @ParameterizedTest
  @CsvSource({"203,131", "30,131", "9,1"})
  void shouldSolveAllShiftedSystemsAsADirectSolverDoes(int count, int size) {
    float[][] rows = samples(count, size, 0).stream().map(Sample::predictors).toArray(float[][]::new);
    double[] b = RowProducts.combination(rows, Vectors.of(count, i -> i % 3 - 1.5));
    double[] shifts = {30, 1000, 1e6};

    double[][] solutions = ShiftedSolver.solve(RowProducts.gram(rows, size), b, shifts, 1e-9);

    DMatrixRMaj x = new DMatrixRMaj(count, size, true, Vectors.of(count * size, i -> rows[i / size][i % size]));
    for (int k = 0; k < shifts.length; k++) {
      DMatrixRMaj matrix = CommonOps_DDRM.multTransA(x, x, null);
      CommonOps_DDRM.addEquals(matrix, shifts[k], CommonOps_DDRM.identity(size));
      DMatrixRMaj exact = new DMatrixRMaj(size, 1);
      CommonOps_DDRM.solve(matrix, new DMatrixRMaj(b), exact);
      assertThat(solutions[k]).containsExactly(exact.data, within(5e-3 * CommonOps_DDRM.elementMaxAbs(exact)));
    }
  }

  @Test
  void shouldFindAStrongRelationInTheUnitsOfItsPredictors() {
    CrossValidatedRidge ridge = CrossValidatedRidge.of(samples(1000, 3, 2));

    assertThat(ridge.weights()[0]).containsExactly(new double[] {2, 0, 0}, within(0.05));
    assertThat(ridge.constants()[0]).isCloseTo(5, within(0.3));
  }

  @Test
  void shouldNotLearnNoise() {
    List<Sample> samples = samples(1500, 60, 0);
    double[] squares = Vectors.of(15, set -> {
      double[] weights = CrossValidatedRidge.of(samples.subList(100 * set, 100 * set + 100)).weights()[0];
      return Vectors.dot(weights, weights);
    });

    assertThat(Quantiles.of(squares).median()).as("least squares would give about 0.3").isLessThan(0.003);
  }

  @Test
  void shouldLetTheMeanStandForAnUnknownPredictor() {
    List<Sample> samples = samples(1000, 3, 2);
    IntStream.range(0, 1000).forEach(i -> samples.get(i).predictors()[i < 500 ? 1 : 2] = Float.NaN);
    samples.forEach(sample -> sample.predictors()[2] = Float.NaN);

    CrossValidatedRidge ridge = CrossValidatedRidge.of(samples);

    assertThat(ridge.means()).containsExactly(new double[] {3.5, 3.5, 0}, within(0.3));
    assertThat(ridge.weights()[0]).containsExactly(new double[] {2, 0, 0}, within(0.06));
  }

  @Test
  void shouldHaveTheSameBitsOnAnyNumberOfThreads() {
    assertThat(Parallel.withThreads(3, () -> CrossValidatedRidge.of(samples(150, 140, 1))).weights())
        .isDeepEqualTo(Parallel.withThreads(1, () -> CrossValidatedRidge.of(samples(150, 140, 1))).weights());
  }
}
