package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static picocli.CommandLine.populateCommand;

import io.entrain.cli.output.ExitCode;
import io.entrain.client.ClusterClient;
import io.entrain.client.ClusterRun;
import io.entrain.client.Submission;
import io.entrain.cluster.job.JobResult;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.transfer.CheckpointHistory;
import io.entrain.cluster.transfer.FileTree;
import io.entrain.cluster.transfer.Parts;
import io.entrain.files.HeldResults;
import io.entrain.request.InitRequest;
import io.entrain.request.TestRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** People with personal tokens whose directories are outside of the root of a node in this JVM. */
@DisabledOnOs(OS.WINDOWS)
class RemoteClientIT {
  @TempDir
  static Path host;
  private static LabNode node;

  @TempDir
  Path laptop;

  @BeforeAll
  static void start() throws IOException {
    node = new LabNode(host);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static CommandRun as(String person, int code, Object... words) {
    return node.as(person, code, words);
  }

  private static CommandRun anna(Object... words) {
    return as("anna", ExitCode.OK, words);
  }

  private Path initialised(String name) throws IOException {
    Path directory = TinyNetwork.in(laptop.resolve(name), "");
    CommandRun.succeed("init", directory, "--threads", 1);
    return directory;
  }

  @Test
  void shouldFetchWhatALocalTrainingGives() throws IOException {
    Path sent = initialised("sent");
    byte[] large = new byte[Parts.BYTES + 1];
    new SplittableRandom(1).nextBytes(large);
    Files.write(Files.createDirectory(sent.resolve("my notes")).resolve("a+b&c.bin"), large);
    assertThat(anna("submit", sent, "-n", 3, "--nodes", 1, "--wait").err()).contains("to the cluster as sent");
    assertThat(anna("status", "sent").out()).containsPattern("owner +anna").containsPattern("nodes +1");

    Path copy = laptop.resolve("copy");
    assertThat(as("reader", ExitCode.NOT_AUTHORISED, "fetch", "@anna/sent", "--to", copy).err()).contains("belongs to anna", "share");
    assertThat(copy).doesNotExist();
    anna("share", "sent", "reader");
    as("reader", ExitCode.OK, "fetch", "@anna/sent", "--to", copy);
    assertThat(copy.resolve("my notes/a+b&c.bin")).hasBinaryContent(large);
    CommandRun.succeed("train", sent, "-n", 3, "--threads", 1);
    assertThat(CommandRun.succeed("verify", copy, sent).strip()).endsWith("identical");
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"test, test.h5", "init, param.json"})
  void shouldLetAJobWaitForACommandInItsDirectoryAndNameIt(String command, String result) throws IOException {
    Path data = TinyNetwork.in(node.root().resolve("turns-" + command), "");
    boolean tests = command.equals("test");
    if (tests) {
      CommandRun.succeed("init", data, "--threads", 1);
    }
    String name = data.getFileName().toString();
    try (HeldResults local = new HeldResults()) {
      local.hold(List.of(tests ? HeldResults.Name.resultsIn(data) : HeldResults.Name.of(data)), _ -> {}, () -> true);
      as("token", ExitCode.OK, command, data, "--submit");
      String waiting = "is in use by process " + ProcessHandle.current().pid();
      Awaitility.await().atMost(Duration.ofMinutes(5))
          .until(() -> as("token", ExitCode.OK, "logs", name).out().contains(waiting) || Files.exists(data.resolve(result)));
      assertThat(data.resolve(result)).doesNotExist();
    }
    Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> as("token", ExitCode.OK, "status", name).out().contains("completed"));
    assertThat(data.resolve(result)).exists();
  }

  @Test
  void shouldFetchWhatALocalTestGives() throws IOException {
    Path data = initialised("tested");
    assertThat(anna("test", data, "-n", 2, "-i", "1:4", "--no-plot", "--submit", "--wait").out())
        .contains("\ncondition 1: 2 trials of the network with initial weights", "\nwrote tested/test.h5");
    assertThat(anna("list").out()).containsPattern("completed +test .* tested");
    Path copy = laptop.resolve("copy");
    anna("fetch", "tested", "--to", copy);
    CommandRun.succeed("test", data, "-n", 2, "-i", "1:4", "--no-plot");
    assertThat(copy.resolve("test.h5")).hasSameBinaryContentAs(data.resolve("test.h5"));
    assertThat(as("anna", ExitCode.FAILED, "test", data, "-r", 7, "--submit", "--wait").out()).contains("checkpoint");
    assertThat(as("anna", ExitCode.BAD_INPUT, "test", data, "--wait").err()).contains("--wait: needs --submit");
  }

  @Test
  @Tag("slow")
  void shouldSendAFileOnceAndNotMistakeItForAnotherOfItsName() throws IOException {
    Path data = initialised("perturbed");
    Path table = laptop.resolve("rows.csv");
    for (String row : List.of("first", "second", "first")) {
      Files.writeString(table, "name,silence\n" + row + ",10%\n");
      anna("perturb", data, "--perturbations", table, "-n", 2, "--no-plot", "--submit", "--wait");
      assertThat(host.resolve("root/@anna/perturbed/perturbations/" + row + ".h5")).exists();
    }
    try (Stream<Path> folders = Files.list(host.resolve("root/@anna"))) {
      assertThat(folders.filter(folder -> Files.exists(folder.resolve("rows.csv")))).hasSize(2);
    }
  }

  @Test
  void shouldChangeOnlyItsOwnRunsWithAPersonalToken() throws IOException {
    Path data = initialised("owned");
    as("reader", ExitCode.NOT_AUTHORISED, "submit", data);
    anna("submit", data, "-n", 100_000);
    assertThat(as("ben", ExitCode.NOT_AUTHORISED, "cancel", "@anna/owned").err()).contains("submitted by anna");
    as("ben", ExitCode.NOT_AUTHORISED, "priority", "@anna/owned", "--set", 1);
    as("anna", ExitCode.NOT_AUTHORISED, "drain", "n1");
    assertThat(as("anna", ExitCode.FAILED, "remove", "owned").err()).contains("is in use by run");
    as("chief", ExitCode.OK, "cancel", "@anna/owned");
    assertThat(anna("list").out()).containsPattern("anna \\(cancelled by chief\\) +owned");
    assertThat(anna("logs", "owned").out()).contains("(by anna)", "cancelled (by chief)");
  }

  @Test
  void shouldSendANewerCheckpointAndFetchWithoutLosingAnything() throws IOException {
    Path data = initialised("twice");
    anna("submit", data, "-n", 1, "--wait");
    anna("fetch", "twice", "--to", data);
    Files.writeString(data.resolve("entrain.conf"), "# a comment\n", StandardOpenOption.APPEND);
    CommandRun.succeed("train", data, "--until", 3, "--threads", 1);
    assertThat(as("anna", ExitCode.FAILED, "fetch", "twice", "--to", data).err()).contains("up to loop 3", "at loop 1");

    CommandRun continued = anna("submit", data, "-n", 3, "-r", "latest", "--checkpoint-loops", 1, "--wait");
    assertThat(continued.err()).contains("is at loop 3, and the cluster's copy at loop 1: sent the newer checkpoint");
    assertThat(anna("submit", data, "--until", 6, "--wait").err()).contains("which is at loop 6 (yours: 3)");
    assertThat(anna("fetch", "twice", "--to", data).err()).contains("earlier-");
    assertThat(CheckpointHistory.newest(data).orElseThrow().loop()).isEqualTo(6);
    assertThat(FileTree.of(data).files()).extracting(FileTree.Entry::name).anyMatch(name -> name.matches("earlier-./ckpt3.json"));
    assertThat(data.resolve("entrain.conf")).content().endsWith("# a comment\n");
    String first = continued.out().split(" ", 3)[1];
    assertThat(anna("fetch", first, "--to", data).err()).contains("the later run", "has changed the directory");

    Files.writeString(data.resolve("events.jsonl"), "mine");
    anna("submit", data, "--until", 6, "--wait");
    assertThat(as("anna", ExitCode.FAILED, "fetch", "twice", "--to", data).err()).contains("(events.jsonl); allow this with --replace");
    anna("fetch", "twice", "--to", data, "--replace");
    assertThat(as("anna", ExitCode.FAILED, "fetch", "twice", "--to", laptop, "--replace").err()).contains("nor a data directory");
    assertThat(as("anna", ExitCode.FAILED, "fetch", "twice", "--to", host.resolve("root/@anna/twice")).err()).contains("in the root");
  }

  @Test
  void shouldKeepTheDirectoriesAndKeysOfPeopleApart() throws IOException {
    Path data = TinyNetwork.in(laptop.resolve("common"), "");
    assertThat(as("anna", ExitCode.BAD_INPUT, "submit", data).err()).contains("is not initialised");
    anna("submit", data, "-n", 1, "--init", "--wait", "--key", "monday");
    Path other = TinyNetwork.in(laptop.resolve("ben/common"), "seed = 12");
    assertThat(as("anna", ExitCode.FAILED, "submit", other, "--init").err()).contains("differ in entrain.conf", "--as");
    as("ben", ExitCode.BAD_INPUT, "submit", "common");
    as("ben", ExitCode.FAILED, "fetch", "common", "--to", laptop.resolve("copy"));
    as("ben", ExitCode.OK, "submit", other, "-n", 1, "--init", "--wait", "--key", "monday");
    assertThat(as("chief", ExitCode.FAILED, "fetch", "@anna/common", "--to", other, "--replace").err()).contains("another network");
    assertThat(host.resolve("root/@anna/common/entrain.conf")).hasSameTextualContentAs(data.resolve("entrain.conf"));
    assertThat(host.resolve("root/@ben/common/entrain.conf")).hasSameTextualContentAs(other.resolve("entrain.conf"));

    for (Object name : List.of("@anna/common", "./@anna/common", host.resolve("root/@anna/common"))) {
      assertThat(as("ben", ExitCode.NOT_AUTHORISED, "submit", name).err()).contains("belongs to anna");
    }
    as("ben", ExitCode.NOT_AUTHORISED, "share", "@anna/common", "ben");
    anna("share", "common", "ben");
    as("ben", ExitCode.OK, "submit", "@anna/common", "--until", 2, "--wait");
    as("ben", ExitCode.NOT_AUTHORISED, "remove", "@anna/common");
    assertThat(anna("directories").out()).containsPattern("\ncommon +[0-9.]+ .iB +ben").doesNotContain("@ben");
    assertThat(anna("directories", "--all").out()).contains("@ben/common");
    anna("share", "common", "ben", "--revoke");
    as("ben", ExitCode.NOT_AUTHORISED, "submit", "@anna/common");

    assertThat(anna("remove", "common").out()).contains("removed common and 2 runs");
    assertThat(host.resolve("root/@anna/common")).doesNotExist();
    assertThat(host.resolve("root/.entrain/removed")).isEmptyDirectory();
    assertThat(as("ben", ExitCode.OK, "list").out()).contains(" common").doesNotContain("@anna/common");
  }

  @Test
  void shouldKeepADirectoryWithoutOwnerOrOfTheClustersTokenPrivateUntilItIsShared() throws IOException {
    TinyNetwork.in(node.root().resolve("placed"), "");
    assertThat(as("ben", ExitCode.NOT_AUTHORISED, "submit", "placed", "-n", 1, "--init").err()).contains("'entrain share'");
    as("token", ExitCode.OK, "share", "placed", "ben");
    as("ben", ExitCode.OK, "submit", "placed", "-n", 1, "--init", "--wait");
    as("token", ExitCode.FAILED, "remove", "placed");
    as("token", ExitCode.OK, "submit", initialised("official"), "-n", 1, "--wait");
    as("ben", ExitCode.BAD_INPUT, "submit", "official");
    assertThat(as("ben", ExitCode.NOT_AUTHORISED, "submit", "@/official").err()).contains("the holder of the cluster's token");
    as("ben", ExitCode.NOT_AUTHORISED, "fetch", "@/official", "--to", laptop.resolve("copy"));
    as("reader", ExitCode.NOT_AUTHORISED, "fetch", "placed", "--to", laptop.resolve("copy"));
    as("token", ExitCode.OK, "share", "placed", "reader");
    assertThat(as("token", ExitCode.OK, "directories").out()).containsPattern("\nplaced .* ben, reader");
    as("reader", ExitCode.OK, "fetch", "placed", "--to", laptop.resolve("copy"));
  }

  @Test
  void shouldNotRunAJobWhoseInitialisationIsCancelled() throws IOException {
    String blocking = anna("submit", initialised("blocking"), "-n", 100_000).out().split(" ", 3)[1];
    ClusterClient cluster = ClusterClient.connect(List.of(node.address()), node.token("anna"), null);
    String data = initialised("waiting").toString();
    ClusterRun init = cluster.submit(data, Job.of(populateCommand(new InitRequest(), "net")), Submission.DEFAULT);
    ClusterRun test = cluster.submit(data, Job.of(populateCommand(new TestRequest(), "net", "-n=1", "--no-plot")), Submission.DEFAULT);
    init.cancel();
    assertThatThrownBy(test::awaitResult).hasMessageContaining("it has waited for run " + init.id() + ", which is cancelled");
    cluster.run(blocking).cancel();
    anna("resume", test.id());
    assertThat(test.awaitResult()).isInstanceOfSatisfying(JobResult.Tested.class, result -> assertThat(result.tasks()).hasSize(1));
  }

  @Test
  void shouldFetchThroughAConnectionThatBreaksAndTransferLittleTwice() throws IOException {
    Path data = initialised("far");
    byte[] large = new byte[3 * Parts.BYTES];
    new SplittableRandom(2).nextBytes(large);
    Files.write(data.resolve("large.bin"), large);
    anna("submit", data, "-n", 1, "--wait");
    Path copy = laptop.resolve("copy");
    try (Cable cable = new Cable(node.address().getPort())) {
      cable.cutAfter(3_000_000);
      anna("fetch", "far", "--to", copy, "--address", "http://127.0.0.1:" + cable.port());
      assertThat(copy.resolve("large.bin")).hasBinaryContent(large);
      long first = cable.bytes();
      assertThat(first).isBetween((long) large.length, large.length * 3L / 2);
      anna("fetch", "far", "--to", copy, "--address", "http://127.0.0.1:" + cable.port());
      assertThat(cable.bytes() - first).isLessThan(100_000);
    }
  }

  @Test
  @Tag("slow")
  void shouldSweepANetworkWhoseTargetsOnlyTheLaptopHas() throws IOException {
    Path data = TinyNetwork.in(laptop.resolve("swept"), "");
    Path targets = Files.copy(initialised("teacher").resolve("utarg.h5"), laptop.resolve("targets.h5"));
    CommandRun.succeed("init", data, "--targets", targets);
    anna("sweep", data, "--seeds", 2, "-n", 2, "--ntrials", 2, "--submit", "--wait");
    anna("fetch", "swept", "--to", laptop.resolve("copy"));
    CommandRun.succeed("sweep", data, "--seeds", 2, "-n", 2, "--ntrials", 2);
    assertThat(laptop.resolve("copy/sweep/sweep.csv")).hasSameTextualContentAs(data.resolve("sweep/sweep.csv"));
  }

  @Test
  void shouldSendNeitherLinksNorPlugins() throws IOException {
    Path data = TinyNetwork.in(laptop.resolve("refused"), "");
    Files.writeString(data.resolve("Mine.java"), "class Mine {}");
    assertThat(as("anna", ExitCode.BAD_INPUT, "submit", data, "--init").err()).contains("Mine.java: plugins cannot be sent");
    Files.createSymbolicLink(data.resolve("link"), data.resolve("entrain.conf"));
    assertThat(as("anna", ExitCode.BAD_INPUT, "submit", data, "--init").err()).contains("no links: link");
    assertThat(host.resolve("root/@anna/refused")).doesNotExist();
  }

  @Test
  @Tag("slow")
  void shouldSendAndFetchFromPython() throws IOException, InterruptedException {
    installCommand();
    runPython("test_cluster.TransferTest");
  }

  @Test
  @Tag("slow")
  @Timeout(3600)
  void shouldGiveEachOptionTheSameResultsHereSubmittedAndFromPython() throws IOException, InterruptedException {
    installCommand();
    runPython("test_options");
  }

  private void installCommand() throws IOException {
    String classes = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    String script =
        "#!/bin/sh\nexec '%s' -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED -cp '%s' %s \"$@\"\n"
            .formatted(ProcessHandle.current().info().command().orElseThrow(), classes, Main.class.getName());
    assertThat(Files.writeString(laptop.resolve("entrain"), script).toFile().setExecutable(true)).isTrue();
  }

  @Test
  void shouldConnectFromPythonWithoutTheEngine() throws IOException, InterruptedException {
    runPython("test_connection", "test_options.CoverageTest");
  }

  private void runPython(String... tests) throws IOException, InterruptedException {
    ProcessBuilder python = new ProcessBuilder("/usr/bin/python3", "-B", "-m", "unittest").redirectErrorStream(true);
    python.command().addAll(List.of(tests));
    python.environment().putAll(node.environment("anna"));
    python.environment().putAll(
        Map.of(
            "PYTHONPATH", Path.of("../python").toAbsolutePath() + ":" + Path.of("../python/tests").toAbsolutePath(), "ENTRAIN_HOME",
            laptop.toString()));
    Process process = python.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
