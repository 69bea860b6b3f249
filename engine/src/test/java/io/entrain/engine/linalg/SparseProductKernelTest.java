package io.entrain.engine.linalg;

import static io.entrain.engine.linalg.SparseProductKernel.COLUMNS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SparseProductKernelTest {
  @Test
  void shouldGiveTheBitsOfASumInTheOrderOfTheEntries() {
    Random random = new Random(1);
    int[] offsets = {0, 0, 1, 8, 8, 30};
    int[] rows = {0, 1, 3, 4};
    int[] indices = random.ints(30, 0, 11).toArray();
    double[] values = random.doubles(30, -1, 1).toArray();
    double[] tile = random.doubles(11 * COLUMNS, -1, 1).toArray();
    double[] before = random.doubles(rows.length * COLUMNS).toArray();
    double[] expected = before.clone();
    for (int i = 0; i < expected.length; i++) {
      for (int entry = offsets[rows[i / COLUMNS]]; entry < offsets[rows[i / COLUMNS] + 1]; entry++) {
        expected[i] += values[entry] * tile[indices[entry] * COLUMNS + i % COLUMNS];
      }
    }

    for (SparseProductKernel kernel : List.of(new ScalarSparseProductKernel(), new VectorSparseProductKernel())) {
      double[] sums = before.clone();
      kernel.add(rows, offsets, indices, values, tile, sums);
      assertThat(sums).as(kernel.getClass().getSimpleName()).isEqualTo(expected);
    }
  }
}
