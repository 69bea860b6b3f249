package io.entrain.cluster.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.cluster.SmallNetwork;
import io.entrain.cluster.node.TestCluster;
import io.entrain.cluster.node.TestCluster.TestNode;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.Requester;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.files.Json;
import io.entrain.job.JobContext;
import io.entrain.job.JobListener;
import io.entrain.job.PerturbJob;
import io.entrain.job.TestJob;
import io.entrain.job.sweep.SweepJob;
import io.entrain.metrics.SpikeFormat;
import io.entrain.perturbation.TimeOrigin;
import io.entrain.sweep.SweptParameter;
import io.entrain.training.TestOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs jobs on two nodes of this process, and compares their files with those of the same jobs without a cluster. */
class JobsOnShardsIT {
  @TempDir
  Path folder;

  private JobResult complete(TestNode node, String directory, Job job) throws Exception {
    ControlProtocol.Reply reply = TestCluster
        .ask(node, replyTo -> new ControlProtocol.Submit(job.command(), directory, RunOptions.of(job), 0, 2, Requester.CLUSTER, replyTo));
    assertThat(reply).isInstanceOf(ControlProtocol.Submitted.class);
    String run = ((ControlProtocol.Submitted) reply).run().id();
    RunView view = Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> TestCluster.run(node, run), now -> now.state().ended());
    assertThat(view.state()).as(view.progress().reason()).isEqualTo(RunState.COMPLETED);
    ControlProtocol.Events events =
        (ControlProtocol.Events) TestCluster.ask(node, replyTo -> new ControlProtocol.GetEvents(run, 0, 1000, 0, replyTo));
    assertThat(events.events())
        .anyMatch(event -> event.text().matches("the job has started on b|epoch .* a \\(neurons .* b \\(neurons .*"));
    return Json.read(new ObjectMapper().readTree(JobResult.file(folder.resolve("root").resolve(directory), run).toFile()), JobResult.class);
  }

  private static void assertSameFiles(Path actual, Path expected, String pattern, int count) throws IOException {
    assertThat(FileTree.of(expected).files().stream().map(FileTree.Entry::name).filter(name -> name.matches(pattern))).hasSize(count)
        .allSatisfy(name -> assertThat(actual.resolve(name)).hasSameBinaryContentAs(expected.resolve(name)));
  }

  @Test
  void shouldTestPerturbAndSweepWithTheBitsOfOneProcess() throws Exception {
    Path remote = folder.resolve("root/net");
    Path local = folder.resolve("net");
    for (Path directory : List.of(remote, local)) {
      SmallNetwork.trainLocally(SmallNetwork.init(directory, "LX = 4\nwpX = 1\n"), 3);
      Files.writeString(directory.resolve("changes.csv"), "silence,drive,cut\n25%,,\n,1:20: 0.3,\n,,from.neuron < 40\n");
    }
    JobContext alone = JobContext.local(1, JobListener.NONE);
    TestJob.Result test =
        TestJob.run(new TestJob.Request(local, 10, null, null, new TestOptions.SpikeOutput(null, SpikeFormat.SONATA)), alone);
    PerturbJob.run(
        new PerturbJob.Request(local, null, null, null, TimeOrigin.ALIGNMENT_EVENT, local.resolve("changes.csv"), 3, 0, null, null, null),
        alone);
    SweepJob.run(new SweepJob.Request(local, List.of(SweptParameter.seeds(3)), 2, 2, null, false), alone);

    try (TestCluster cluster = new TestCluster(folder.resolve("root"), folder.resolve("token"))) {
      TestNode node = cluster.start("a", Map.of("shards", 2, "links.spin", "0s"));
      cluster.start("b", Map.of("links.spin", "0s"));
      assertThat(complete(node, "net", new Job.Test(10, null, null, "all", null, true, null))).isEqualTo(JobResult.Tested.of(test));
      complete(node, "net", new Job.Perturb(Map.of(), "net/changes.csv", null, null, 3, 0, null, null, true, null));
      assertThat(complete(node, "net", new Job.Sweep(List.of(), 3, 2, 2, null)))
          .isInstanceOfSatisfying(JobResult.Swept.class, swept -> assertThat(swept.networks()).hasSize(3));
    }
    assertSameFiles(remote, local, "(test|spikes)\\.h5", 2);
    assertSameFiles(remote, local, "perturbations/.*\\.h5", 3);
    assertSameFiles(remote, local, "sweep/.*(test\\.h5|sweep\\.csv)", 4);
  }
}
