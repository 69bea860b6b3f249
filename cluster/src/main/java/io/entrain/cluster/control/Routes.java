package io.entrain.cluster.control;

import static akka.http.javadsl.server.Directives.concat;
import static akka.http.javadsl.server.Directives.path;
import static akka.http.javadsl.server.Directives.pathPrefix;
import static akka.http.javadsl.server.Directives.pathSingleSlash;
import static akka.http.javadsl.server.PathMatchers.segment;
import static akka.http.javadsl.server.PathMatchers.separateOnSlashes;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.Route;
import io.entrain.cluster.control.ApiRequest.Body;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** All paths of the server. The handlers of runs, transfers and directories add theirs below {@link #BASE}. */
final class Routes {
  static final String BASE = "/api/v1";

  private final Authentication authentication;
  private final LocalNodeStatus localNode;
  private final MetricsPage metrics;
  private final RunHandlers runs;
  private final TransferHandlers transfers;
  private final DirectoryHandlers directories;
  private final EventStreams streams;
  private final ResultsPage page;

  Routes(ApiContext context, Authentication authentication, LocalNodeStatus localNode, MetricsPage metrics, EventStreams streams) {
    this.authentication = authentication;
    this.localNode = localNode;
    this.metrics = metrics;
    this.streams = streams;
    runs = new RunHandlers(context);
    transfers = new TransferHandlers(context);
    directories = new DirectoryHandlers(context);
    page = new ResultsPage(context, "Entrain " + localNode.version());
  }

  /** The routes that need no token. */
  Route open(ApiRequest request) {
    return concat(
        pathSingleSlash(() -> request.read(() -> CompletableFuture.completedFuture(page.show()))),
        path(separateOnSlashes("health/live"), () -> request.read(() -> health(localNode.live()))),
        path(separateOnSlashes("health/ready"), () -> request.read(() -> health(localNode.ready()))),
        path(separateOnSlashes("api/v1/session"), () -> request.ask(Body.JSON, body -> authentication.login(request, body))));
  }

  /** The routes for a caller with a token. */
  Route guarded(ApiRequest request) {
    return concat(path("metrics", () -> request.read(metrics::show)), pathPrefix(separateOnSlashes("api/v1"), () -> api(request)));
  }

  private Route api(ApiRequest request) {
    return concat(
        runs.routes(request), transfers.routes(request), directories.routes(request),
        pathPrefix(segment("runs").slash(segment()), run -> ofRun(request, run)),
        path("stream", () -> request.read(() -> streams.ofAll(request), "after")),
        path("logs", () -> request.read(() -> page.logs(request))),
        path("caller", () -> request.read(() -> authentication.describe(request))),
        path("codes", () -> request.ask(Body.NONE, _ -> authentication.code(request))),
        path("openapi.json", () -> request.read(() -> CompletableFuture.completedFuture(ApiJson.response(200, ApiDescription.create())))));
  }

  private Route ofRun(ApiRequest request, String run) {
    return concat(
        runs.routes(request, run), transfers.routes(request, run),
        path("stream", () -> request.read(() -> streams.ofRun(request, run), "after")),
        path("results", () -> request.read(() -> page.results(request, run))));
  }

  private static CompletionStage<HttpResponse> health(boolean healthy) {
    return CompletableFuture.completedFuture(ApiJson.response(healthy ? 200 : 503, Map.of("status", healthy ? "up" : "down")));
  }
}
