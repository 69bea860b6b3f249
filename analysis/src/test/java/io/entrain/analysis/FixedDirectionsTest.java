package io.entrain.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.entrain.engine.learning.ChangePenalty;
import io.entrain.engine.learning.InitialCovariance;
import io.entrain.engine.learning.InputPenalties;
import io.entrain.engine.linalg.SparseMatrix;
import org.junit.jupiter.api.Test;

class FixedDirectionsTest {
  private static final double[] WEIGHTS = {0, 1, 1, -1, 1, -1, -1, 1};
  private static final InputPenalties PENALTIES = new InputPenalties(1, 1, 0.05, 0.01);

  private final double[] triangle = new double[WEIGHTS.length * (WEIGHTS.length + 1) / 2];

  private double fixed() {
    return FixedDirections.of(triangle, new int[WEIGHTS.length], WEIGHTS, PENALTIES, null);
  }

  /** Updates P with an activity of the inputs, as recursive least squares does. */
  private void see(double... activity) {
    int n = WEIGHTS.length;
    double[] gain = new double[n];
    double size = 1;
    for (int row = 0; row < n; row++) {
      for (int column = 0; column < n; column++) {
        gain[row] += triangle[Math.max(row, column) * (Math.max(row, column) + 1) / 2 + Math.min(row, column)] * activity[column];
      }
      size += activity[row] * gain[row];
    }
    int at = 0;
    for (int row = 0; row < n; row++) {
      for (int column = 0; column <= row; column++) {
        triangle[at++] -= gain[row] * gain[column] / size;
      }
    }
  }

  @Test
  void shouldFindNoneBeforeLearningIfChangesHaveAPenalty() {
    int[] sources = {8, 0, 1, 2, 3, 4, 5, 6};
    double[][] matrix = new double[8][8];
    for (int neuron = 0; neuron < 8; neuron++) {
      matrix[neuron][neuron] = 1;
      matrix[neuron][neuron ^ 1] = 0.5;
    }
    ChangePenalty changes = new ChangePenalty(SparseMatrix.dense(matrix));
    new InitialCovariance(PENALTIES, changes).fill(sources, WEIGHTS, triangle);
    assertThat(FixedDirections.of(triangle, sources, WEIGHTS, PENALTIES, changes)).isCloseTo(0, within(1e-9));
  }

  @Test
  void shouldFindNoneBeforeLearning() {
    new InitialCovariance(PENALTIES).fill(WEIGHTS, triangle);
    assertThat(fixed()).isCloseTo(0, within(1e-9));
  }

  @Test
  void shouldCountTheDirectionsOfTheActivity() {
    new InitialCovariance(PENALTIES).fill(WEIGHTS, triangle);
    see(0, 1e4, 0, 0, 0, 0, 0, 0);
    see(0, 1e4, 0, 0, 0, 0, 0, 0);
    see(0, 0, 1e4, 2e4, 0, 0, 0, 0);
    see(1e4, 0, 0, 0, 0, 0, 0, 1e4);
    assertThat(fixed()).isCloseTo(3, within(1e-4));
  }

  /** The activity says as much as the penalty does: the direction is half fixed. */
  @Test
  void shouldCountAPartOfADirectionThatIsNotYetFixed() {
    new InitialCovariance(PENALTIES).fill(WEIGHTS, triangle);
    see(1, 0, 0, 0, 0, 0, 0, 0);
    assertThat(fixed()).isCloseTo(0.5, within(1e-9));
  }
}
