package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.entrain.cluster.node.ApiServerFactory;
import io.entrain.cluster.node.EntrainNode;
import io.entrain.cluster.transfer.Parts;
import io.entrain.provenance.Release;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** People with personal tokens whose directories are outside of the root of a node in this JVM. */
@DisabledOnOs(OS.WINDOWS)
class RemoteClientIT {
  @TempDir
  static Path host;
  private static EntrainNode node;
  private static String address;

  @TempDir
  Path laptop;

  @BeforeAll
  static void start() throws IOException, InterruptedException, ExecutionException, TimeoutException {
    Path token = host.resolve("token");
    for (List<String> person : List.of(List.of("anna"), List.of("ben"), List.of("chief", "--all"), List.of("reader", "--read"))) {
      Stream<Object> options = Stream.of("--token", token, "--save", host.resolve(person.getFirst()));
      CommandRun.succeed(Stream.of(Stream.of("access"), person.stream(), options).flatMap(words -> words).toArray());
    }
    String root = Files.createDirectory(host.resolve("root")).toString();
    Map<String, Object> settings =
        Map.of("root", root, "token", token.toString(), "port", 0, "api-port", 0, "data-port", 0, "threads", 1, "name", "n1");
    node = EntrainNode.start(
        ConfigFactory.parseMap(settings).atPath("entrain.node"), Release.version(), ApiServerFactory::open, _ -> {});
    address = node.started().get(5, TimeUnit.MINUTES).membership().api();
  }

  @AfterAll
  static void stop() {
    node.leave();
    node.awaitEnd();
  }

  private static Map<String, String> environment(String person) {
    return Map.of("ENTRAIN_ADDRESS", address, "ENTRAIN_TOKEN", host.resolve(person).toString());
  }

  private static CommandRun as(String person, int code, Object... words) {
    CommandRun run = CommandRun.in(environment(person), words);
    assertThat(run.code()).as(run.out() + run.err()).isEqualTo(code);
    return run;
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
    as("reader", ExitCode.OK, "fetch", "sent", "--to", copy);
    assertThat(copy.resolve("my notes/a+b&c.bin")).hasBinaryContent(large);
    CommandRun.succeed("train", sent, "-n", 3, "--threads", 1);
    assertThat(CommandRun.succeed("verify", copy, sent).strip()).endsWith("identical");
  }

  @Test
  void shouldFetchWhatALocalTestGives() throws IOException {
    Path data = initialised("tested");
    assertThat(anna("test", data, "-n", 2, "-i", "1:4", "--no-plot", "--submit", "--wait").out())
        .contains("\ntask #1: 2 trials of the untrained network", "\nwrote tested/test.h5");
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
      assertThat(host.resolve("root/perturbed/perturbations/" + row + ".h5")).exists();
    }
    try (Stream<Path> folders = Files.list(host.resolve("root"))) {
      assertThat(folders.filter(folder -> Files.exists(folder.resolve("rows.csv")))).hasSize(2);
    }
  }

  @Test
  void shouldChangeOnlyItsOwnRunsWithAPersonalToken() throws IOException {
    Path data = initialised("owned");
    as("reader", ExitCode.NOT_AUTHORISED, "submit", data);
    anna("submit", data, "-n", 100_000);
    assertThat(as("ben", ExitCode.NOT_AUTHORISED, "cancel", "owned").err()).contains("submitted by anna");
    as("ben", ExitCode.NOT_AUTHORISED, "priority", "owned", "--set", 1);
    as("anna", ExitCode.NOT_AUTHORISED, "drain", "n1");
    as("chief", ExitCode.OK, "cancel", "owned");
    assertThat(anna("list").out()).containsPattern("anna \\(cancelled by chief\\) +owned");
    assertThat(anna("logs", "owned").out()).contains("(by anna)", "cancelled (by chief)");
  }

  @Test
  @Tag("slow")
  void shouldReplaceLocalFilesOnlyIfItIsAllowed() throws IOException {
    Path data = initialised("twice");
    anna("submit", data, "-n", 1, "--wait");
    anna("fetch", "twice", "--to", data);
    Files.writeString(data.resolve("mine.txt"), "kept");
    CommandRun.succeed("train", data, "--until", 3, "--threads", 1);
    assertThat(anna("submit", data, "--until", 2, "--wait").err()).contains("nothing is sent");
    assertThat(as("anna", ExitCode.FAILED, "fetch", "twice", "--to", data).err()).contains("--replace");
    assertThat(data).isDirectoryContaining("glob:**/ckpt3*.json");

    anna("fetch", "twice", "--to", data, "--replace");
    assertThat(data).isDirectoryContaining("glob:**/ckpt2*.json").isDirectoryNotContaining("glob:**ckpt3*");
    assertThat(data.resolve("mine.txt")).hasContent("kept");
    assertThat(as("anna", ExitCode.FAILED, "fetch", "twice", "--to", laptop, "--replace").err()).contains("nor a data directory");
    assertThat(as("anna", ExitCode.FAILED, "fetch", "twice", "--to", host.resolve("root/twice")).err()).contains("in the root");
  }

  @Test
  @Tag("slow")
  void shouldNotMistakeOneNetworkForAnotherOfTheSameName() throws IOException {
    Path data = TinyNetwork.in(laptop.resolve("common"), "");
    assertThat(as("anna", ExitCode.BAD_INPUT, "submit", data).err()).contains("is not initialised");
    anna("submit", data, "-n", 1, "--init", "--wait");
    Path other = TinyNetwork.in(laptop.resolve("ben/common"), "seed = 12");
    assertThat(as("ben", ExitCode.FAILED, "submit", other, "--init").err()).contains("differ in entrain.conf", "--as");
    assertThat(as("ben", ExitCode.FAILED, "fetch", "common", "--to", other, "--replace").err()).contains("another network");
    as("ben", ExitCode.OK, "submit", other, "-n", 1, "--init", "--wait", "--as", "common-2");
    assertThat(host.resolve("root/common/entrain.conf")).hasSameTextualContentAs(data.resolve("entrain.conf"));
    assertThat(host.resolve("root/common-2/entrain.conf")).hasSameTextualContentAs(other.resolve("entrain.conf"));
  }

  @Test
  void shouldSendNeitherLinksNorPlugins() throws IOException {
    Path data = TinyNetwork.in(laptop.resolve("refused"), "");
    Files.writeString(data.resolve("Mine.java"), "class Mine {}");
    assertThat(as("anna", ExitCode.BAD_INPUT, "submit", data, "--init").err()).contains("Mine.java: plugins cannot be sent");
    Files.createSymbolicLink(data.resolve("link"), data.resolve("entrain.conf"));
    assertThat(as("anna", ExitCode.BAD_INPUT, "submit", data, "--init").err()).contains("no links: link");
    assertThat(host.resolve("root/refused")).doesNotExist();
  }

  @Test
  @Tag("slow")
  void shouldSendAndFetchFromPython() throws IOException, InterruptedException {
    String classes = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    String script =
        "#!/bin/sh\nexec '%s' -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED -cp '%s' %s \"$@\"\n"
            .formatted(ProcessHandle.current().info().command().orElseThrow(), classes, Main.class.getName());
    assertThat(Files.writeString(laptop.resolve("entrain"), script).toFile().setExecutable(true)).isTrue();
    ProcessBuilder python = new ProcessBuilder("/usr/bin/python3", "-B", "../python/tests/test_cluster.py").redirectErrorStream(true);
    python.environment().putAll(environment("anna"));
    python.environment().putAll(Map.of("PYTHONPATH", "../python", "ENTRAIN_HOME", laptop.toString()));
    Process process = python.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
