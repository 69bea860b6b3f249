package io.entrain.cluster.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.protocol.EpochKind;
import io.entrain.cluster.protocol.EpochOrder;
import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.NodeShare;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.run.FailureKind;
import io.entrain.network.NeuronRange;
import io.entrain.training.PlannedLoop;
import io.entrain.training.checkpoint.CheckpointPart;
import io.entrain.training.checkpoint.ExperimentDigest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EpochReportsTest {
  private static final Failure DISK_FULL = new Failure(FailureKind.STORAGE_FULL, "no space left", null);
  private static final CheckpointPart PART = new CheckpointPart(0, 16, List.of(), List.of(), List.of());

  private long nanos;
  private final EpochReports reports =
      new EpochReports(
          new EpochOrder("run", 7, "data", "", 0, List.of(share(0, "a"), share(1, "b")), EpochKind.TRAINING, null, null), () -> nanos);

  private static NodeShare share(int node, String name) {
    return new NodeShare(node, name, List.of(new NeuronRange(16 * node, 16 * node + 16)), new NodeFacts.LinkAddress("", 0), false);
  }

  private void open() {
    assertThat(reports.on(new ShardProtocol.ShardsOpened(0, null, 3, 5, ExperimentDigest.NONE))).isEmpty();
    assertThat(reports.on(new ShardProtocol.ShardsOpened(1, null, 3, 6, ExperimentDigest.NONE)))
        .containsExactly(new EpochActor.ShardsReady(7, 3, 11, ExperimentDigest.NONE));
  }

  @Test
  void shouldCompleteALoopWhenAllNodesHave() {
    open();
    PlannedLoop loop = new PlannedLoop(4, 0, true, 0);
    reports.expectLoop(loop);
    assertThat(reports.on(new ShardProtocol.LoopDone(1, 4, List.of(), Map.of()))).isEmpty();
    assertThat(reports.on(new ShardProtocol.LoopDone(0, 4, List.of(), Map.of())))
        .containsExactly(new EpochActor.LoopCompleted(7, loop, List.of(), List.of(), Map.of()));
  }

  /** A node without memory for a copy reports only that its part is written. */
  @Test
  void shouldCountAWrittenPartAsCopied() {
    open();
    reports.expectParts();
    assertThat(reports.on(new ShardProtocol.PartSaved(0, PART))).isEmpty();
    assertThat(reports.on(new ShardProtocol.StateCopied(1))).containsExactly(new EpochActor.StateCopied(7));
    assertThat(reports.on(new ShardProtocol.PartSaved(1, PART))).singleElement().isInstanceOf(EpochActor.PartsSaved.class);
  }

  @Test
  void shouldEndWithTheMostSpecificFailureOfAllNodes() {
    open();
    reports.expectLoop(new PlannedLoop(1, 0, false, 0));
    assertThat(reports.on(new ShardProtocol.HostFailed(1, Failure.loss("connection reset")))).isEmpty();
    assertThat(reports.closeReason()).contains("node b: connection reset");
    assertThat(reports.on(new ShardProtocol.HostFailed(0, DISK_FULL)))
        .containsExactly(new EpochActor.EpochFailed(7, DISK_FULL.withMessage("a: no space left")));
  }

  @Test
  void shouldRejectADamagedCheckpointUnlessTheRunMustFail() {
    assertThat(reports.on(new ShardProtocol.RestoreRefused(0, "damaged"))).isEmpty();
    assertThat(reports.end()).containsExactly(new EpochActor.CheckpointRefused(7, "damaged"));
    assertThat(reports.lost(1, DISK_FULL)).containsExactly(new EpochActor.EpochFailed(7, DISK_FULL));
  }

  @Test
  void shouldNameTheNodesThatDidNotOpenTheirShards() {
    reports.on(new ShardProtocol.ShardsOpened(0, null, 3, 5, ExperimentDigest.NONE));
    assertThat(reports.openingTimedOut())
        .containsExactly(new EpochActor.EpochFailed(7, Failure.loss("nodes did not open their shards in time: [b]")));
  }

  @Test
  void shouldCountTheTimeAfterTheLastExchangeAgainstTheNodeThatEndsLast() {
    reports.expectLoop(new PlannedLoop(4, 0, false, 0));
    nanos = 5_000_000_000L;
    reports.on(new ShardProtocol.LoopDone(0, 4, List.of(), Map.of(1, 2.0)));
    nanos = 8_000_000_000L;

    assertThat(reports.on(new ShardProtocol.LoopDone(1, 4, List.of(), Map.of(0, 0.5)))).singleElement().isInstanceOfSatisfying(
        EpochActor.LoopCompleted.class, loop -> assertThat(loop.waited()).isEqualTo(Map.of("a", 0.5, "b", 5.0)));
  }
}
