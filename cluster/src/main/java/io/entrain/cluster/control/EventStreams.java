package io.entrain.cluster.control;

import akka.NotUsed;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.MediaTypes;
import akka.japi.Pair;
import akka.japi.pf.PFBuilder;
import akka.stream.SharedKillSwitch;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.entrain.cluster.control.ApiServerSetup.Limits;
import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.security.AccessList.Caller;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves streams of server-sent events. Repeatedly asks the scheduler for the events after the last one sent; the scheduler answers when
 * there are some. A client that reconnects with the number of its last event misses none.
 */
final class EventStreams {
  static final String DESCRIPTION = "Server-sent events: id is the number of the event, event its kind, data a RunEvent. Comments keep the"
      + " connection alive. An event of kind problem ends the stream; reconnect with Last-Event-ID.";

  private static final int BATCH = 100;
  private static final ByteString BEGIN = ByteString.fromString("retry: 2000\n\n");
  private static final ByteString HEARTBEAT = ByteString.fromString(": still here\n\n");

  private final ApiContext runs;
  private final Limits limits;
  private final SharedKillSwitch end;
  private final AtomicInteger open = new AtomicInteger();

  /** Creates the handler. {@code end} ends all streams. */
  EventStreams(ApiContext runs, Limits limits, SharedKillSwitch end) {
    this.runs = runs;
    this.limits = limits;
    this.end = end;
  }

  CompletionStage<HttpResponse> ofRun(ApiRequest request, String run) {
    long after = after(request);
    requireFreeStream();
    return runs.read(run, request.caller(), _ -> response(run, after, request.caller()));
  }

  CompletionStage<HttpResponse> ofAll(ApiRequest request) {
    long after = after(request);
    requireFreeStream();
    return CompletableFuture.completedFuture(response(null, after, request.caller()));
  }

  private static long after(ApiRequest request) {
    return request.number(request.optional(Parameter.LAST_EVENT).isPresent() ? Parameter.LAST_EVENT : Parameter.AFTER);
  }

  private void requireFreeStream() {
    if (open.get() >= limits.streams()) {
      throw Problem.later("too many streams are open on this node: the maximum is " + limits.streams());
    }
  }

  private HttpResponse response(@Nullable String run, long after, Caller caller) {
    return HttpResponse.create()
        .withEntity(HttpEntities.createChunked(MediaTypes.TEXT_EVENT_STREAM.toContentType(), source(run, after, caller)));
  }

  /** Counts a stream only when it starts, because a stream whose client has already gone never starts or ends. */
  private Source<ByteString, ?> source(@Nullable String run, long after, Caller caller) {
    return Source.lazySource(() -> {
      if (open.incrementAndGet() > limits.streams()) {
        open.decrementAndGet();
        return Source.single(problem(Problem.later("too many streams are open on this node")));
      }
      return Source.single(BEGIN)
          .concat(events(run, after, caller))
          .recover(new PFBuilder<Throwable, ByteString>().matchAny(failure -> problem(endedBy(failure))).build())
          .keepAlive(limits.heartbeat(), () -> HEARTBEAT)
          .via(end.flow())
          .watchTermination((mat, done) -> {
            done.whenComplete((_, _) -> open.decrementAndGet());
            return mat;
          });
    });
  }

  private static Problem endedBy(Throwable failure) {
    Problem problem = Problem.of(failure);
    return problem.status() == 403 ? problem : Problem.later("the scheduler of runs does not answer; try again later");
  }

  private Source<ByteString, NotUsed> events(@Nullable String run, long after, Caller caller) {
    return Source.unfoldAsync(
        after, last -> next(run, last, caller).thenApply(events -> Optional.of(Pair.create(lastOf(events, last), events))))
        .mapAsync(1, events -> run == null ? runs.only(events, caller) : CompletableFuture.completedFuture(events))
        .filter(events -> !events.isEmpty())
        .map(EventStreams::text);
  }

  private CompletionStage<List<RunEvent>> next(@Nullable String run, long last, Caller caller) {
    Supplier<CompletionStage<List<RunEvent>>> events = () -> runs.scheduler().events(run, last, BATCH, limits.answer());
    return run == null ? events.get() : runs.await(run, caller, events);
  }

  private static long lastOf(List<RunEvent> events, long defaultNumber) {
    return events.isEmpty() ? defaultNumber : events.getLast().number();
  }

  private static ByteString text(List<RunEvent> events) {
    StringBuilder text = new StringBuilder();
    for (RunEvent event : events) {
      text.append("id: ").append(event.number()).append("\nevent: ").append(event.kind());
      text.append("\ndata: ").append(ApiJson.text(event)).append("\n\n");
    }
    return ByteString.fromString(text.toString());
  }

  private static ByteString problem(Problem problem) {
    return ByteString.fromString("event: problem\ndata: " + ApiJson.text(problem.fields()) + "\n\n");
  }
}
