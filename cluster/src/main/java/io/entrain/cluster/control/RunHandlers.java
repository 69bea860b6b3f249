package io.entrain.cluster.control;

import akka.actor.typed.ActorRef;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.MissingNode;
import io.entrain.cluster.protocol.NodeView;
import io.entrain.cluster.protocol.Requester;
import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.security.AccessList.Caller;
import io.entrain.cluster.security.AccessList.Level;
import io.entrain.cluster.transfer.DirectoryOwners;
import io.entrain.files.SafeText;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Handles requests about runs, operations and nodes. */
final class RunHandlers {
  private final SchedulerClient scheduler;
  private final DirectoryOwners owners;
  private final ApiContext context;

  /**
   * Body of a request to submit a run.
   *
   * @param directory data directory
   * @param priority runs with a higher priority are trained first
   * @param nodes fixed number of nodes; 0: the free ones
   */
  record Submission(String directory, RunOptions settings, int priority, int nodes) {
    Submission {
      ApiJson.require("directory", directory);
      ApiJson.require("settings.loops", settings);
    }
  }

  /** Body of a request to move a queued run. */
  record Priority(Integer priority) {
    Priority {
      ApiJson.require("priority", priority);
    }
  }

  record RunList(List<RunView> runs, long total, List<String> problems, long lastEvent) {}

  record EventList(List<RunEvent> events) {}

  record NodeList(List<NodeView> nodes, List<MissingNode> missing, List<String> problems) {}

  record Draining(String node, String status) {}

  RunHandlers(ApiContext context) {
    this.context = context;
    scheduler = context.scheduler();
    owners = context.owners();
  }

  CompletionStage<HttpResponse> submit(ApiRequest request, byte[] json) {
    String key = key(request).orElseGet(() -> UUID.randomUUID().toString());
    Submission body = ApiJson.read(json, Submission.class);
    Caller caller = request.caller();
    return context.withFiles(() -> resolved(body, caller))
        .thenCompose(
            run -> scheduler.ask(
                ControlProtocol.Submitted.class,
                replyTo -> new ControlProtocol.Submit(
                    key, run.directory(), run.settings(), run.priority(), run.nodes(), requester(request), replyTo)))
        .thenApplyAsync(
            reply -> withLocation(reply.created() ? 201 : 200, "runs/" + reply.run().id(), shown(reply.run(), caller)), context.files());
  }

  /** The submission with the paths that its caller means, if the caller may use that directory and the files of the job. */
  private Submission resolved(Submission body, Caller caller) {
    String directory = owners.resolveAdmitted(body.directory(), caller);
    Job job = body.settings().job();
    RunOptions settings = job == null ? body.settings() : RunOptions.of(job.withFiles(file -> owners.resolveAdmitted(file, caller)));
    return new Submission(directory, settings, body.priority(), body.nodes());
  }

  /** A run with its directory named as the caller would. The reason for its state can quote its files, so not everybody gets it. */
  private RunView shown(RunView run, Caller caller) {
    RunView.Progress progress = run.progress();
    if (!progress.reason().isEmpty() && !owners.admits(run.directory(), caller)) {
      progress = new RunView.Progress(
          progress.completedLoop(), progress.lastLoop(), progress.checkpointLoop(), progress.recoveries(), "", progress.lastLoopResult(),
          progress.lastProgress(), progress.workedSeconds());
    }
    return new RunView(
        run.id(), run.key(), owners.nameOf(run.directory(), caller), run.state(), run.priority(), run.settings(), progress,
        run.times(), run.sharing(), run.jobProgress());
  }

  CompletionStage<HttpResponse> show(ApiRequest request, String run) {
    return show(request, replyTo -> new ControlProtocol.GetRun(run, replyTo));
  }

  /** Asks the scheduler a question whose answer is a run. */
  private CompletionStage<HttpResponse> show(
      ApiRequest request, Function<ActorRef<ControlProtocol.Reply>, ControlProtocol.Request> question) {
    return scheduler.ask(ControlProtocol.Run.class, question)
        .thenApplyAsync(reply -> ApiJson.response(200, shown(reply.run(), request.caller())), context.files());
  }

  CompletionStage<HttpResponse> prioritise(ApiRequest request, String run, byte[] json) {
    int priority = ApiJson.read(json, Priority.class).priority();
    return show(request, replyTo -> new ControlProtocol.Prioritise(run, priority, requester(request), replyTo));
  }

  CompletionStage<HttpResponse> list(ApiRequest request) {
    int limit = (int) request.number(Parameter.RUN_LIMIT);
    return context.withFiles(() -> request.optional(Parameter.OF_DIRECTORY).map(name -> owners.resolve(name, request.caller())))
        .thenCompose(
            directory -> scheduler
                .ask(ControlProtocol.Runs.class, replyTo -> new ControlProtocol.ListRuns(directory.orElse(null), limit, replyTo)))
        .thenApplyAsync(reply -> {
          long total = reply.counts().values().stream().mapToLong(Long::longValue).sum();
          List<RunView> runs = reply.runs().stream().map(run -> shown(run, request.caller())).toList();
          return ApiJson.response(200, new RunList(runs, total, reply.problems(), reply.lastEvent()));
        }, context.files());
  }

  CompletionStage<HttpResponse> events(ApiRequest request, String run) {
    long after = request.number(Parameter.AFTER);
    int limit = (int) request.number(Parameter.EVENT_LIMIT);
    Duration wait = Duration.ofSeconds(request.number(Parameter.WAIT));
    return context.await(run, request.caller(), () -> scheduler.events(run, after, limit, wait))
        .thenApply(events -> ApiJson.response(200, new EventList(events)));
  }

  CompletionStage<HttpResponse> operate(ApiRequest request, String run, OperationKind kind) {
    String key = key(request).orElse(null);
    return scheduler
        .ask(ControlProtocol.OperationIs.class, replyTo -> new ControlProtocol.Operate(run, kind, key, requester(request), replyTo))
        .thenApply(reply -> withLocation(202, "operations/" + reply.operation().id(), reply.operation()));
  }

  /** A run that goes on writes into its directory, so its owner must still be admitted there. */
  CompletionStage<HttpResponse> resume(ApiRequest request, String run) {
    return request.caller().level() == Level.COMMAND
        ? operate(request, run, OperationKind.RESUME)
        : context.read(run, request.caller(), RunView::id).thenCompose(_ -> operate(request, run, OperationKind.RESUME));
  }

  CompletionStage<HttpResponse> operation(String id) {
    return scheduler.ask(ControlProtocol.OperationIs.class, replyTo -> new ControlProtocol.GetOperation(id, replyTo))
        .thenApply(reply -> ApiJson.response(200, reply.operation()));
  }

  CompletionStage<HttpResponse> nodes() {
    return scheduler.ask(ControlProtocol.Nodes.class, ControlProtocol.ListNodes::new)
        .thenApply(reply -> ApiJson.response(200, new NodeList(reply.nodes(), reply.missing(), reply.problems())));
  }

  CompletionStage<HttpResponse> drain(ApiRequest request, String node) {
    request.requireControlOfAll("drain nodes");
    return scheduler.ask(ControlProtocol.Draining.class, replyTo -> new ControlProtocol.Drain(node, replyTo))
        .thenApply(reply -> withLocation(202, "nodes", new Draining(reply.node(), "draining")));
  }

  private static Requester requester(ApiRequest request) {
    return new Requester(request.caller().name(), request.caller().level() != Level.COMMAND);
  }

  private static Optional<String> key(ApiRequest request) {
    Optional<String> key = request.optional(Parameter.KEY);
    if (key.isPresent() && !key.get().matches(Objects.requireNonNull(Parameter.KEY.schema().pattern()))) {
      throw Problem.of(400, "Idempotency-Key = " + SafeText.ascii(key.get()) + ": must be 1 to 128 printable ASCII characters, no spaces");
    }
    return key;
  }

  private static HttpResponse withLocation(int status, String location, Object value) {
    return ApiJson.response(status, value).addHeader(RawHeader.create("Location", Contract.BASE + location));
  }
}
