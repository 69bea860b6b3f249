package io.entrain.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SpikeExchangeTest {
  private static final int STEPS = 10;
  private static final int CULPRIT = 1;

  /** Counts are per node and step. A frame has a header of 36 bytes, and 4 bytes and two spikes of one byte for each origin. */
  @ParameterizedTest
  @CsvSource({"2, 1, 1, 42", "3, 1, 2, 84", "8, 1, 7, 294", "9, 3, 4, 192", "13, 4, 4, 216", "37, 5, 6, 432", "63, 6, 6, 588",
    "64, 6, 6, 594"})
  void shouldNeedLogarithmicallyManyFramesForManyNodes(int nodes, int waits, int frames, int bytes) {
    SimulatedCluster cluster = SimulatedCluster.of(nodes);
    cluster.run(STEPS);
    assertThat(cluster.failures()).isEmpty();
    assertThat(cluster.waits()).isEqualTo(waits * STEPS);
    assertThat(cluster.frames()).isEqualTo((long) frames * nodes * STEPS);
    assertThat(cluster.bytes()).isEqualTo((long) bytes * nodes * STEPS);
  }

  @Test
  void shouldNeedTenTimesTheFramesFor64NodesWithoutRelays() {
    SimulatedCluster direct = new SimulatedCluster(64, ExchangePlan::direct, 50, 128);
    direct.run(1);
    assertThat(direct.waits()).isEqualTo(1);
    assertThat(direct.frames()).isEqualTo(63 * 64);
    assertThat(direct.bytes()).isEqualTo(2646 * 64);
    assertThat(direct.connections()).isEqualTo(2016);
    assertThat(SimulatedCluster.of(64).connections()).isEqualTo(352);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5, 12, 21})
  void shouldPassOnFramesThatAreLargerThanWhatAConnectionHolds(int nodes) {
    SimulatedCluster cluster = new SimulatedCluster(nodes, ExchangePlan::of, 1, 11);
    cluster.run(STEPS);
    assertThat(cluster.failures()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 8, 9, 37, 64})
  void shouldBlameAKilledNodeOnAllOthers(int nodes) {
    for (int moment = 0; moment < 6; moment++) {
      SimulatedCluster cluster = SimulatedCluster.of(nodes);
      cluster.pass(moment, _ -> true);
      cluster.kill(CULPRIT);
      cluster.pass(20, _ -> true);
      assertAllBlameTheCulprit(cluster, nodes);
    }
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "9, 0", "9, 2", "13, 1", "13, 3", "37, 4", "64, 3"})
  void shouldBlameASilentNodeOnAllOthers(int nodes, int moment) {
    SimulatedCluster cluster = SimulatedCluster.of(nodes);
    cluster.pass(moment, _ -> true);
    cluster.pass(SimulatedCluster.SILENCE_TICKS + 20, node -> node != CULPRIT);
    assertAllBlameTheCulprit(cluster, nodes);
  }

  @Test
  void shouldBlameANodeThatFallsSilentAfterItHasWaitedForAnother() {
    SimulatedCluster cluster = SimulatedCluster.of(13);
    cluster.pass(100, node -> node != CULPRIT + 1);
    cluster.pass(SimulatedCluster.SILENCE_TICKS + 20, node -> node != CULPRIT);
    assertAllBlameTheCulprit(cluster, 13);
  }

  @Test
  void shouldGoOnAfterNodesWereSilentForLessThanTheLimit() {
    SimulatedCluster cluster = SimulatedCluster.of(13);
    for (int late = 0; late < 4; late++) {
      int silent = late;
      cluster.pass(SimulatedCluster.SILENCE_TICKS - 20, node -> node != silent);
      cluster.pass(9, _ -> true);
    }
    assertThat(cluster.failures()).isEmpty();
  }

  /** The slow node is suspended again and again, always in the same round, or in changing ones. */
  @ParameterizedTest
  @CsvSource({"2, 1", "3, 2", "9, 3", "9, 4", "16, 3", "16, 4", "16, 5", "37, 7", "64, 5"})
  void shouldWaitOnlyForTheSlowNodeOnAllOthers(int nodes, int runningTicks) {
    SimulatedCluster cluster = SimulatedCluster.of(nodes);
    for (int pause = 0; pause < 6; pause++) {
      cluster.pass(runningTicks, _ -> true);
      cluster.pass(60, node -> node != CULPRIT);
    }
    cluster.pass(12, _ -> true);
    Map<Integer, Double> waitedFor = cluster.waitedFor();
    assertThat(waitedFor.remove(CULPRIT)).isGreaterThan(0.8);
    assertThat(waitedFor.values()).hasSize(nodes - 1).allMatch(part -> part < 0.2);
  }

  @Test
  void shouldAllocateNothing() {
    SimulatedCluster cluster = SimulatedCluster.of(9);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    IntPredicate all = _ -> true;
    cluster.pass(300, all);
    long before = threads.getCurrentThreadAllocatedBytes();
    cluster.pass(3000, all);
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).as("bytes for 9000 exchanges").isLessThan(9000);
  }

  private static void assertAllBlameTheCulprit(SimulatedCluster cluster, int nodes) {
    assertThat(cluster.failures().values()).hasSize(nodes - 1).allSatisfy(e -> assertThat(e.peer()).as(e.getMessage()).isEqualTo(CULPRIT));
  }
}
