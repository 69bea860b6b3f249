package io.entrain.cluster.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapBudgetTest {
  /** Sizes are in MiB, of a memory of 10 000. A job heap of 0 is the same as that of the node. */
  @ParameterizedTest
  @CsvSource({"4002, 0, 0, false", "300, 0, 0, false", "6000, 0, 2000, false", "9900, 0, 256, true", "4000, 7000, 7000, true"})
  void shouldGiveAJobWhatTheNodeLeavesAndWarnIfBothDoNotFit(long node, long configured, long job, boolean warns) {
    HeapBudget budget = new HeapBudget(10_000L << 20, node << 20);
    assertThat(budget.jobHeapBytes(configured << 20) >> 20).isEqualTo(job);
    assertThat(budget.warning(configured << 20).isPresent()).isEqualTo(warns);
  }
}
