package io.entrain.cluster.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.checkpoint.RestorePoint;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.RunTimes;
import io.entrain.training.LoopView;
import io.entrain.training.TrainOptions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ControlProtocolTest {
  /** A client may ask any node. One that does not lead gets the runs in a message, which a test with one node never serialises. */
  @Test
  void shouldCarryARunToAnotherNode() {
    Instant noon = Instant.parse("2026-11-24T12:00:00Z");
    RunView run = new RunView(
        "run", "key", "data", RunState.RUNNING, 2, new RunOptions(TrainOptions.ofLoops(8).from(new RestorePoint.Loop(4)), 0),
        new RunView.Progress(5, 12, 4, 0, "", new LoopView(5, 1, 0.5, 6, 0.25, List.of(0.25), "00ff", null)),
        new RunTimes(noon, noon, noon, null), new RunView.Sharing(2, "ada", "bob", "waits for 2 nodes", ""));
    ControlProtocol.Runs sent = new ControlProtocol.Runs(List.of(run), Map.of("running", 1L), List.of(), 7, false);

    assertThat(ShardProtocolTest.received(sent)).usingRecursiveComparison().isEqualTo(sent);
  }
}
