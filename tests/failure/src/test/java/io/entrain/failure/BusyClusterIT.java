package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.training.LearningCurveFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the tasks of a job survive other runs, and the faults of single nodes. */
@Tag("slow")
class BusyClusterIT {
  private static final int FOLDS = 4;

  @TempDir
  Path folder;

  private final List<String> smallRuns = new ArrayList<>();

  @Test
  void shouldCrossValidateWhileNodesAreTakenKilledAndFrozen() throws IOException {
    crossValidate(1, true);
  }

  @Test
  void shouldDoTheSameWithManyTasks() throws IOException {
    crossValidate(3, false);
  }

  /** {@code holdBack}: whether the task on node1 is suspended at first, so that it leaves the few others to node2. */
  private void crossValidate(int seeds, boolean holdBack) throws IOException {
    try (ProcessCluster cluster = ProcessCluster.of(folder.resolve("cluster"), 3, List.of("-Dentrain.node.grace=10m"))) {
      Laptop laptop = new Laptop(folder.resolve("laptop"), cluster);
      List<String> command = List.of("cross-validate", Laptop.RECORDING, "-n", "5", "--no-couplings", "--seeds", String.valueOf(seeds));
      String run = laptop.submit(command, "study", 0);
      awaitStarts(cluster, run, 1, 1);
      if (holdBack) {
        cluster.node(1).signalJob("STOP");
      }
      awaitStarts(cluster, run, 3, 1);
      cluster.node(3).signalJob("STOP");
      takeAndKillSecondNode(cluster, run);
      cluster.node(1).signalJob("CONT");
      cluster.node(3).suspend();
      for (int done = 1; done < FOLDS * seeds; done++) {
        awaitWhileRunsArrive(cluster, run, "fold.* is done \\(" + done + " of .*");
      }
      awaitWhileRunsArrive(cluster, run, "study/.* is in use by process \\d+ on node3 .*");
      assertThat(laptop.entrain("status", run)).contains("running tasks", " of " + FOLDS * seeds + " done", "started ");
      cluster.node(3).signalJob("CONT");
      cluster.node(3).resume();
      awaitWhileRunsArrive(cluster, run, "the run is completed");

      assertNoWorkWasRepeated(events(cluster, run), FOLDS * seeds);
      cluster.assertCompletedLikeReference(smallRuns.getLast(), "small" + (smallRuns.size() - 1), 1);
      laptop.run(command, "local");
      assertThat(cluster.root().resolve("study/cross-validation.csv"))
          .hasSameBinaryContentAs(folder.resolve("laptop/local/cross-validation.csv"));
    }
  }

  private void takeAndKillSecondNode(ProcessCluster cluster, String run) throws IOException {
    awaitStarts(cluster, run, 2, 1);
    submitSmallRun(cluster);
    cluster.awaitState(smallRuns.getLast(), "running", "completed");
    assertThat(cluster.events(run)).contains("it gives up node2 for run " + smallRuns.getLast());
    awaitStarts(cluster, run, 2, starts(cluster, run, 2) + 1);
    cluster.node(2).kill();
    cluster.node(2).start().awaitUp();
    awaitWhileRunsArrive(cluster, run, "fold.*: node node2 was lost.*");
  }

  private static void assertNoWorkWasRepeated(List<String> events, int tasks) {
    List<String> done = events.stream().filter(text -> text.matches("\\S+ is done .*")).map(text -> text.split(" ", 2)[0]).toList();
    assertThat(done).as("%s", events).hasSize(tasks).doesNotHaveDuplicates();
    assertThat(events).filteredOn(text -> text.startsWith("Fitted ")).doesNotHaveDuplicates();
    for (String task : done) {
      String history = events.stream().filter(text -> text.startsWith(task + " ")).map(text -> text.substring(task.length()))
          .collect(Collectors.joining());
      assertThat(history).as("%s may start again only after it was on a disturbed node", task)
          .matches("( has started on node[23])*( has started on node1)? is done [^)]*\\)");
    }
  }

  @Test
  void shouldSaveASweepIfItsNodeAndItsProcessAreTerminatedTogether() throws IOException {
    try (ProcessCluster cluster = ProcessCluster.withPorts(folder, ProcessCluster.freePorts(1))) {
      NodeProcess node = cluster.prepareOn(cluster.root());
      cluster.startAll();
      Path data = cluster.writeParameters("swept");
      String job = "{\"directory\": \"%s\", \"settings\": {\"job\": {\"kind\": \"sweep\", \"loops\": 1000000}}}";
      cluster.api().post("/api/v1/runs", "sweep", job.formatted(cluster.root().relativize(data)));
      Path network = data.resolve("sweep/seed=1");
      Patience.await("some loops").until(() -> LearningCurveFile.read(network).size() > 3);
      node.signalJob("TERM");
      node.terminate();
      node.awaitExit();
      assertThat(network.resolve("ckpt" + LearningCurveFile.read(network).getLast().loop() + ".json")).exists();
    }
  }

  private void submitSmallRun(ProcessCluster cluster) throws IOException {
    smallRuns.add(cluster.submitOn(1, -5, "small" + smallRuns.size(), 1));
  }

  /** Waits for an event of a run, and submits another small run whenever the last one is complete. */
  private void awaitWhileRunsArrive(ProcessCluster cluster, String run, String pattern) {
    Patience.await(pattern).pollInterval(Duration.ofSeconds(3)).until(() -> {
      assertThat(cluster.api().run(run).path("state").asText()).as(cluster.events(run)).isIn("running", "recovering", "completed");
      if (cluster.api().run(smallRuns.getLast()).path("state").asText().equals("completed")) {
        submitSmallRun(cluster);
      }
      return events(cluster, run).stream().anyMatch(text -> text.matches(pattern));
    });
  }

  private static void awaitStarts(ProcessCluster cluster, String run, int node, long count) {
    Patience.await("task " + count + " on node" + node).until(() -> starts(cluster, run, node) >= count);
  }

  private static long starts(ProcessCluster cluster, String run, int node) {
    return events(cluster, run).stream().filter(text -> text.matches("fold\\S+ has started on node" + node)).count();
  }

  private static List<String> events(ProcessCluster cluster, String run) {
    return cluster.api().get("/api/v1/runs/" + run + "/events").body().path("events").findValuesAsText("text");
  }
}
