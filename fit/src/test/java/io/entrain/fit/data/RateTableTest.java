package io.entrain.fit.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RateTableTest {
  /** The digits of each rate are its condition, its bin and its neuron. */
  private final RateTable table = RateTable.of(2, 2, 3, (condition, bin, neuron) -> 100 * condition + 10 * bin + neuron);

  @Test
  void shouldStoreTheNeuronsOfABinSideBySide() {
    assertThat(table.stored().getLast()).containsExactly(100, 101, 102, 110, 111, 112);
    assertThat(RateTable.ofStored(table.stored(), 3)).usingRecursiveComparison().isEqualTo(table);
    assertThat(RateTable.ofStored(table.stored(), 2)).usingRecursiveComparison().isNotEqualTo(table);
  }

  @Test
  void shouldSelectAlongEachAxis() {
    assertThat(table.timeCourse(2)).containsExactly(2, 12, 102, 112);
    assertThat(table.ofNeurons(new int[] {2, 0}).toMatrix()[2]).containsExactly(102, 100);
    assertThat(RateTable.concatenate(List.of(table.condition(1), table.firstConditions(1))).timeCourse(0)).containsExactly(100, 110, 0, 10);
  }
}
