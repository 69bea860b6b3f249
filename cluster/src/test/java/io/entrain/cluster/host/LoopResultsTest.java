package io.entrain.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.protocol.Failure;
import io.entrain.cluster.protocol.ShardProtocol.HostFailed;
import io.entrain.cluster.protocol.ShardProtocol.LoopDone;
import io.entrain.cluster.run.FailureKind;
import io.entrain.engine.simulation.TrialTime;
import io.entrain.network.NeuronRange;
import io.entrain.training.metrics.PartSummary;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoopResultsTest {
  private static final PartSummary SUMMARY = new PartSummary(new NeuronRange(0, 16), 3, null, 5, 0, null, TrialTime.NONE);
  private static final Failure LOSS = Failure.loss("a node is lost");
  private static final Failure DISK_FULL = new Failure(FailureKind.STORAGE_FULL, "the disk is full", null);

  private final LoopResults results = new LoopResults(2);

  @Test
  void shouldReportALoopWhenAllShardsHaveCompletedIt() {
    results.begin(7, 2);
    assertThat(results.completed(1, SUMMARY)).isEmpty();
    assertThat(results.completed(0, SUMMARY)).contains(new LoopDone(2, 7, List.of(SUMMARY, SUMMARY), Map.of()));
    results.begin(8, 1);
    assertThat(results.completed(0, SUMMARY)).contains(new LoopDone(2, 8, List.of(SUMMARY), Map.of()));
  }

  @Test
  void shouldReportTheMostSpecificFailureWhenAllShardsHaveEnded() {
    results.begin(1, 3);
    assertThat(results.failed(0, LOSS)).isEmpty();
    assertThat(results.failed(1, DISK_FULL)).isEmpty();
    assertThat(results.completed(2, SUMMARY)).contains(new HostFailed(2, DISK_FULL));
  }

  @Test
  void shouldReportALossBetweenLoopsAtOnce() {
    results.begin(1, 1);
    results.completed(0, SUMMARY);
    assertThat(results.failed(0, LOSS)).contains(new HostFailed(2, LOSS));
  }

  @Test
  void shouldNameTheFailureRatherThanTheReasonForTheEnd() {
    assertThat(results.failureOr("closed")).isEqualTo(Failure.loss("closed"));
    results.begin(1, 2);
    results.failed(0, DISK_FULL);
    assertThat(results.failureOr("closed")).isEqualTo(DISK_FULL);
  }
}
