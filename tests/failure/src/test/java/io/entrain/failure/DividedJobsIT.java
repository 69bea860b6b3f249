package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.files.Directories;
import io.entrain.training.RemoteTrials;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests jobs whose sessions and trials three nodes share, while nodes and processes fail. */
class DividedJobsIT {
  private static final int SESSIONS = 8;
  private static final String DESIGN = "-Dentrain.fit.design=min_subnetwork_neurons=10,max_test_trials=60";
  private static final List<String> FIT = List.of("fit", Laptop.RECORDING, "--seed", "3", "-n", "2");
  private static final String MANY_TRIALS = "3000";
  private static final Pattern CALIBRATION = Pattern.compile("calibrating \\((day\\d)\\) has started on (node\\d)");
  private static final Pattern FOLD = Pattern.compile("fold\\S+ has started on node(\\d)");

  @TempDir
  Path folder;

  private record Start(String session, String node) {}

  private static List<Start> starts(ProcessCluster cluster, String run) {
    return CALIBRATION.matcher(cluster.events(run)).results().map(found -> new Start(found.group(1), found.group(2))).toList();
  }

  /** The process that gets the first fold is suspended until another node has one, or it could fit all of them. */
  @Test
  @ExtendWith(ThreeNodes.class)
  @ResourceLock(ThreeNodes.ONE_CLUSTER)
  void shouldCrossValidateOnTwoNodesAsInOneProcess(ProcessCluster cluster) throws IOException {
    Laptop laptop = new Laptop(folder, cluster);
    List<String> command = List.of("cross-validate", Laptop.RECORDING, "-n", "5", "--no-couplings");
    String run = laptop.submit(command, "small-study", 0, "--nodes", "2");
    List<Integer> busy = Patience.await("the first fold").until(() -> nodesWithFolds(cluster, run), nodes -> !nodes.isEmpty());
    NodeProcess first = cluster.node(busy.getFirst());
    first.signalJob("STOP");
    Patience.await("a fold on another node").until(() -> nodesWithFolds(cluster, run).size() == 2);
    first.signalJob("CONT");

    assertThat(cluster.awaitState(run, "completed", "failed").path("state").asText()).as(cluster.events(run)).isEqualTo("completed");
    laptop.run(command, "local");
    assertThat(cluster.root().resolve("small-study/cross-validation.csv"))
        .hasSameBinaryContentAs(folder.resolve("local/cross-validation.csv"));
  }

  private static List<Integer> nodesWithFolds(ProcessCluster cluster, String run) {
    return FOLD.matcher(cluster.events(run)).results().map(found -> Integer.valueOf(found.group(1))).distinct().toList();
  }

  @ParameterizedTest(name = "the leading node is killed: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void shouldFitAsInOneProcessAndRepeatNoFinishedSession(boolean leader) throws IOException {
    try (ProcessCluster cluster = ProcessCluster.of(folder.resolve("cluster"), 3, List.of(DESIGN))) {
      Laptop laptop = new Laptop(folder.resolve("laptop"), cluster);
      laptop.poolCoupledSessions(SESSIONS);
      int leading = cluster.leader();
      String run = Laptop.idOf(laptop.run(FIT, "divided", "--submit", "--nodes", "3"));
      List<Start> before = Patience.await("a second node to calibrate, and a session to be finished").pollInterval(Duration.ofMillis(50))
          .until(() -> starts(cluster, run), all -> all.size() > 3 && all.stream().map(Start::node).distinct().count() > 1);
      String first = cluster.events(run).replaceFirst("(?s).*?the job has started on (node\\d).*", "$1");
      String further = before.stream().map(Start::node).filter(node -> !node.equals(first)).toList().getLast();
      NodeProcess killed = cluster.node(leader ? leading : Integer.parseInt(further.substring("node".length())));
      killed.kill();
      killed.start().awaitUp();
      assertThat(cluster.awaitState(run, "completed", "failed").path("state").asText()).as(cluster.events(run)).isEqualTo("completed");

      // A node has one thread, so it has finished a session when it begins the next one.
      List<String> finished = IntStream.range(0, before.size())
          .filter(i -> before.stream().skip(i + 1).anyMatch(later -> later.node.equals(before.get(i).node)))
          .mapToObj(i -> before.get(i).session).toList();
      assertThat(finished).isNotEmpty();
      assertThat(starts(cluster, run)).extracting(Start::session).as(cluster.events(run)).containsOnlyOnceElementsOf(finished);
      laptop.entrain("fetch", "divided");
      laptop.useOption(DESIGN);
      laptop.run(FIT, "local");
      laptop.assertSameResults("divided", "local");
    }
  }

  @Test
  @ExtendWith(ThreeNodes.class)
  @Tag("slow")
  void shouldPerturbAsInOneProcessAlthoughFurtherProcessesAreKilledAndHang(ProcessCluster cluster) throws IOException {
    Laptop laptop = new Laptop(folder, cluster);
    laptop.run(Laptop.FIT, "divided");
    String run = Laptop.idOf(laptop.run(Laptop.PERTURB, "divided", "-n", MANY_TRIALS, "--submit", "--nodes", "3"));
    Patience.await("a process on node2").until(() -> cluster.events(run).contains("the job has started on node2"));
    Patience.await("three processes").until(() -> cluster.nodes().stream().allMatch(NodeProcess::hasJob));
    cluster.node(2).signalJob("KILL");
    awaitResultOfFurtherProcess(cluster.root().resolve("divided"));
    cluster.node(2).signalJob("STOP");
    cluster.node(3).signalJob("STOP");

    assertThat(cluster.awaitState(run, "completed", "failed").path("state").asText()).as(cluster.events(run)).isEqualTo("completed");
    assertThat(cluster.events(run)).contains("the process of the job on node2 was killed, probably", "was killed, because it hung");
    laptop.entrain("fetch", "divided", "--to", "fetched");
    laptop.run(Laptop.PERTURB, "divided", "-n", MANY_TRIALS);
    laptop.assertSameResults("fetched", "divided");
  }

  @Test
  @ExtendWith(ThreeNodes.class)
  @Tag("slow")
  void shouldLeaveNoFilesOfTheTasksOfACancelledJob(ProcessCluster cluster) throws IOException {
    Laptop laptop = new Laptop(folder, cluster);
    laptop.run(Laptop.FIT, "cancelled");
    String run = Laptop.idOf(laptop.run(Laptop.PERTURB, "cancelled", "-n", "200000", "--submit", "--nodes", "3"));
    Path directory = cluster.root().resolve("cancelled");
    awaitResultOfFurtherProcess(directory);
    cluster.operate(run, "cancel", "cancelled");
    Patience.await("the end of all processes").until(() -> cluster.nodes().stream().noneMatch(NodeProcess::hasJob));
    Patience.await("the removal")
        .until(() -> Directories.names(directory).stream().noneMatch(name -> name.startsWith(RemoteTrials.FOLDER)));
  }

  private static void awaitResultOfFurtherProcess(Path directory) {
    Path trials = directory.resolve(RemoteTrials.FOLDER);
    Patience.await("a result of a further process").until(
        () -> Directories.names(trials).stream().flatMap(batch -> Directories.names(trials.resolve(batch)).stream())
            .anyMatch(name -> name.startsWith("result-")));
  }
}
