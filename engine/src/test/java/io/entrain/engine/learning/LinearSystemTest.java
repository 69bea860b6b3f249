package io.entrain.engine.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Random;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.ejml.dense.row.RandomMatrices_DDRM;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinearSystemTest {
  private static final int LANES = LaneLayout.LANES;

  /** Compares the solutions of sixteen random systems with those of a library for linear algebra. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 12})
  void shouldSolveTheSystemOfEachLane(int unknowns) {
    DoubleLinearSystem systems = new DoubleLinearSystem(unknowns + 1);
    DMatrixRMaj[] expected = new DMatrixRMaj[LANES];
    Random random = new Random(unknowns);
    for (int lane = 0; lane < LANES; lane++) {
      DMatrixRMaj matrix = RandomMatrices_DDRM.symmetricPosDef(unknowns, random);
      DMatrixRMaj right = RandomMatrices_DDRM.rectangle(unknowns, 1, random);
      for (int row = 0; row < unknowns; row++) {
        systems.vector()[row * LANES + lane] = right.get(row);
        for (int column = 0; column <= row; column++) {
          systems.matrix()[DoubleLinearSystem.index(row, column) + lane] = matrix.get(row, column);
        }
      }
      expected[lane] = new DMatrixRMaj(unknowns, 1);
      assertThat(CommonOps_DDRM.solve(matrix, right, expected[lane])).isTrue();
    }
    systems.solve(unknowns);
    for (int lane = 0; lane < LANES; lane++) {
      for (int row = 0; row < unknowns; row++) {
        assertThat(systems.vector()[row * LANES + lane]).isCloseTo(expected[lane].get(row), within(1e-9));
      }
    }
  }
}
