package io.entrain.engine.linalg;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CholeskyInverseTest {
  /** A covariance of random vectors, in which every fifth variable is independent of the others, like a silent neuron. */
  private static double[][] covariance(int n) {
    Random random = new Random(n);
    double[][] samples = new double[n][];
    Arrays.setAll(samples, i -> i % 5 == 3 ? new double[20] : random.doubles(20, -1, 1).toArray());
    return SparseMatrix.dense(new double[n][n]).map((i, j, _) -> Vectors.dot(samples[i], samples[j]) + (i == j ? 0.1 : 0)).values();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 31, 32, 33, 192, 193, 403})
  void shouldHaveTheBitsOfEjml(int n) {
    double[][] matrix = covariance(n);
    DMatrixRMaj expected = new DMatrixRMaj(n, n);
    assertThat(CommonOps_DDRM.invertSPD(new DMatrixRMaj(matrix), expected)).isTrue();

    assertThat(CholeskyInverse.invert(matrix)).isTrue();

    for (int row = 0; row < n; row++) {
      assertThat(Arrays.mismatch(matrix[row], 0, row + 1, expected.data, row * n, row * n + row + 1)).as("row %d", row).isEqualTo(-1);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 50})
  void shouldRefuseAMatrixThatIsNotPositiveDefinite(int n) {
    double[][] matrix = covariance(n);
    matrix[n - 1][n - 1] = 0;

    assertThat(CholeskyInverse.invert(matrix)).isFalse();
  }
}
