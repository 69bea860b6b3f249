package io.entrain.engine.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.engine.linalg.SparseMatrix;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.junit.jupiter.api.Test;

class InitialCovarianceTest {
  /** A penalty that is large for common changes of the weights from neighbouring neurons. */
  private static ChangePenalty penalty(int neurons) {
    double[][] matrix = new double[neurons][neurons];
    for (int one = 0; one < neurons; one++) {
      for (int other = 0; other < neurons; other++) {
        matrix[one][other] = one == other ? 2 : Math.abs(one - other) == 1 ? 0.9 : 0;
      }
    }
    return new ChangePenalty(SparseMatrix.dense(matrix));
  }

  @Test
  void shouldContainThePenaltyOnChangesOfTheInputsOfANeuron() {
    int[] sources = {9, 10, 5, 1, 2};
    double[] weights = {0, 0, 1, 2, -1};
    double lambda = 0.5;
    double mu = 0.25;
    DMatrixRMaj sum = new DMatrixRMaj(new double[][] {{2.75, 0.25, 0}, {0.25, 2.75, 0.9}, {0, 0.9, 2.75}});
    CommonOps_DDRM.invert(sum);
    double[] triangle = new double[15];
    new InitialCovariance(new InputPenalties(2, 4, lambda, mu), penalty(6)).fill(sources, weights, triangle);
    double[] expected = {
      0.25, 0, 0.25, 0, 0, sum.get(0, 0), 0, 0, sum.get(1, 0), sum.get(1, 1), 0, 0, sum.get(2, 0), sum.get(2, 1), sum.get(2, 2)};
    assertThat(triangle).containsExactly(expected, within(1e-14));
  }

  @Test
  void shouldBeTheSameWithAPenaltyOfZero() {
    int[] sources = {4, 0, 1, 2, 3};
    double[] weights = {0, 1, 2, -1, 0};
    double[] without = new double[15];
    double[] with = new double[15];
    InputPenalties penalties = new InputPenalties(1, 4, 0.5, 0.1);
    new InitialCovariance(penalties).fill(sources, weights, without);
    new InitialCovariance(penalties, new ChangePenalty(SparseMatrix.dense(new double[4][4]))).fill(sources, weights, with);
    assertThat(with).containsExactly(without, within(1e-14));
  }

  @Test
  void shouldBeTheInverseOfThePenalties() {
    double[] weights = {1, -2, 3, 0, -1, 2, 0, 5};
    double lambda = 0.8;
    double mu = 0.3;
    int n = weights.length;
    DMatrixRMaj penalty = new DMatrixRMaj(n, n);
    for (int p = 0; p < n; p++) {
      for (int q = 0; q < n; q++) {
        boolean same = Math.signum(weights[p]) == Math.signum(weights[q]) && weights[p] != 0;
        penalty.set(p, q, (p == q ? lambda : 0) + (same ? mu : 0));
      }
    }
    CommonOps_DDRM.invert(penalty);
    double[] triangle = new double[n * (n + 1) / 2];
    new InitialCovariance(new InputPenalties(0, 1, lambda, mu)).fill(weights, triangle);
    int at = 0;
    for (int p = 0; p < n; p++) {
      for (int q = 0; q <= p; q++) {
        assertThat(triangle[at++]).isCloseTo(penalty.get(p, q), within(1e-14));
      }
    }
  }

  @Test
  void shouldMultiplyOnlyThePenaltyOnFeedForwardWeights() {
    double[] triangle = new double[3];
    ChangePenalty penalty = new ChangePenalty(SparseMatrix.dense(new double[1][1]), 10);

    new InitialCovariance(new InputPenalties(1, 4, 0.5, 0), penalty).fill(new int[] {1, 0}, new double[2], triangle);

    assertThat(triangle).containsExactly(new double[] {1 / 40.0, 0, 2}, within(1e-14));
  }
}
