package io.entrain.cluster.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.SmallNetwork;
import io.entrain.cluster.node.TestCluster;
import io.entrain.cluster.node.TestCluster.TestNode;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.training.TrainOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class LargeMessagesIT {
  /** After a validation, each shard reports 3.4 kB of histograms. */
  private static final TrainOptions VALIDATED =
      new TrainOptions(2, 1, false, null, Duration.ofHours(1), 0, new TrainOptions.ValidationInterval(2, 2), null);

  @TempDir
  Path folder;

  @ParameterizedTest
  @CsvSource({"80, 256 KiB", "20, 32 KiB"})
  void shouldTrainOnAWorkerWhoseReportExceedsAFrame(int shards, String frame) throws Exception {
    Path root = Files.createDirectory(folder.resolve("root"));
    String parameters = "Ncells = %d\npree = 0.02\ndt = 0.5 ms\nrefrac = 0.5 ms\nsynaptic_delay = 10 ms\n".formatted(16 * shards);
    SmallNetwork.init(root.resolve("net"), parameters);
    long expected = SmallNetwork.trainLocally(SmallNetwork.init(folder.resolve("alone"), parameters), 2).getLast().digest();
    try (
        TestCluster cluster = new TestCluster(root, folder.resolve("token"), "akka.remote.artery.advanced.maximum-frame-size = " + frame)) {
      TestNode leader = cluster.start("a", Map.of("roles", List.of("controller")));
      cluster.start("b", Map.of("roles", List.of("worker"), "shards", shards, "links.spin", "0s"));
      String run = TestCluster.submit(leader, "net", new RunOptions(VALIDATED, 0));

      RunView view = Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> TestCluster.run(leader, run), now -> now.state().ended());

      assertThat(view.state()).as(view.progress().reason()).isEqualTo(RunState.COMPLETED);
      assertThat(view.progress().lastLoopResult().validation()).isNotNull();
      assertThat(view.progress().lastLoopResult().digest()).isEqualTo(HexFormat.of().toHexDigits(expected));
    }
  }
}
