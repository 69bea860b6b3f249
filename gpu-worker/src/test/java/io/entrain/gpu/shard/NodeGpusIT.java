package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.cluster.job.JobHardware;
import io.entrain.cluster.node.TestCluster;
import io.entrain.cluster.node.TestCluster.TestNode;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.shard.NodeHardware;
import io.entrain.engine.simulation.Backend;
import io.entrain.engine.simulation.NetworkModel;
import io.entrain.engine.simulation.NetworkSize;
import io.entrain.engine.simulation.PartitionFactory;
import io.entrain.gpu.InterpretedGpus;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.OtherNodes;
import io.entrain.job.TrainJob;
import io.entrain.training.TrainOptions;
import io.entrain.training.TrainingForecast;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Which GPUs a node uses for a run. Other tests must not run at the same time, since the hardware is that of the process. */
@Isolated
public class NodeGpusIT {
  /** Room for the network of 64 neurons, but not for that of 512. */
  private static final long MEMORY = 256 << 10;
  private static InterpretedGpus gpus = new InterpretedGpus();
  private static double latencySeconds;

  @TempDir
  Path folder;

  /** Gives nodes the GPUs of the current test. */
  public static final class Machine implements Backend {
    private static final String NAME = "machine";

    @Override
    public String name() {
      return NAME;
    }

    @Override
    public String description() {
      return NAME;
    }

    @Override
    public Optional<String> unavailable() {
      return Optional.empty();
    }

    @Override
    public Backend restrictedTo(List<Integer> numbers) {
      return gpus.backend().restrictedTo(numbers);
    }

    @Override
    public double latencySeconds(NetworkSize network, boolean acrossNodes) {
      return latencySeconds;
    }

    @Override
    public Backend using(int count) {
      return gpus.backend().using(count);
    }

    @Override
    public PartitionFactory partitions(NetworkModel model) {
      throw new UnsupportedOperationException();
    }
  }

  @AfterEach
  void useProcessors() {
    System.clearProperty(Backend.PROPERTY);
    latencySeconds = 0;
  }

  /** A cluster with the data directories {@code small} and {@code large}, on a machine with GPUs that have this much memory. */
  private TestCluster cluster(long... bytes) throws IOException {
    SmallTraining.init(folder.resolve("root/small"));
    SmallTraining.init(folder.resolve("root/large"), 512);
    gpus = new InterpretedGpus(bytes);
    System.setProperty(Backend.PROPERTY, Machine.NAME);
    return new TestCluster(folder.resolve("root"), folder.resolve("token"));
  }

  private static RunView awaitEnd(TestNode node, String run) {
    return Awaitility.await().atMost(Duration.ofMinutes(5))
        .until(() -> TestCluster.run(node, run), view -> view.state() == RunState.COMPLETED || view.state() == RunState.FAILED);
  }

  private static RunView train(TestNode node, String directory) throws Exception {
    return awaitEnd(node, TestCluster.submit(node, directory, 1));
  }

  private static void assertTrainsOnGpu(TestNode node, int number) throws Exception {
    assertThat(gpus.used()).isEmpty();
    assertThat(train(node, "small").state()).isEqualTo(RunState.COMPLETED);
    assertThat(gpus.used()).containsExactly(number);
  }

  @Test
  void shouldTrainALargeNetworkOnProcessorsAndTheNextOneOnTheGpu() throws Exception {
    try (TestCluster cluster = cluster(MEMORY)) {
      TestNode node = cluster.start("node", Map.of("gpus", 1));
      gpus.driver(0).refuseAllocations(true);
      assertThat(train(node, "large").state()).isEqualTo(RunState.COMPLETED);
      assertThat(gpus.driver(0).refusals()).as("attempts to allocate").isZero();
      gpus.driver(0).refuseAllocations(false);
      assertTrainsOnGpu(node, 0);
    }
  }

  @Test
  void shouldTrainOnProcessorsIfTheyAreEstimatedToBeFaster() throws Exception {
    latencySeconds = 1;
    try (TestCluster cluster = cluster(MEMORY)) {
      assertThat(train(cluster.start("node", Map.of("gpus", 1)), "small").state()).isEqualTo(RunState.COMPLETED);
      assertThat(gpus.used()).isEmpty();
    }
  }

  @Test
  void shouldFailALargeRunButGoOnIfGpusAreRequired() throws Exception {
    try (TestCluster cluster = cluster(MEMORY)) {
      TestNode node = cluster.start("node", Map.of("gpus", 1, "gpus-required", true));
      RunView large = train(node, "large");
      assertThat(large.state()).isEqualTo(RunState.FAILED);
      assertThat(large.toString()).contains("this node may simulate with GPUs only: The network needs ");
      assertTrainsOnGpu(node, 0);
    }
  }

  @Test
  void shouldPlaceALargeRunOnANodeThatCanSimulateIt() throws Exception {
    try (TestCluster cluster = cluster(MEMORY)) {
      TestNode node = cluster.start("node1", Map.of("min-nodes", 2, "gpus", 1, "gpus-required", true));
      cluster.start("node2", Map.of("min-nodes", 2));
      assertThat(train(node, "large").state()).isEqualTo(RunState.COMPLETED);
    }
  }

  @Test
  void shouldContinueOnProcessorsIfMemoryRunsOutAfterTheCheck() throws Exception {
    try (TestCluster cluster = cluster(1 << 30)) {
      TestNode node = cluster.start("node", Map.of("gpus", 1));
      gpus.driver(0).refuseAllocations(true);
      assertThat(train(node, "large").state()).isEqualTo(RunState.COMPLETED);
      assertThat(gpus.driver(0).refusals()).isEqualTo(1);
      gpus.driver(0).refuseAllocations(false);
      assertTrainsOnGpu(node, 0);
    }
  }

  @Test
  void shouldTrainOnTheGpuThatItIsGiven() throws Exception {
    try (TestCluster cluster = cluster(MEMORY, MEMORY)) {
      assertTrainsOnGpu(cluster.start("node", Map.of("gpu-ids", List.of(1))), 1);
    }
  }

  @Test
  void shouldTrainOnTheGpusThatItSeesIfItIsGivenMore() throws Exception {
    try (TestCluster cluster = cluster(MEMORY)) {
      assertTrainsOnGpu(cluster.start("node", Map.of("gpus", 2)), 0);
    }
  }

  @Test
  void shouldNameOnlyTheGpusThatItMayUse() {
    Backend second = new InterpretedGpus(MEMORY, MEMORY).backend().restrictedTo(List.of(1));
    assertThat(NodeHardware.gpus(second, false, 1, 50).gpuNames()).containsExactly("PTX interpreter");
    assertThat(NodeHardware.processors(1).gpuNames()).isEmpty();
  }

  @Test
  void shouldNotStartWithoutTheGpuThatItRequires() throws Exception {
    try (TestCluster cluster = cluster(MEMORY, MEMORY)) {
      assertThatThrownBy(() -> cluster.start("node", Map.of("gpu-ids", List.of(2), "gpus-required", true)))
          .hasMessageStartingWith("entrain.node.gpu-ids = [2]: There is no GPU 2;");
    }
  }

  /** Runs a job that trains, as the process of a job of a node with these settings would. Only this process has the stand-in driver. */
  private void runJob(TestCluster cluster, Map<String, Object> settings, String directory) {
    JobHardware hardware = cluster.start("node", settings).server().join().settings().simulation().forJobs();
    JobContext context = hardware.context(JobContext.Trainer.LOCAL, OtherNodes.NONE, JobListener.NONE);
    TrainJob.Request request = new TrainJob.Request(folder.resolve("root").resolve(directory), TrainOptions.ofLoops(1), false);
    assertThat(TrainJob.run(request, context).complete()).isTrue();
  }

  @Test
  void shouldRunJobsOnTheGpuThatItIsGiven() throws Exception {
    try (TestCluster cluster = cluster(MEMORY, MEMORY)) {
      runJob(cluster, Map.of("gpu-ids", List.of(1)), "small");
      assertThat(gpus.used()).containsExactly(1);
    }
  }

  @Test
  void shouldGiveJobsNoMoreGpusThanItHas() throws Exception {
    try (TestCluster cluster = cluster(LongStream.generate(() -> MEMORY).limit(8).toArray())) {
      NetworkSize large = new TrainingForecast(folder.resolve("root/large"), 1).network();
      assertThat(gpus.backend().unsupported(large, 8)).isEmpty();
      runJob(cluster, Map.of("gpus", 1), "large");
      assertThat(gpus.used()).isEmpty();
    }
  }
}
