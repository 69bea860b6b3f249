package io.entrain.cluster.control;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.ControlProtocol.Reply;
import io.entrain.cluster.protocol.RunEvent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends requests to the scheduler of runs, which may be on another node. */
record SchedulerClient(ActorSystem<?> system, ActorRef<ControlProtocol.Request> scheduler, LocalNodeStatus localNode, Duration timeout) {
  private static final AtomicLong REQUESTS = new AtomicLong();

  /** Returns the answer of the scheduler; the stage fails with a {@link Problem}. */
  <T extends Reply> CompletionStage<T> ask(Class<T> expected, Function<ActorRef<Reply>, ControlProtocol.Request> request) {
    return ask(expected, request, Duration.ZERO);
  }

  /** Like {@link #ask(Class, Function)}; the scheduler may delay its answer by {@code waiting}. */
  <T extends Reply> CompletionStage<T> ask(
      Class<T> expected, Function<ActorRef<Reply>, ControlProtocol.Request> request, Duration waiting) {
    if (!localNode.ready().getAsBoolean()) {
      return CompletableFuture.failedStage(
          Problem.later("node " + localNode.node() + " is not a member of its cluster yet, or no longer"));
    }
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    Reply silence =
        new ControlProtocol.Refused(
            ControlProtocol.Reason.UNAVAILABLE, "the scheduler of runs did not answer within " + timeout.toSeconds() + " s");
    // AskPattern reuses the names of its receivers after a restart of this node, so one could get the reply to an earlier request.
    Behavior<Reply> receiver = Behaviors.setup(context -> {
      context.setReceiveTimeout(timeout.plus(waiting), silence);
      return Behaviors.receiveMessage(reply -> {
        answer.complete(reply);
        return Behaviors.stopped();
      });
    });
    scheduler.tell(request.apply(system.systemActorOf(receiver, "api-request-" + REQUESTS.incrementAndGet(), Props.empty())));
    return answer.thenApply(reply -> of(expected, reply));
  }

  /** The events after a number, of one run or of all. If there are none, the scheduler waits for one. */
  CompletionStage<List<RunEvent>> events(@Nullable String run, long after, int limit, Duration waiting) {
    return ask(
        ControlProtocol.Events.class, replyTo -> new ControlProtocol.GetEvents(run, after, limit, waiting.toMillis(), replyTo), waiting)
        .thenApply(ControlProtocol.Events::events);
  }

  private static <T extends Reply> T of(Class<T> expected, Reply reply) {
    if (reply instanceof ControlProtocol.Refused(ControlProtocol.Reason reason, String message)) {
      throw refusal(reason, message);
    }
    if (!expected.isInstance(reply)) {
      throw new IllegalStateException("the scheduler answered with " + reply.getClass().getSimpleName());
    }
    return expected.cast(reply);
  }

  private static Problem refusal(ControlProtocol.Reason reason, String message) {
    return switch (reason) {
      case INVALID -> Problem.of(400, message);
      case FORBIDDEN -> Problem.of(403, message);
      case NOT_FOUND -> Problem.of(404, message);
      case CONFLICT -> Problem.of(409, message);
      case UNAVAILABLE -> Problem.later(message);
    };
  }
}
