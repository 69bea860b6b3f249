package io.entrain.cluster.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.checkpoint.RestorePoint;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.RunTimes;
import io.entrain.fit.FitSpec;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.training.LoopView;
import io.entrain.training.TrainOptions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ControlProtocolTest {
  @Test
  void shouldCarryTheJobOfARun() {
    Instant noon = Instant.parse("2026-11-24T12:00:00Z");
    List<RunView> runs = Stream.of(
        new Job.CrossValidate("s.h5", FitSpec.DEFAULT.withSeed(3L), 2),
        new Job.Fit("s.h5", new FitSpec(2, Inputs.CUES, List.of("go"), List.of(), null, true, 9, Long.MAX_VALUE, List.of("K = 9")), "png"),
        new Job.Test(3, "1:4", "best", "all", "npz", true, null),
        new Job.Perturb(Map.of("silence", "10%"), null, "0s", "1s", 5, 2, null, "s.h5", false, "svg", "all"))
        .map(
            job -> new RunView(
                "run", "key", "data", RunState.QUEUED, 0, RunOptions.of(job), new RunView.Progress(0, 0, 0, 0, "", null, null),
                new RunTimes(noon, null, noon, null)))
        .toList();
    ControlProtocol.Runs sent = new ControlProtocol.Runs(runs, Map.of(), List.of(), 7);

    assertThat(ShardProtocolTest.received(sent)).isEqualTo(sent);
  }

  /** A client may ask any node. One that does not lead gets the runs in a message, which a test with one node never serialises. */
  @Test
  void shouldCarryARunToAnotherNode() {
    Instant noon = Instant.parse("2026-11-24T12:00:00Z");
    RunView run = new RunView(
        "run", "key", "data", RunState.RUNNING, 2, new RunOptions(TrainOptions.ofLoops(8).from(new RestorePoint.Loop(4)), 0),
        new RunView.Progress(5, 12, 4, 0, "", new LoopView(5, 1, 0.5, 6, 0.25, List.of(0.25), "00ff", null), noon),
        new RunTimes(noon, noon, noon, null), new RunView.Sharing(2, "ada", "bob", "waits for 2 nodes"),
        new JobProgress("training", 1, 2));
    ControlProtocol.Runs sent = new ControlProtocol.Runs(List.of(run), Map.of("running", 1L), List.of(), 7);

    assertThat(ShardProtocolTest.received(sent)).usingRecursiveComparison().isEqualTo(sent);
  }
}
