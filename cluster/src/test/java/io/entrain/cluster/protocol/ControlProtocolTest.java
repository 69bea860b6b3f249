package io.entrain.cluster.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static picocli.CommandLine.populateCommand;

import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.RunTimes;
import io.entrain.fit.RecordedNetwork.Inputs;
import io.entrain.request.CrossValidateRequest;
import io.entrain.request.FitRequest;
import io.entrain.request.FitSpec;
import io.entrain.request.PerturbRequest;
import io.entrain.request.TestRequest;
import io.entrain.training.LoopView;
import io.entrain.training.TrainOptions;
import io.entrain.training.checkpoint.RestorePoint;
import java.nio.file.Path;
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
        Job.of(CrossValidateRequest.of(Path.of("net"), Path.of("s.h5"), new FitSpec().withSeed(3L), 2)),
        Job.of(
            FitRequest.of(
                Path.of("net"), Path.of("s.h5"),
                populateCommand(new FitSpec(), "--events=go", "--no-couplings").withFold(2).withInputs(Inputs.CUES).withLoops(9)
                    .withSeed(Long.MAX_VALUE).withSettings(List.of("K = 9")))),
        Job.of(
            populateCommand(
                new TestRequest(), "net", "-n=3", "--neurons=1:4", "--restore=best", "--spikes=all", "--spikes-format=npz", "--no-plot")),
        Job.of(
            populateCommand(
                new PerturbRequest(), "net", "--silence=10%", "--from=0s", "--to=1s", "-n=5", "--controls=2", "--recording=s.h5",
                "--format=svg", "--spikes=all")))
        .map(
            job -> new RunView(
                "run", "key", "data", RunState.QUEUED, 0, RunOptions.of(job), new RunView.Progress(0, 0, 0, 0, "", null, null, null),
                new RunTimes(noon, null, noon, null),
                new RunView.Sharing(0, "", "", ""), JobProgress.NONE))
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
        new RunView.Progress(5, 12, 4, 0, "", new LoopView(5, 1, 0.5, 6, 0.25, List.of(0.25), "00ff", null), noon, 2.5),
        new RunTimes(noon, noon, noon, null), new RunView.Sharing(2, "ada", "bob", "waits for 2 nodes"),
        new JobProgress("training", 1, 2));
    ControlProtocol.Runs sent = new ControlProtocol.Runs(List.of(run), Map.of("running", 1L), List.of(), 7);

    assertThat(ShardProtocolTest.received(sent)).usingRecursiveComparison().isEqualTo(sent);
  }
}
