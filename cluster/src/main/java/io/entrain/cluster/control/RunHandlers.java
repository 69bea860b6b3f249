package io.entrain.cluster.control;

import static akka.http.javadsl.server.Directives.concat;
import static akka.http.javadsl.server.Directives.path;
import static akka.http.javadsl.server.Directives.pathEnd;
import static akka.http.javadsl.server.PathMatchers.segment;

import akka.actor.typed.ActorRef;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.javadsl.server.Route;
import io.entrain.cluster.control.ApiRequest.Body;
import io.entrain.cluster.control.ApiServerSetup.Limits;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.Requester;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.security.AccessList.Level;
import io.entrain.cluster.transfer.DirectoryOwners;
import io.entrain.config.ConfigException;
import io.entrain.files.SafeText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Handles requests about runs, operations and nodes. */
final class RunHandlers {
  private static final String KEY = "Idempotency-Key";
  private static final Pattern KEY_FORM = Pattern.compile("[\\x21-\\x7e]{1,128}");
  private static final int DEFAULT_LIMIT = 100;
  /** Maximum number of events in a response, and of runs on the page of metrics. */
  static final int MAX_LIMIT = 1000;
  private static final int MAX_RUNS = 100_000;

  private final SchedulerClient scheduler;
  private final DirectoryOwners owners;
  private final ApiContext context;

  /**
   * Body of a request to submit a run.
   *
   * @param directory data directory
   * @param priority runs with a higher priority are trained first; null: 0
   * @param nodes fixed number of nodes; null or 0: the free ones
   */
  record SubmitBody(String directory, RunOptions settings, @Nullable Integer priority, @Nullable Integer nodes) {
    SubmitBody {
      if (directory == null || directory.isBlank()) {
        throw new ConfigException("directory: is missing");
      }
      if (settings == null) {
        throw new ConfigException("settings.loops: is missing");
      }
    }
  }

  RunHandlers(ApiContext context) {
    this.context = context;
    scheduler = context.scheduler();
    owners = context.owners();
  }

  Route routes(ApiRequest request) {
    return concat(
        path("runs", () -> request.change(Body.JSON, body -> submit(request, body))),
        path("runs", () -> request.read(() -> list(request), "directory", "limit")),
        path(segment("operations").slash(segment()), id -> request.read(() -> operation(id))),
        path("nodes", () -> request.read(this::nodes)),
        path(segment("nodes").slash(segment()).slash("drain"), node -> request.change(Body.NONE, _ -> drain(request, node))));
  }

  /** The routes below the path of a run. */
  Route routes(ApiRequest request, String run) {
    Route routes = concat(
        pathEnd(() -> request.read(() -> show(request, replyTo -> new ControlProtocol.GetRun(run, replyTo)))),
        path("events", () -> request.read(() -> events(request, run), "after", "limit", "wait")),
        path("priority", () -> request.change(Body.JSON, body -> prioritise(request, run, body))));
    for (OperationKind kind : OperationKind.values()) {
      routes = routes.orElse(path(kind.toString(), () -> request.change(Body.NONE, _ -> operate(request, run, kind))));
    }
    return routes;
  }

  private CompletionStage<HttpResponse> submit(ApiRequest request, byte[] json) {
    String key = key(request).orElseGet(() -> UUID.randomUUID().toString());
    SubmitBody body = ApiJson.read(json, SubmitBody.class);
    int priority = Objects.requireNonNullElse(body.priority(), 0);
    int nodes = Objects.requireNonNullElse(body.nodes(), 0);
    Caller caller = request.caller();
    return context.withFiles(() -> resolved(body, caller))
        .thenCompose(
            run -> scheduler.ask(
                ControlProtocol.Submitted.class,
                replyTo -> new ControlProtocol.Submit(key, run.directory(), run.settings(), priority, nodes, requester(request), replyTo)))
        .thenApplyAsync(
            reply -> withLocation(reply.created() ? 201 : 200, "/runs/" + reply.run().id(), shown(reply.run(), caller)), context.files());
  }

  /** The submission with the paths that its caller means, if the caller may use that directory and the files of the job. */
  private SubmitBody resolved(SubmitBody body, Caller caller) {
    String directory = owners.resolveAdmitted(body.directory(), caller);
    Job job = body.settings().job();
    RunOptions settings = job == null ? body.settings() : RunOptions.of(job.withFiles(file -> owners.resolveAdmitted(file, caller)));
    return new SubmitBody(directory, settings, body.priority(), body.nodes());
  }

  /** A run with its directory named as the caller would. The reason for its state can quote its files, so not everybody gets it. */
  private RunView shown(RunView run, Caller caller) {
    RunView.Progress progress = run.progress();
    if (!progress.reason().isEmpty() && !owners.admits(run.directory(), caller)) {
      progress = new RunView.Progress(
          progress.completedLoop(), progress.lastLoop(), progress.checkpointLoop(), progress.recoveries(), "", progress.lastLoopResult(),
          progress.lastProgress());
    }
    return new RunView(
        run.id(), run.key(), owners.nameOf(run.directory(), caller), run.state(), run.priority(), run.settings(), progress,
        run.times(), run.sharing(), run.jobProgress());
  }

  /** Asks the scheduler a question whose answer is a run. */
  private CompletionStage<HttpResponse> show(
      ApiRequest request, Function<ActorRef<ControlProtocol.Reply>, ControlProtocol.Request> question) {
    return scheduler.ask(ControlProtocol.Run.class, question)
        .thenApplyAsync(reply -> ApiJson.response(200, shown(reply.run(), request.caller())), context.files());
  }

  /** Body of a request to move a queued run. */
  record PriorityBody(@Nullable Integer priority) {
    PriorityBody {
      if (priority == null) {
        throw new ConfigException("priority: is missing");
      }
    }
  }

  private CompletionStage<HttpResponse> prioritise(ApiRequest request, String run, byte[] json) {
    int priority = Objects.requireNonNull(ApiJson.read(json, PriorityBody.class).priority());
    return show(request, replyTo -> new ControlProtocol.Prioritise(run, priority, requester(request), replyTo));
  }

  private CompletionStage<HttpResponse> list(ApiRequest request) {
    int limit = (int) request.number("limit", DEFAULT_LIMIT, 1, MAX_RUNS);
    return context.withFiles(() -> request.parameter("directory").map(name -> owners.resolve(name, request.caller())))
        .thenCompose(
            directory -> scheduler
                .ask(ControlProtocol.Runs.class, replyTo -> new ControlProtocol.ListRuns(directory.orElse(null), limit, replyTo)))
        .thenApplyAsync(reply -> {
          long total = reply.counts().values().stream().mapToLong(Long::longValue).sum();
          List<RunView> runs = reply.runs().stream().map(run -> shown(run, request.caller())).toList();
          return ApiJson.response(200, Map.of("runs", runs, "total", total, "problems", reply.problems(), "last_event", reply.lastEvent()));
        }, context.files());
  }

  private CompletionStage<HttpResponse> events(ApiRequest request, String run) {
    long after = request.number("after", 0, 0, Long.MAX_VALUE);
    int limit = (int) request.number("limit", MAX_LIMIT, 1, MAX_LIMIT);
    Duration wait = Duration.ofSeconds(request.number("wait", 0, 0, Limits.LONGEST_WAIT.toSeconds()));
    return context.await(run, request.caller(), () -> scheduler.events(run, after, limit, wait))
        .thenApply(events -> ApiJson.response(200, Map.of("events", events)));
  }

  private CompletionStage<HttpResponse> operate(ApiRequest request, String run, OperationKind kind) {
    String key = key(request).orElse(null);
    return scheduler
        .ask(ControlProtocol.OperationIs.class, replyTo -> new ControlProtocol.Operate(run, kind, key, requester(request), replyTo))
        .thenApply(reply -> withLocation(202, "/operations/" + reply.operation().id(), reply.operation()));
  }

  private CompletionStage<HttpResponse> operation(String id) {
    return scheduler.ask(ControlProtocol.OperationIs.class, replyTo -> new ControlProtocol.GetOperation(id, replyTo))
        .thenApply(reply -> ApiJson.response(200, reply.operation()));
  }

  private CompletionStage<HttpResponse> nodes() {
    return scheduler.ask(ControlProtocol.Nodes.class, ControlProtocol.ListNodes::new)
        .thenApply(reply -> ApiJson.response(200, Map.of("nodes", reply.nodes(), "problems", reply.problems())));
  }

  private CompletionStage<HttpResponse> drain(ApiRequest request, String node) {
    request.requireControlOfAll("drain nodes");
    return scheduler.ask(ControlProtocol.Draining.class, replyTo -> new ControlProtocol.Drain(node, replyTo))
        .thenApply(reply -> withLocation(202, "/nodes", Map.of("node", reply.node(), "status", "draining")));
  }

  private static Requester requester(ApiRequest request) {
    return new Requester(request.caller().name(), request.caller().level() != Level.COMMAND);
  }

  private static Optional<String> key(ApiRequest request) {
    Optional<String> key = request.header(KEY);
    if (key.isPresent() && !KEY_FORM.matcher(key.get()).matches()) {
      throw Problem.of(400, KEY + " = " + SafeText.ascii(key.get()) + ": must be 1 to 128 printable ASCII characters, no spaces");
    }
    return key;
  }

  private static HttpResponse withLocation(int status, String location, Object value) {
    return ApiJson.response(status, value).addHeader(RawHeader.create("Location", Routes.BASE + location));
  }
}
