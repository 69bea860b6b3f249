package io.entrain.cluster.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.SmallNetwork;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.cluster.run.RunState;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.plugin.PluginLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random sequences of messages. {@code -Dentrain.seeds=1-1000000} runs a million of them. */
class RunLeaderIT {
  private static final String SEEDS = "1-10000";
  private static final RetryPolicy RETRIES =
      new RetryPolicy(Duration.ofMillis(10), 2, Duration.ofMillis(100), Duration.ofSeconds(1), 0.1, 3);

  @TempDir
  Path directory;

  /** {@link SimulatedRun} checks each effect, and that the run ends. */
  @Test
  void shouldLeadEveryRunToItsEndWhateverHappens() throws IOException {
    SmallNetwork.parameters(directory, "");
    LoadedConfig loaded = ConfigLoader.load(directory);
    RunSetup setup =
        new RunSetup("test", directory, loaded, new CheckpointStore(directory, loaded.experiment().digest()), RETRIES, _ -> {
          throw new AssertionError("the leader must not use files");
        }, PluginLoader.ofAnySource(), Map::of);
    String range = System.getProperty("entrain.seeds", SEEDS);
    String[] seeds = range.split("-");
    Set<RunState> ends = EnumSet.noneOf(RunState.class);
    for (long seed = Long.parseLong(seeds[0]); seed <= Long.parseLong(seeds[1]); seed++) {
      SimulatedRun run = new SimulatedRun(setup, seed);
      try {
        ends.add(run.toItsEnd());
      } catch (AssertionError | RuntimeException e) {
        String history = run.history().stream().map(Object::toString).collect(Collectors.joining("\n"));
        throw new AssertionError("seed " + seed + ": " + e.getMessage() + "\n" + history, e);
      }
    }
    if (range.equals(SEEDS)) {
      assertThat(ends).contains(RunState.COMPLETED, RunState.STOPPED, RunState.CANCELLED, RunState.FAILED);
    }
  }
}
