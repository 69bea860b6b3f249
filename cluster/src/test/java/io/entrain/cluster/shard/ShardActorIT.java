package io.entrain.cluster.shard;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import io.entrain.cluster.SmallNetwork;
import io.entrain.cluster.gpuworker.GpuWorker;
import io.entrain.cluster.protocol.EpochKind;
import io.entrain.cluster.protocol.EpochOrder;
import io.entrain.cluster.protocol.NodeShare;
import io.entrain.config.loading.ConfigLoader;
import io.entrain.network.NeuronRange;
import io.entrain.training.PlannedLoop;
import io.entrain.training.plugin.PluginLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The actors of two shards of one network, without their host. */
class ShardActorIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ActorTestKit kit = ActorTestKit.create();

  @AfterEach
  void shutDown() {
    kit.shutdownTestKit();
  }

  /** This happens when a node is shut down while the messages for a loop are on their way. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldEndALoopThatAStoppedShardHasNotBegun(boolean asGpuWorker, @TempDir Path directory) throws IOException {
    SmallNetwork.init(directory);
    NodeShare all = new NodeShare(0, "here", List.of(new NeuronRange(0, 64), new NeuronRange(64, 120)), null, false);
    String digest = ConfigLoader.load(directory).experiment().digest();
    EpochOrder order = new EpochOrder("test", 1, directory.toString(), digest, 0, List.of(all), EpochKind.TRAINING, null, null);
    try (EpochShards shards = new DataDirectoryShards(null, NodeHardware.processors(1), PluginLoader.ofAnySource()).open(order)) {
      ActorRef<ShardActor.RunLoop> first = spawn(asGpuWorker ? GpuWorker.create(shards, 0) : ShardActor.create(shards, 0));
      TestProbe<ShardActor.LoopEnded> replies = kit.createTestProbe();
      spawn(ShardActor.create(shards, 1)).tell(new ShardActor.RunLoop(new PlannedLoop(1, 0, false, 0), replies.ref()));
      kit.stop(first, TIMEOUT);
      assertThat(replies.expectMessageClass(ShardActor.LoopFailed.class, TIMEOUT).failure().message())
          .contains("shard 1 of this epoch has stopped");
    }
  }

  private ActorRef<ShardActor.RunLoop> spawn(Behavior<ShardActor.RunLoop> shard) {
    return kit.spawn(shard, DispatcherSelector.fromConfig(ShardActor.DISPATCHER));
  }
}
