package io.entrain.cluster.control;

import static akka.http.javadsl.server.Directives.pathEnd;
import static akka.http.javadsl.server.Directives.pathPrefix;
import static akka.http.javadsl.server.PathMatchers.segment;
import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.Route;
import io.entrain.cluster.run.operation.OperationKind;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** Leads each request by its path to an {@link Endpoint}, and from there to its handler. */
final class Routes {
  private final Authentication authentication;
  private final LocalNodeStatus localNode;
  private final MetricsPage metrics;
  private final RunHandlers runs;
  private final TransferHandlers transfers;
  private final DirectoryHandlers directories;
  private final EventStreams streams;
  private final ResultsPage page;

  record Health(String status) {}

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

  /** The routes of all endpoints that need a token, or of all others. */
  Route of(ApiRequest request, boolean withToken) {
    return Stream.of(Endpoint.values()).filter(endpoint -> endpoint.contract.needsToken == withToken)
        .map(
            endpoint -> matching(
                List.of(endpoint.contract.path.substring(1).split("/")), List.of(),
                values -> request.serve(endpoint.contract, body -> answer(endpoint, request, values, body))))
        .reduce(Route::orElse).orElseThrow();
  }

  /** Matches the rest of a path. {@code values}: those of its parameters so far. */
  private static Route matching(List<String> segments, List<String> values, Function<List<String>, Route> inner) {
    if (segments.isEmpty()) {
      return pathEnd(() -> inner.apply(values));
    }
    List<String> rest = segments.subList(1, segments.size());
    return segments.getFirst().startsWith("{")
        ? pathPrefix(segment(), value -> matching(rest, Stream.concat(values.stream(), Stream.of(value)).toList(), inner))
        : pathPrefix(segments.getFirst(), () -> matching(rest, values, inner));
  }

  private CompletionStage<HttpResponse> answer(Endpoint endpoint, ApiRequest request, List<String> values, byte[] body) {
    String id = values.isEmpty() ? "" : values.getFirst();
    return switch (endpoint) {
      case LIST_RUNS -> runs.list(request);
      case SUBMIT_RUN -> runs.submit(request, body);
      case GET_RUN -> runs.show(request, id);
      case LIST_EVENTS -> runs.events(request, id);
      case STREAM_EVENTS -> streams.ofRun(request, id);
      case STREAM_ALL_EVENTS -> streams.ofAll(request);
      case GET_RESULTS -> page.results(request, id);
      case GET_OUTCOME -> transfers.outcome(request, id);
      case PAUSE_RUN -> runs.operate(request, id, OperationKind.PAUSE);
      case RESUME_RUN -> runs.resume(request, id);
      case CHECKPOINT_RUN -> runs.operate(request, id, OperationKind.CHECKPOINT);
      case STOP_RUN -> runs.operate(request, id, OperationKind.STOP);
      case CANCEL_RUN -> runs.operate(request, id, OperationKind.CANCEL);
      case PRIORITISE_RUN -> runs.prioritise(request, id, body);
      case GET_OPERATION -> runs.operation(id);
      case LIST_FILES -> transfers.list(request, id);
      case GET_FILE_PART -> transfers.read(request, id);
      case GET_DIRECTORY -> transfers.directory(request);
      case OFFER_UPLOAD -> transfers.offer(request, body);
      case SEND_PART -> transfers.receive(id, values.getLast(), body);
      case LIST_DIRECTORIES -> directories.list(request);
      case SHARE_DIRECTORY -> directories.share(request.caller(), body);
      case REMOVE_DIRECTORY -> directories.remove(request.caller(), body);
      case CREATE_CODE -> completedFuture(authentication.code(request.caller()));
      case LOG_IN -> completedFuture(authentication.login(request.http(), body));
      case LOG_OUT -> completedFuture(authentication.logout(request.http()));
      case GET_CALLER -> completedFuture(Authentication.describe(request.caller()));
      case LIST_NODES -> runs.nodes();
      case DRAIN_NODE -> runs.drain(request, id);
      case LIST_LOGS -> page.logs(request);
      case GET_DESCRIPTION -> completedFuture(ApiJson.response(200, ApiDescription.create()));
      case GET_METRICS -> metrics.show();
      case SHOW_PAGE -> completedFuture(page.show());
      case IS_LIVE -> health(localNode.live().getAsBoolean());
      case IS_READY -> health(localNode.ready().getAsBoolean());
    };
  }

  private static CompletionStage<HttpResponse> health(boolean healthy) {
    return completedFuture(ApiJson.response(healthy ? 200 : 503, new Health(healthy ? "up" : "down")));
  }
}
