package io.entrain.cluster.queue;

import io.entrain.cluster.placement.MissingNodes;
import io.entrain.cluster.placement.PlacementSettings;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.run.SubmitKey;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.run.store.RunRegistry;
import io.entrain.training.TrainOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Creates queued runs under a root. */
final class QueuedRuns {
  private QueuedRuns() {}

  static RunQueue queue(Path root) {
    PlacementSettings placement = new PlacementSettings(1, Duration.ofSeconds(1), Duration.ofSeconds(1), 0, true);
    return new RunQueue(
        new SchedulerSettings(root, root, "here", RetryPolicy.DEFAULT, placement, 10, "", Optional.empty(), new MissingNodes()));
  }

  /** The run that gets nodes first. */
  static Optional<RunEntry> next(RunQueue queue) {
    return queue.candidates(List.of()).wanting().stream().findFirst();
  }

  /** Submits a run with a new, empty data directory. */
  static RunEntry submit(Path root, String name) {
    try {
      Files.createDirectory(root.resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return submit(root, name, name);
  }

  /** Submits a run for a data directory that exists. */
  static RunEntry submit(Path root, String directory, String key) {
    RunOptions options = new RunOptions(TrainOptions.ofLoops(8), 0);
    RunRegistry registry = new RunRegistry(root, root, new SplittableRandom(key.hashCode()));
    return registry.submit(new RunRequest(new SubmitKey(key), directory, null, options, 0, ""), 0, Instant.now()).entry();
  }
}
