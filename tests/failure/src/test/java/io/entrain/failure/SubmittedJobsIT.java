package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests fits, tests and perturbations that a client submits who cannot see the root. */
@ExtendWith(ThreeNodes.class)
class SubmittedJobsIT {
  /** The first checkpoint follows loop 10. */
  private static final int INTERRUPTED_LOOP = 12;
  private static final int ENDLESS = 100_000;

  @TempDir
  Path folder;

  @Test
  @ResourceLock(ThreeNodes.ONE_CLUSTER)
  void shouldGiveTheResultsOfALocalFit(ProcessCluster cluster) throws IOException {
    Laptop laptop = new Laptop(folder, cluster);
    List<String> fit = List.of("fit", Laptop.RECORDING, "--seed", "3", "-n", "5", "--no-couplings", "--format", "svg");
    laptop.run(fit, "small-fit", "--submit", "--wait");
    laptop.entrain("fetch", "small-fit");
    laptop.run(fit, "local");
    laptop.assertSameResults("small-fit", "local");
  }

  @Test
  @Tag("slow")
  void shouldGiveTheResultsOfLocalCommandsAfterTheLossOfTheNodeOfAFit(ProcessCluster cluster) throws IOException {
    Laptop laptop = new Laptop(folder, cluster);
    String other = cluster.submitOn(1, 0, "other", ENDLESS); // takes the first node, so that the job gets another than in the next test
    cluster.awaitLoop(other, 1);
    String run = laptop.submit(Laptop.FIT, "by-command", 0);
    cluster.awaitState(run, "running");
    cluster.operate(other, "cancel", "cancelled");
    killNodeOf(cluster, run);
    assertThat(laptop.entrain("logs", run)).contains("[4/4] Compared them with the recording", "Figure   by-command/typical-neurons.pdf");
    laptop.entrain("fetch", "by-command");
    laptop.run(Laptop.FIT, "local");
    laptop.assertSameResults("by-command", "local");

    laptop.run(Laptop.TEST, "by-command", "--submit");
    String verdicts = laptop.run(Laptop.PERTURB, "by-command", "--submit", "--wait");
    laptop.entrain("fetch", "by-command");
    laptop.run(Laptop.TEST, "local");
    String local = laptop.run(Laptop.PERTURB, "local").replace("local/", "by-command/");
    assertThat(verdicts).contains(local.lines().filter(line -> !line.startsWith("... ")).toList());
    laptop.assertSameResults("by-command", "local");
  }

  @Test
  @Tag("slow")
  void shouldCrossValidateAsOnTheLaptopAfterTheLossOfTheNode(ProcessCluster cluster) throws IOException {
    Laptop laptop = new Laptop(folder, cluster);
    String connect = "import entrain_client as entrain; cluster = entrain.connect(); ";
    String run = laptop.python(connect + "print(cluster.submit_cross_validation('study', 'session.h5', nloops=10).name)").strip();
    Patience.await("the first fit to be calibrated").until(() -> Files.exists(cluster.root().resolve("study/fold1-seed1/param.json")));
    killHolderOf(cluster, run);
    assertThat(cluster.events(run)).as("all nodes share the folds").contains("started on node1", "started on node2", "started on node3");
    laptop.run(Laptop.PERTURB, "study", "--submit", "--wait");
    laptop.entrain("fetch", "study");
    laptop.entrain("cross-validate", "local", Laptop.RECORDING, "-n", "10");
    laptop.run(Laptop.PERTURB, "local");
    laptop.assertSameResults("study/fold4-seed1", "local/fold4-seed1");
    assertThat(folder.resolve("study/cross-validation.csv")).hasSameBinaryContentAs(folder.resolve("local/cross-validation.csv"));
  }

  @Test
  @Tag("slow")
  void shouldDoTheSameFromPython(ProcessCluster cluster) throws IOException {
    Laptop laptop = new Laptop(folder, cluster);
    String connect = "import entrain_client as entrain\ncluster = entrain.connect()\n";
    String run = laptop.python(connect + "print(cluster.submit_fit('by-python', 'session.h5', seed=3, nloops=30).name)").strip();
    killNodeOf(cluster, run);
    laptop.python(connect + "cluster.run('" + run + "').fetch()");
    laptop.run(Laptop.FIT, "local");
    laptop.assertSameResults("by-python", "local");

    laptop.python(
        connect + """
            cluster.submit_test("by-python", 30)
            run = cluster.submit_perturb("by-python", silence="25%", during_s=(0.1, 0.3))
            run.wait()
            assert any("VERDICT" in event.text for event in run.events())
            assert run.result().effects[0].group == "others"
            run.fetch()
            """);
    laptop.run(Laptop.TEST, "local");
    laptop.run(Laptop.PERTURB, "local");
    laptop.assertSameResults("by-python", "local");
  }

  @Test
  @Tag("slow")
  void shouldContinueAFitAfterAPauseAStopAndTheLossOfTheLeadingNode(ProcessCluster cluster) throws IOException {
    Laptop laptop = new Laptop(folder, cluster);
    String run = laptop.submit(Laptop.FIT, "interrupted", 0);
    cluster.awaitState(run, "running");
    cluster.operate(run, "pause", "paused");
    cluster.operate(run, "resume", "running");
    cluster.awaitLoop(run, 2);
    cluster.operate(run, "stop", "stopped");
    assertThat(cluster.api().operate(run, "resume").status()).isEqualTo(202);
    cluster.awaitState(run, "running");
    cluster.node(cluster.leader()).kill();
    assertThat(cluster.awaitState(run, "completed", "failed").path("reason").asText()).isEmpty();
    laptop.entrain("fetch", "interrupted");
    laptop.run(Laptop.FIT, "local");
    laptop.assertSameResults("interrupted", "local");
  }

  @Test
  @Tag("slow")
  void shouldRunTheNextJobInTheSameProcessWithTheResultsOfANewOne(ProcessCluster cluster) throws IOException {
    Laptop laptop = new Laptop(folder, cluster);
    laptop.run(Laptop.FIT, "reused");
    laptop.run(Laptop.PERTURB, "reused", "-n", "4", "--submit", "--wait");
    List<Long> first = cluster.node(1).jobProcesses();
    laptop.run(Laptop.PERTURB, "reused", "--submit", "--wait");
    assertThat(cluster.node(1).jobProcesses()).hasSize(1).isEqualTo(first);
    laptop.entrain("fetch", "reused", "--to", "fetched");
    laptop.run(Laptop.PERTURB, "reused");
    laptop.assertSameResults("fetched", "reused");

    cluster.assertCompletedLikeReference(cluster.submitOn(3, 0, "shards", 2), "shards", 2);
    assertThat(cluster.node(1).hasJob()).as("shards get the memory").isFalse();
  }

  /** Kills the node that trains a fit, and waits until another one has completed it. */
  private static void killNodeOf(ProcessCluster cluster, String run) {
    cluster.awaitLoop(run, INTERRUPTED_LOOP);
    killHolderOf(cluster, run);
  }

  private static void killHolderOf(ProcessCluster cluster, String run) {
    JsonNode holder = cluster.api().get("/api/v1/nodes").body().path("nodes").valueStream()
        .filter(node -> node.path("run").asText().equals(run)).findFirst().orElseThrow();
    cluster.nodes().stream().filter(node -> node.name().equals(holder.path("name").asText())).forEach(NodeProcess::kill);
    JsonNode view = cluster.awaitState(run, "completed", "failed");
    assertThat(view.path("state").asText()).as("%s", view).isEqualTo("completed");
    assertThat(view.path("recoveries").asInt()).isPositive();
  }
}
