package io.entrain.cluster.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.entrain.cluster.SmallNetwork;
import io.entrain.cluster.host.NodeManager;
import io.entrain.cluster.placement.Member;
import io.entrain.cluster.placement.SingleNodeDirectory;
import io.entrain.cluster.protocol.EpochOrder;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.run.RetryPolicy;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.shard.DataDirectoryShards;
import io.entrain.cluster.shard.EpochShards;
import io.entrain.cluster.shard.NodeHardware;
import io.entrain.cluster.shard.StateCopy;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.config.loading.LoadedConfig;
import io.entrain.engine.simulation.NetworkPartLostException;
import io.entrain.training.PlannedLoop;
import io.entrain.training.TrainOptions;
import io.entrain.training.checkpoint.CheckpointStore;
import io.entrain.training.metrics.PartSummary;
import io.entrain.training.plugin.PluginLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a training whose links break more often than its checkpoints are due. */
class FrequentOutagesIT {
  private static final int LOOPS = 8;
  private static final int LOOPS_BETWEEN_OUTAGES = 3;
  private static final RetryPolicy RETRIES = new RetryPolicy(Duration.ofMillis(1), 1, Duration.ofMillis(1), Duration.ofMinutes(1), 0, 3);

  @TempDir
  Path directory;
  private final ActorTestKit kit = ActorTestKit.create();

  @AfterEach
  void shutDown() {
    kit.shutdownTestKit();
  }

  private static EpochShards open(EpochOrder order) {
    AtomicInteger loops = new AtomicInteger();
    return new WrappedShards(new DataDirectoryShards(null, NodeHardware.processors(1), PluginLoader.ofAnySource()).open(order)) {
      @Override
      public PartSummary run(int shard, PlannedLoop loop) {
        if (loops.incrementAndGet() > LOOPS_BETWEEN_OUTAGES) {
          throw new NetworkPartLostException("connection reset");
        }
        return super.run(shard, loop);
      }

      // Without a copy, the next loop waits for the checkpoint, so that no outage can interrupt it.
      @Override
      public StateCopy prepareSave(boolean loopFollows) {
        return new StateCopy(false, super.prepareSave(loopFollows)::write);
      }
    };
  }

  @Test
  void shouldSaveEarlierAndKeepItsRetries(@TempDir Path reference) throws IOException {
    long expected = SmallNetwork.trainLocally(SmallNetwork.init(reference), LOOPS).getLast().digest();
    LoadedConfig loaded = ConfigLoader.load(SmallNetwork.init(directory));
    RunOptions options = new RunOptions(new TrainOptions(LOOPS, 1, false, null, Duration.ofHours(1), 0), 0);
    RunSetup setup = new RunSetup(
        "test", directory, loaded, new CheckpointStore(directory, loaded.experiment().digest()), RETRIES,
        warnings -> new CommandRun(directory, options, null, warnings), PluginLoader.ofAnySource(), Map::of);
    NodeFacts facts = NodeFacts.alone("here", 1, 1);
    var manager = kit.spawn(NodeManager.create(facts, NodeHardware.processors(1), FrequentOutagesIT::open, null, () -> {}));
    List<TrainingEvent> events = new CopyOnWriteArrayList<>();

    var nodes = kit.spawn(SingleNodeDirectory.create(new Member(facts, manager)));
    kit.createTestProbe().expectTerminated(kit.spawn(TrainingSupervisor.create(setup, nodes, events::add)), Duration.ofMinutes(2));

    assertThat(events).endsWith(new TrainingEvent.Ended(RunState.COMPLETED));
    assertThat(events).filteredOn(TrainingEvent.Recovering.class::isInstance).hasSizeGreaterThan(RETRIES.maxFailures());
    assertThat(events).filteredOn(TrainingEvent.LoopCompleted.class::isInstance).last().extracting("summary.digest").isEqualTo(expected);
  }
}
