package io.entrain.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.entrain.cluster.protocol.EpochKind;
import io.entrain.cluster.protocol.EpochOrder;
import io.entrain.cluster.protocol.NodeFacts;
import io.entrain.cluster.protocol.NodeShare;
import io.entrain.cluster.protocol.ShardProtocol;
import io.entrain.cluster.shard.EpochShards;
import io.entrain.cluster.shard.ListedDevices;
import io.entrain.cluster.shard.NodeHardware;
import io.entrain.cluster.shard.StateCopy;
import io.entrain.engine.simulation.DeviceFailedException;
import io.entrain.network.NeuronRange;
import io.entrain.training.PlannedLoop;
import io.entrain.training.checkpoint.CheckpointId;
import io.entrain.training.checkpoint.ExperimentDigest;
import io.entrain.training.metrics.PartSummary;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Consecutive epochs on a node that has memory for only one network. */
class NodeManagerTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestProbe<ShardProtocol.Report> reports = kit.createTestProbe();
  /** Descriptions of the calls, in their order. */
  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
  private final Semaphore opened = new Semaphore(0);
  private final Semaphore written = new Semaphore(0);
  private ActorRef<ShardProtocol.Order> orders;
  private boolean onGpus;
  private boolean readable = true;

  @AfterEach
  void shutDown() {
    opened.release();
    written.release();
    kit.shutdownTestKit();
  }

  /** Creates a node whose first epoch opens and writes its shards only when the test allows it, even if interrupted. */
  private void begin() {
    begin(NodeHardware.processors(1));
  }

  private void begin(NodeHardware hardware) {
    orders = kit.spawn(NodeManager.create(NodeFacts.alone("here", 1, 1), hardware, this::open, null, () -> events.add("leaves")));
  }

  private EpochShards open(EpochOrder order) {
    events.add("begins to open " + order.epoch());
    if (order.epoch() == 1) {
      opened.acquireUninterruptibly();
    }
    return new Shards(order.epoch());
  }

  private void order(long epoch) {
    NodeShare all = new NodeShare(0, "here", List.of(new NeuronRange(0, 1)), null, false);
    EpochOrder order = new EpochOrder("test", epoch, "/", "", 0, List.of(all), EpochKind.TRAINING, null, null);
    orders.tell(new ShardProtocol.OpenShards(order, reports.ref()));
  }

  private String event() throws InterruptedException {
    return events.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  @Test
  void shouldNotOpenShardsWhileOthersAreStillBeingOpened() throws InterruptedException {
    begin();
    order(1);
    assertThat(event()).isEqualTo("begins to open 1");
    order(2);
    reports.expectNoMessage();
    assertThat(events).isEmpty();
    opened.release();
    assertThat(List.of(event(), event())).containsExactly("closed 1", "begins to open 2");
    reports.expectMessageClass(ShardProtocol.ShardsOpened.class, TIMEOUT);
  }

  @Test
  void shouldNotOpenShardsWhileOthersAreStillBeingWritten() throws InterruptedException {
    begin();
    opened.release();
    order(1);
    ShardProtocol.ShardsOpened first = reports.expectMessageClass(ShardProtocol.ShardsOpened.class, TIMEOUT);
    first.host().tell(new ShardProtocol.SavePart(new CheckpointId(1, 1), true));
    reports.expectMessageClass(ShardProtocol.StateCopied.class, TIMEOUT);
    order(2);
    reports.expectNoMessage();
    assertThat(events).containsExactly("begins to open 1");
    written.release();
    assertThat(List.of(event(), event(), event())).containsExactly("begins to open 1", "closed 1", "begins to open 2");
  }

  /** The copy that is written may be in the memory of a GPU. */
  @Test
  void shouldKeepTheMemoryOfGpusUntilTheCheckpointIsWritten() throws InterruptedException {
    onGpus = true;
    begin();
    opened.release();
    order(1);
    ShardProtocol.ShardsOpened first = reports.expectMessageClass(ShardProtocol.ShardsOpened.class, TIMEOUT);
    first.host().tell(new ShardProtocol.SavePart(new CheckpointId(1, 1), true));
    reports.expectMessageClass(ShardProtocol.StateCopied.class, TIMEOUT);
    first.host().tell(new ShardProtocol.RunLoop(new PlannedLoop(2, 0, false, 0)));
    assertThat(reports.expectMessageClass(ShardProtocol.HostFailed.class, TIMEOUT).failure().message()).contains("unexpected loop");
    assertThat(events).containsExactly("begins to open 1");
    written.release();
    assertThat(List.of(event(), event(), event())).containsExactly("begins to open 1", "released 1", "closed 1");
  }

  @Test
  void shouldReportShardsWhoseWeightsCannotBeRead() {
    readable = false;
    begin();
    opened.release();
    order(1);
    assertThat(reports.expectMessageClass(ShardProtocol.HostFailed.class, TIMEOUT).failure().message()).contains("GPU 0 has failed");
  }

  @Test
  void shouldLeaveTheClusterWhenTheGpusThatItNeedsHaveFailed() throws InterruptedException {
    ListedDevices devices = new ListedDevices(1);
    begin(NodeHardware.gpus(devices, true, 1, 50));
    opened.release();
    order(1);
    ShardProtocol.ShardsOpened first = reports.expectMessageClass(ShardProtocol.ShardsOpened.class, TIMEOUT);
    devices.working = 0;
    first.host().tell(new ShardProtocol.Close("a GPU has failed"));
    assertThat(List.of(event(), event(), event())).containsExactly("begins to open 1", "closed 1", "leaves");
  }

  /** The shards of an epoch that only records calls. */
  private final class Shards implements EpochShards {
    private final long epoch;

    Shards(long epoch) {
      this.epoch = epoch;
    }

    @Override
    public int shards() {
      return 1;
    }

    @Override
    public boolean onGpus() {
      return onGpus;
    }

    @Override
    public int tasks() {
      return 1;
    }

    @Override
    public ExperimentDigest experiment() {
      return ExperimentDigest.NONE;
    }

    @Override
    public long digest() {
      if (!readable) {
        throw new DeviceFailedException("GPU 0", "it has no power", new IllegalStateException("off"));
      }
      return 0;
    }

    @Override
    public PartSummary run(int shard, PlannedLoop loop) {
      throw new IllegalStateException("unexpected loop");
    }

    @Override
    public StateCopy prepareSave(boolean loopFollows) {
      return new StateCopy(true, _ -> {
        written.acquireUninterruptibly();
        throw new IllegalStateException("this failure must be ignored");
      });
    }

    @Override
    public void abort(String reason) {
      // no loop is running
    }

    @Override
    public void release(int shard) {
      events.add("released " + epoch);
    }

    @Override
    public void close() {
      events.add("closed " + epoch);
    }
  }
}
