package io.entrain.cli;

import static io.entrain.cli.CommandRun.succeed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import io.entrain.cluster.node.ApiServerFactory;
import io.entrain.cluster.node.EntrainNode;
import io.entrain.provenance.Release;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Recordings and clusters that earlier releases stored. {@code EarlierReleasesIT} in {@code training} continues data directories. */
class EarlierReleaseIT {
  private static final int MINUTES = 5;
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Set<String> NOT_REPEATED = Set.of("elapsed_seconds", "file");

  @TempDir
  Path directory;

  static List<Path> clusters() throws IOException {
    try (Stream<Path> files = Files.list(StoredRelease.FOLDER.resolve("clusters"))) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"9c1aea20", "3b7f51d1", "b5276534", "8520b745", "98a61585", "8458bc76"})
  void shouldLearnAConvertedRecordingAndCompareWithIt(String release) throws IOException {
    StoredRelease.unpack(StoredRelease.FOLDER.resolve(release + "-recorded.zip"), directory);
    Path recording = directory.resolve("recording.h5");
    succeed("inspect", recording);
    succeed("init", directory.resolve("again"), "--rates", recording, "--fold", 2);
    succeed("test", directory, "-n", 4, "-t", 1, "--spikes", "all", "--no-plot");
    succeed("compare", directory, recording, "--fold", 1);
  }

  /** The same network gives the same numbers under the same names. If a wrong result is corrected, change it in the file. */
  @ParameterizedTest
  @CsvSource({"9c1aea20, train", "9c1aea20, test", "3b7f51d1, train", "3b7f51d1, test", "b5276534, train", "b5276534, test",
    "8520b745, train", "8520b745, test", "98a61585, train", "98a61585, test", "8458bc76, train", "8458bc76, test"})
  void shouldPrintTheSameResults(String release, String command) throws IOException {
    StoredRelease.unpack(StoredRelease.FOLDER.resolve(release + "-validated.zip"), directory);
    CommandRun run =
        CommandRun.of("train", directory, "-n", 2, "-r", "latest", "--validate-every", 1, "--validate-trials", 3, "--output", "json");
    if (command.equals("test")) {
      run = CommandRun.of("test", directory, "-n", 4, "--no-plot", "--output", "json");
    }
    assertThat(run.code()).as(run.err()).isZero();
    List<String> now = run.out().lines().toList();
    List<String> expected = Files.readAllLines(StoredRelease.FOLDER.resolve("output/" + release + "-" + command + ".json"));
    assertThat(now).hasSameSizeAs(expected);
    for (int line = 0; line < now.size(); line++) {
      assertContains(JSON.readTree(now.get(line)), JSON.readTree(expected.get(line)), "line " + (line + 1));
    }
  }

  /** New fields are allowed. The last digits of numbers and times may differ. */
  private static void assertContains(JsonNode now, JsonNode expected, String place) {
    if (expected.isNumber() && now.isNumber()) {
      assertThat(now.doubleValue()).as(place).isCloseTo(expected.doubleValue(), withinPercentage(0.001));
    } else if (expected.isContainerNode()) {
      assertThat(now.getNodeType()).as(place).isEqualTo(expected.getNodeType());
      expected.properties().stream()
          .filter(field -> !NOT_REPEATED.contains(field.getKey()))
          .forEach(field -> assertContains(now.path(field.getKey()), field.getValue(), place + "." + field.getKey()));
      for (int i = 0; i < expected.size() && expected.isArray(); i++) {
        assertContains(now.path(i), expected.get(i), place + "[" + i + "]");
      }
    } else {
      assertThat(now).as(place).isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void shouldCompleteTheRunsOfAKilledCluster(Path archive)
      throws IOException, InterruptedException, ExecutionException, TimeoutException {
    StoredRelease.unpack(archive, directory);
    Path token = directory.resolve("token");
    EntrainNode node = startNode(directory, token);
    try {
      String address = node.started().get(MINUTES, TimeUnit.MINUTES).membership().api();
      for (String expected : Files.readAllLines(directory.resolve("expected.csv"))) {
        String[] run = expected.split(",", 2);
        succeed("watch", run[0], "--address", address, "--token", token);
        assertThat(StoredRelease.lastLoops(directory.resolve(run[0]), 1)).as(run[0]).containsExactly(run[1]);
      }
    } finally {
      node.leave();
      node.awaitEnd();
    }
  }

  /** Directories lie in the folders of their owners. The node was killed at loop 24 of 100, with a test job waiting for that training. */
  @Test
  void shouldCompleteTheRunsInTheFoldersOfOwners() throws IOException, InterruptedException, ExecutionException, TimeoutException {
    StoredRelease.unpack(StoredRelease.FOLDER.resolve("jobs/8520b745.zip"), directory);
    Path token = directory.resolve("token");
    EntrainNode node = startNode(directory.resolve("runs"), token);
    try {
      String address = node.started().get(MINUTES, TimeUnit.MINUTES).membership().api();
      for (JsonNode run : runs(address, token)) {
        succeed("watch", run.path("id").asText(), "--address", address, "--token", token);
      }
      assertThat(runs(address, token)).hasSize(6).allMatch(run -> run.path("state").asText().equals("completed"))
          .map(run -> run.path("owner").asText()).contains("user1", "user2");
    } finally {
      node.leave();
      node.awaitEnd();
    }
    assertThat(StoredRelease.lastLoops(directory.resolve("runs/@user2/half"), 3))
        .isEqualTo(Files.readAllLines(directory.resolve("half.expected")));
  }

  /**
   * All runs belong to "owner". In {@code tested}, a training and a test job have ended. In {@code half}, the node was killed at loop 23 of
   * 100, and a test job waits for that training.
   */
  @Test
  void shouldCompleteTheJobsOfAKilledClusterForTheirOwner() throws IOException, InterruptedException, ExecutionException, TimeoutException {
    StoredRelease.unpack(StoredRelease.FOLDER.resolve("jobs/b5276534.zip"), directory);
    Path root = directory.resolve("runs");
    Path token = directory.resolve("token");
    Path fetched = directory.resolve("fetched");
    EntrainNode node = startNode(root, token);
    try {
      String address = node.started().get(MINUTES, TimeUnit.MINUTES).membership().api();
      for (JsonNode run : runs(address, token)) {
        succeed("watch", run.path("id").asText(), "--address", address, "--token", token);
      }
      assertThat(runs(address, token)).hasSize(4).allSatisfy(run -> {
        assertThat(run.path("state").asText()).isEqualTo("completed");
        assertThat(run.path("owner").asText()).isEqualTo("owner");
      });
      succeed("fetch", "tested", "--to", fetched, "--address", address, "--token", token);
    } finally {
      node.leave();
      node.awaitEnd();
    }
    assertThat(StoredRelease.lastLoops(root.resolve("half"), 3)).isEqualTo(Files.readAllLines(directory.resolve("half.expected")));
    assertThat(root.resolve("half/events.jsonl")).content(StandardCharsets.UTF_8).contains("network of loop 100");
    assertThat(fetched.resolve("test.h5")).hasSameBinaryContentAs(root.resolve("tested/test.h5"));
    succeed("report", fetched);
  }

  /** The node was killed when fold 1 was complete, fold 2 was at loop 6 of 40, and fold 3 had not begun. */
  @Test
  void shouldCompleteTheCrossValidationOfAKilledCluster() throws IOException, InterruptedException, ExecutionException, TimeoutException {
    StoredRelease.unpack(StoredRelease.FOLDER.resolve("jobs/98a61585.zip"), directory);
    Path token = directory.resolve("token");
    Path fetched = directory.resolve("fetched");
    byte[] firstCurve = Files.readAllBytes(directory.resolve("runs/study/fold1-seed5/learning-curve.csv"));
    EntrainNode node = startNode(directory.resolve("runs"), token);
    try {
      String address = node.started().get(MINUTES, TimeUnit.MINUTES).membership().api();
      succeed("watch", "study", "--address", address, "--token", token);
      succeed("fetch", "study", "--to", fetched, "--address", address, "--token", token);
    } finally {
      node.leave();
      node.awaitEnd();
    }
    assertThat(fetched.resolve("fold1-seed5/learning-curve.csv")).as("its times change if it trains again").hasBinaryContent(firstCurve);
    assertThat(StoredRelease.lastLoops(fetched.resolve("fold2-seed5"), 3))
        .isEqualTo(Files.readAllLines(directory.resolve("fold2.expected")));
    assertThat(fetched.resolve("cross-validation.csv")).content().contains("\n1,5,", "\n2,5,", "\n3,5,");
  }

  private static EntrainNode startNode(Path root, Path token) {
    Map<String, Object> settings =
        Map.of("root", root.toString(), "token", token.toString(), "port", 0, "api-port", 0, "data-port", 0, "threads", 1, "name", "n1");
    return EntrainNode.start(
        ConfigFactory.parseMap(settings).atPath("entrain.node"), Release.version(), ApiServerFactory::open, _ -> {});
  }

  private static JsonNode runs(String address, Path token) throws IOException {
    return JSON.readTree(succeed("list", "--address", address, "--token", token, "--output", "json")).path("runs");
  }
}
