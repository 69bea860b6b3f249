package io.entrain.engine.linalg;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SparseMatrixTest {
  private final SparseMatrix matrix = new SparseMatrix(new int[][] {{0, 1, 2}, {}, {0, 2}}, new double[][] {{1, 2, 3}, {}, {4, 5}});

  @Test
  void shouldTakeMissingElementsForZeros() {
    assertThat(matrix.toDense()).isDeepEqualTo(new double[][] {{1, 2, 3}, {0, 0, 0}, {4, 0, 5}});
    assertThat(matrix.get(2, new int[] {1, 2})).containsExactly(0, 5);
    assertThat(matrix.columnSums()).containsExactly(5, 2, 8);
  }

  @Test
  void shouldMapOnlyStoredElements() {
    assertThat(matrix.map((row, column, value) -> 100 * row + 10 * column + value).row(2)).containsExactly(204, 0, 225);
  }

  @Test
  void shouldStoreTheElementsOfAnotherPattern() {
    assertThat(matrix.select(new int[][] {{1}, {1}, {}}).values()).isDeepEqualTo(new double[][] {{2}, {0}, {}});
    assertThat(matrix.upperTriangle().values()).isDeepEqualTo(new double[][] {{1, 2, 3}, {}, {5}});
  }

  @Test
  void shouldNotCopyADenseMatrix() {
    double[][] rows = {{1, 2}, {3, 4}};
    assertThat(SparseMatrix.dense(rows).isDense()).isTrue();
    assertThat(SparseMatrix.dense(rows).row(1)).isSameAs(rows[1]);
  }
}
