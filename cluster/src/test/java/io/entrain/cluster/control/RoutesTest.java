package io.entrain.cluster.control;

import static org.assertj.core.api.Assertions.assertThat;

import akka.stream.KillSwitches;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.entrain.cluster.control.ApiServerSetup.Limits;
import io.entrain.cluster.control.Route.Access;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class RoutesTest {
  private static final LocalNodeStatus NODE = new NodeInTest(() -> true);

  /** For example {@code GET /api/v1/runs [directory, limit] TOKEN}. */
  private static String describe(String method, String path, Iterable<String> query, Access access) {
    TreeSet<String> sorted = new TreeSet<>();
    query.forEach(sorted::add);
    return method.toUpperCase(Locale.ROOT) + " " + path + " " + sorted + " " + access;
  }

  private static List<String> routes() {
    SchedulerClient scheduler = new SchedulerClient(null, null, NODE, Duration.ZERO);
    EventStreams streams = new EventStreams(new ReadableRuns(scheduler, null, null), Limits.DEFAULT, KillSwitches.shared("test"));
    try (MetricsPage metrics = new MetricsPage(scheduler, NODE, Path.of(""))) {
      return Routes
          .all(
              new Authentication(null, null, true), new RunHandlers(scheduler, null, Runnable::run),
              new TransferHandlers(scheduler, null, Runnable::run), new DirectoryHandlers(scheduler, null, Runnable::run),
              streams,
              new ResultsPage(scheduler, null, "", Runnable::run), metrics, NODE)
          .stream()
          .map(route -> describe(route.method().value(), route.template(), route.query(), route.access()))
          .toList();
    }
  }

  private static List<String> documentedRoutes() throws IOException {
    JsonNode document;
    try (InputStream file = Routes.class.getResourceAsStream("openapi.json")) {
      document = new ObjectMapper().readTree(file);
    }
    List<String> routes = new ArrayList<>();
    document.get("paths").properties().forEach(path -> path.getValue().properties().forEach(operation -> {
      List<String> query = new ArrayList<>();
      for (JsonNode parameter : operation.getValue().path("parameters")) {
        if (parameter.path("in").asText().equals("query")) {
          query.add(parameter.get("name").asText());
        }
      }
      boolean changes = operation.getKey().equals("post") && operation.getValue().path("responses").has("403");
      boolean open = operation.getValue().has("security") && operation.getValue().get("security").isEmpty();
      routes.add(
          describe(
              operation.getKey(), path.getKey(), query,
              open ? Access.ANYBODY : changes ? Access.COMMAND : Access.READ));
    }));
    return routes;
  }

  @Test
  void shouldAllBeInTheDescriptionOfTheApi() throws IOException {
    assertThat(documentedRoutes()).containsExactlyInAnyOrderElementsOf(routes());
  }
}
