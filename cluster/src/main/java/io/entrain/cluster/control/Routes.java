package io.entrain.cluster.control;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import io.entrain.cluster.control.Route.Access;
import io.entrain.cluster.control.Route.Body;
import io.entrain.cluster.run.operation.OperationKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** All routes of the API. */
final class Routes {
  static final String BASE = "/api/v1";
  static final String RUNS = BASE + "/runs";
  static final String OPERATIONS = BASE + "/operations";
  static final String NODES = BASE + "/nodes";
  private static final String DESCRIPTION = "openapi.json";

  private Routes() {}

  static List<Route> all(
      Authentication authentication, RunHandlers runs, TransferHandlers transfers,
      DirectoryHandlers directories, EventStreams streams, ResultsPage page,
      MetricsPage metrics, LocalNodeStatus localNode) {
    List<Route> routes = new ArrayList<>();
    routes.add(Route.post(RUNS, Body.JSON, runs::submit));
    routes.add(Route.get(RUNS, runs::list, "directory", "limit"));
    routes.add(Route.get(RUNS + "/{id}", runs::get));
    routes.add(Route.get(RUNS + "/{id}/events", runs::events, "after", "limit", "wait"));
    routes.add(Route.get(RUNS + "/{id}/stream", streams::ofRun, "after"));
    routes.add(Route.get(RUNS + "/{id}/results", page::results));
    routes.add(Route.get(RUNS + "/{id}/outcome", transfers::outcome));
    routes.add(Route.get(RUNS + "/{id}/files", transfers::list));
    routes.add(Route.get(RUNS + "/{id}/file", transfers::read, "name", "size", "modified", "offset", "length"));
    routes.add(Route.get(BASE + "/directory", transfers::directory, "name", "loop"));
    routes.add(Route.get(BASE + "/directories", directories::list, "all"));
    routes.add(Route.post(BASE + "/directories/share", Body.JSON, directories::share));
    routes.add(Route.post(BASE + "/directories/remove", Body.JSON, directories::remove));
    routes.add(Route.get(BASE + "/caller", authentication::describe));
    routes.add(Route.post(BASE + "/uploads", Body.LONG_JSON, transfers::offer));
    routes.add(Route.post(BASE + "/uploads/{id}/parts/{part}", Body.PART, transfers::receive));
    routes.add(Route.get(BASE + "/stream", streams::ofAll, "after"));
    for (OperationKind kind : OperationKind.values()) {
      routes.add(Route.post(RUNS + "/{id}/" + kind, Body.NONE, request -> runs.operate(kind, request)));
    }
    routes.add(Route.post(RUNS + "/{id}/priority", Body.JSON, runs::prioritise));
    routes.add(Route.get(OPERATIONS + "/{id}", runs::operation));
    routes.add(Route.get(NODES, runs::nodes));
    routes.add(Route.post(NODES + "/{name}/drain", Body.NONE, runs::drain));
    routes.add(Route.get(BASE + "/logs", page::logs));
    routes.add(new Route(HttpMethods.POST, BASE + "/codes", Access.READ, Set.of(), Body.NONE, authentication::code));
    routes.add(new Route(HttpMethods.POST, BASE + "/session", Access.ANYBODY, Set.of(), Body.JSON, authentication::login));
    byte[] description = description();
    routes.add(
        Route.get(
            BASE + "/" + DESCRIPTION, _ -> completed(HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, description))));
    routes.add(Route.get("/metrics", metrics::show));
    routes.add(Route.open("/", page::show));
    routes.add(Route.open("/health/live", _ -> completed(health(localNode.live()))));
    routes.add(Route.open("/health/ready", _ -> completed(health(localNode.ready()))));
    return List.copyOf(routes);
  }

  private static HttpResponse health(boolean healthy) {
    return ApiJson.response(healthy ? 200 : 503, Map.of("status", healthy ? "up" : "down"));
  }

  private static CompletionStage<HttpResponse> completed(HttpResponse response) {
    return CompletableFuture.completedFuture(response);
  }

  private static byte[] description() {
    try (InputStream resource = Routes.class.getResourceAsStream(DESCRIPTION)) {
      return resource.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(DESCRIPTION, e);
    }
  }
}
