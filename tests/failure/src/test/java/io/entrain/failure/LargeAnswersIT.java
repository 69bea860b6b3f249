package io.entrain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.run.SubmitKey;
import io.entrain.cluster.run.store.RunRegistry;
import io.entrain.training.TrainOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Asks all nodes for lists that are longer than a message between nodes. */
@ExtendWith(ThreeNodes.class)
@Tag("slow")
class LargeAnswersIT {
  private static final int EVENTS = 10_000;
  private static final int RUNS = 1000;

  @TempDir
  Path folder;

  @Test
  void shouldReturnAllEventsOfALongRunFromEachNode(ProcessCluster cluster) throws IOException {
    Path data = cluster.init("data");
    String run = cluster.submit("data", 3, 3);
    cluster.awaitState(run, "completed");
    Path file = data.resolve("events.jsonl");
    Patience.await("the last event in the file").until(() -> Files.readString(file).contains("\"kind\":\"ended\""));
    int known = insertEvents(file);
    for (NodeProcess node : cluster.nodes()) {
      int received = 0;
      JsonNode events = events(cluster.apiOf(node), run, 0);
      while (!events.isEmpty()) {
        received += events.size();
        events = events(cluster.apiOf(node), run, events.get(events.size() - 1).path("number").asLong());
      }
      assertThat(received).as(node.name()).isEqualTo(EVENTS + known);
    }
  }

  private static JsonNode events(Api api, String run, long after) {
    Api.Answer answer = api.get("/api/v1/runs/" + run + "/events?after=" + after);
    assertThat(answer.status()).as("%s", answer.body()).isEqualTo(200);
    return answer.body().path("events");
  }

  /** Puts copies of the first loop before the events in the file. Returns how many there were. */
  private static int insertEvents(Path file) throws IOException {
    List<String> old = Files.readAllLines(file);
    ObjectMapper json = new ObjectMapper();
    ObjectNode loop = (ObjectNode) json.readTree(old.stream().filter(line -> line.contains("\"kind\":\"loop\"")).findFirst().orElseThrow());
    long first = json.readTree(old.getFirst()).path("number").asLong() - EVENTS;
    List<String> all = new ArrayList<>();
    for (int i = 0; i < EVENTS; i++) {
      all.add(loop.put("number", first + i).toString());
    }
    all.addAll(old);
    Files.write(file, all);
    return old.size();
  }

  @Test
  void shouldListManyRunsOnEachNode() throws IOException {
    try (ProcessCluster cluster = ProcessCluster.of(folder, 2)) {
      Path data = cluster.init("data");
      RunRegistry registry = new RunRegistry(cluster.root(), cluster.root(), new SplittableRandom(1));
      String directory = cluster.root().relativize(data).toString();
      RunOptions options = new RunOptions(TrainOptions.ofLoops(100_000), 0);
      for (int i = 0; i < RUNS; i++) {
        registry.submit(new RunRequest(new SubmitKey("run-" + i), directory, null, options, 0, ""), 0, Instant.now());
      }
      for (NodeProcess node : cluster.nodes()) {
        Api.Answer answer = cluster.apiOf(node).get("/api/v1/runs?limit=" + RUNS);
        assertThat(answer.status()).as("%s", answer.body()).isEqualTo(200);
        assertThat(answer.body().path("runs")).as(node.name()).hasSize(RUNS);
      }
    }
  }
}
