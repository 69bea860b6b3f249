package io.entrain.gpu.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.node.TestCluster;
import io.entrain.cluster.node.TestCluster.TestNode;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.NodeView;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.RunState;
import io.entrain.engine.simulation.Backend;
import io.entrain.training.TrainingListener;
import io.entrain.training.checkpoint.RestorePoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs that change between processors and GPUs. Other tests must not run at the same time, since the hardware is that of the process. */
@Isolated
@Tag("slow")
class OtherHardwareIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  @TempDir
  Path folder;

  @AfterEach
  void useProcessors() {
    System.clearProperty(Backend.PROPERTY);
  }

  private Path init(String name) throws IOException {
    return SmallTraining.init(folder.resolve(name));
  }

  /** Trains on the hardware of a backend; empty: on processors. Returns the digests of all loops. */
  private static List<Long> train(Path directory, int loops, @Nullable RestorePoint from, String backend, TrainingListener listener) {
    Backend hardware = backend.isEmpty() ? Backend.processors() : Backend.named(backend).orElseThrow();
    return SmallTraining.train(directory, loops, from, hardware, listener);
  }

  private static List<Long> train(Path directory, int loops, @Nullable RestorePoint from, String backend) {
    return train(directory, loops, from, backend, new TrainingListener() {});
  }

  @Test
  void shouldMoveToAGpuAndBackByCheckpoints() throws IOException {
    List<Long> expected = train(init("processors"), 9, null, "");
    Path directory = init("both");
    List<Long> digests = new ArrayList<>(train(directory, 3, null, ""));
    digests.addAll(train(directory, 3, new RestorePoint.Latest(), TestBackend.NAME));
    digests.addAll(train(directory, 3, new RestorePoint.Latest(), ""));
    assertThat(digests).isEqualTo(expected);
  }

  /** A step, and a copy of P for a checkpoint. */
  @ParameterizedTest
  @CsvSource({"steps, 10", "copy_covariances, 0"})
  void shouldContinueOnProcessorsWhenTheGpuFails(String kernel, int launches) throws IOException {
    List<Long> expected = train(init("processors"), 4, null, "");
    List<String> warnings = new ArrayList<>();
    FragileBackend.failAfter(kernel, launches);
    List<Long> digests = train(init("gpu"), 4, null, FragileBackend.NAME, new TrainingListener() {
      @Override
      public void warn(String message) {
        warnings.add(message);
      }
    });
    assertThat(digests).isEqualTo(expected);
    assertThat(warnings).filteredOn(warning -> !warning.startsWith("guided_loops")).satisfiesExactly(
        failure -> assertThat(failure)
            .startsWith("GPU 0 (interpreter) has failed: a kernel failed: CUDA_ERROR_ILLEGAL_ADDRESS; continuing from the last checkpoint"),
        fallback -> assertThat(fallback).startsWith("processors are used: GPU 0 (interpreter) has failed"));
  }

  /** The second node has a GPU, which fails in the second case. */
  @ParameterizedTest
  @CsvSource({"1000000, 1", "30, 0"})
  void shouldTrainOnNodesOfBothKinds(int launches, int gpusLeft) throws Exception {
    List<Long> expected = train(init("processors"), 3, null, "");
    init("root/data");
    FragileBackend.failAfter(launches);
    System.setProperty(Backend.PROPERTY, FragileBackend.NAME);
    try (TestCluster cluster = new TestCluster(folder.resolve("root"), folder.resolve("token"))) {
      TestNode first = cluster.start("node1", Map.of("min-nodes", 2));
      cluster.start("node2", Map.of("min-nodes", 2, "gpus", 1, "threads-per-gpu", 1));
      String run = TestCluster.submit(first, "data", 3);
      RunView view =
          Awaitility.await().atMost(TIMEOUT).until(() -> TestCluster.run(first, run), ended -> ended.state() == RunState.COMPLETED);
      assertThat(view.progress().lastLoopResult().digest()).isEqualTo(HexFormat.of().toHexDigits(expected.getLast()));
      assertThat(view.progress().recoveries()).isEqualTo(1 - gpusLeft);
      List<NodeView> nodes = ((ControlProtocol.Nodes) TestCluster.ask(first, ControlProtocol.ListNodes::new)).nodes();
      assertThat(nodes).extracting(node -> node.capacity().usedGpus()).containsExactly(0, gpusLeft);
    }
  }
}
