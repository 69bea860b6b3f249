package io.entrain.cluster.run;

import io.entrain.files.LockOwner;
import io.entrain.training.TrainOptions;
import io.entrain.training.checkpoint.RestorePoint;
import java.time.Duration;
import java.time.Instant;

/** Sample runs. */
public final class Samples {
  public static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");
  public static final RunId RUN = new RunId("20261124-120000-00000001");
  public static final LockOwner OWNER = new LockOwner("alpha:2552", 4711, NOON);

  private Samples() {}

  public static RunOptions options(int loops) {
    return new RunOptions(new TrainOptions(loops, 2, true, null, Duration.ofMinutes(5), 0), 0);
  }

  public static RunOptions from(RestorePoint point) {
    return new RunOptions(new TrainOptions(10, 1, false, point, Duration.ofMinutes(5), 3), 0);
  }

  public static RunRecord queued() {
    return RunRecord.queued(RUN, new SubmitKey("key"), options(100), NOON);
  }

  public static RunRecord running() {
    return queued().with(RunProgress.NONE.begun(0, Double.NaN)).after(RunCommand.START, NOON);
  }

  public static RunRecord afterLoop(int loop) {
    return running().with(running().progress().completed(loop));
  }

  public static RunRequest request(String key, int loops) {
    return new RunRequest(new SubmitKey(key), "data", null, options(loops), 0, "");
  }
}
