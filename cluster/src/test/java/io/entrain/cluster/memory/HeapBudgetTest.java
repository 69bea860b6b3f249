package io.entrain.cluster.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.protocol.NodeMemory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapBudgetTest {
  /** Sizes are in MiB, of a memory of 10 000. */
  @ParameterizedTest
  @CsvSource({"4002, 0, 4002, false", "300, 0, 300, false", "6000, 0, 2000, false", "9900, 0, 256, true", "4000, 7000, 7000, true"})
  void shouldGiveAJobWhatTheNodeLeavesAndWarnIfBothDoNotFit(long node, long configured, long job, boolean warns) {
    HeapBudget budget = new HeapBudget(10_000L << 20, 80, node << 20, true, configured << 20);
    assertThat(budget.jobHeapBytes() >> 20).isEqualTo(job);
    assertThat(budget.warning().isPresent()).isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource({"80, 7500, 0, 4000, 4000", "80, 7500, 1000, 1000, 7000", "80, 7500, 7000, 7000, 1000", "26, 2500, 0, 1300, 1300"})
  void shouldLetANodeWithoutAReservedHeapMakeRoomForItsJob(int percent, long node, long configured, long job, long beside) {
    HeapBudget budget = new HeapBudget(10_000L << 20, percent, node << 20, false, configured << 20);
    assertThat(budget.describe()).isEqualTo(new NodeMemory(job << 20, beside << 20, (job + beside) << 20));
    assertThat(budget.warning()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false, 0, job-heap=7000M", "false, 3000, job-heap=6000M", "false, 9000, a smaller network", "true, 0, a smaller network"})
  void shouldAdviseOnlyAJobHeapWithinTheBudget(boolean reserved, long needed, String advice) {
    assertThat(new HeapBudget(10_000L << 20, 80, 7500L << 20, reserved, 1000L << 20).jobAdvice("n1", needed << 20)).endsWith(advice);
  }
}
