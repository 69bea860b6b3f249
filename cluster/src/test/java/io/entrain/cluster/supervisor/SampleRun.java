package io.entrain.cluster.supervisor;

import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.run.SubmitKey;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.training.TrainOptions;
import io.entrain.training.experiment.ExperimentIdentity;
import java.time.Instant;

/** A submitted run for tests. */
final class SampleRun {
  private SampleRun() {}

  static RunEntry entry(int loops, int initTasks) {
    return entry(loops, initTasks, null);
  }

  /** {@code experiment}: null for a run of an earlier release. */
  static RunEntry entry(int loops, int initTasks, ExperimentIdentity experiment) {
    RunOptions options = new RunOptions(TrainOptions.ofLoops(loops), initTasks);
    return new RunEntry(
        new RunId("20261124-120000-00000001"),
        new RunRequest(new SubmitKey("key"), "data", experiment, options, 0, ""),
        0,
        Instant.parse("2026-11-24T12:00:00Z"));
  }
}
