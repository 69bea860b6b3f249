package io.entrain.cluster.queue;

import akka.actor.typed.javadsl.TimerScheduler;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.files.DataFileException;
import io.entrain.training.LoopView;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Delivers events of runs to clients. A client can wait for the next event. Used only by {@link RunScheduler}. */
final class EventFeed {
  private static final int MAX_EVENTS = 1000;
  private static final long MAX_WAIT_MS = 60_000;

  private final TimerScheduler<RunScheduler.Command> timers;
  private final EventLog log;
  private final ReplySender replies;
  private final BiConsumer<RunEntry, RunEvent> observer;
  private final List<Waiter> waiters = new ArrayList<>();

  /** {@code begin}: the first event gets the next higher number; {@code observer}: gets each event after it was stored. */
  EventFeed(TimerScheduler<RunScheduler.Command> timers, long begin, BiConsumer<RunEntry, RunEvent> observer, ReplySender replies) {
    this.timers = timers;
    this.observer = observer;
    this.replies = replies;
    log = new EventLog(begin);
  }

  /** A client that waits for an event. Two clients with equal requests are different waiters. */
  static final class Waiter {
    private final ControlProtocol.GetEvents request;

    private Waiter(ControlProtocol.GetEvents request) {
      this.request = request;
    }
  }

  /**
   * Adds an event and sends it to the clients that wait for it. It is written to the data directory only if this still belongs to the run.
   */
  void add(
      RunEntry entry, Path directory, RunEvent.Kind kind, Cause cause, RunState state, String text, @Nullable LoopView loop) {
    observer.accept(entry, addQuietly(entry, directory, kind, cause, state, text, loop));
  }

  /** Like {@link #add}, but the observer is not told. */
  RunEvent addQuietly(
      RunEntry entry, Path directory, RunEvent.Kind kind, Cause cause, RunState state, String text, @Nullable LoopView loop) {
    Path writable = holdsRun(entry, directory) ? directory : null;
    RunEvent event = log.add(writable, number -> new RunEvent(number, Instant.now(), entry.id().value(), kind, cause, state, text, loop));
    List<Waiter> served =
        waiters.stream()
            .filter(waiter -> waiter.request.run() == null || waiter.request.run().equals(event.run()))
            .filter(waiter -> event.number() > waiter.request.after())
            .toList();
    waiters.removeAll(served);
    served.forEach(
        waiter -> {
          timers.cancel(waiter);
          replies.send(waiter.request.replyTo(), new ControlProtocol.Events(List.of(event)));
        });
    return event;
  }

  long last() {
    return log.last();
  }

  private static boolean holdsRun(RunEntry entry, Path directory) {
    try {
      return entry.whyLost(directory).isEmpty();
    } catch (DataFileException _) {
      return false;
    }
  }

  /** Answers a request for events. {@code directory}: data directory of the requested run; null: events of all runs are requested. */
  void answer(ControlProtocol.GetEvents request, @Nullable Path directory) {
    List<RunEvent> events = log.after(request.after(), request.run(), directory, Math.clamp(request.limit(), 1, MAX_EVENTS));
    if (!events.isEmpty() || request.waitMs() <= 0) {
      replies.send(request.replyTo(), new ControlProtocol.Events(events));
      return;
    }
    Waiter waiter = new Waiter(request);
    waiters.add(waiter);
    Duration wait = Duration.ofMillis(Math.min(request.waitMs(), MAX_WAIT_MS));
    timers.startSingleTimer(waiter, new RunScheduler.WaitEnded(waiter), wait);
  }

  void endWait(Waiter waiter) {
    if (waiters.remove(waiter)) {
      replies.send(waiter.request.replyTo(), new ControlProtocol.Events(List.of()));
    }
  }
}
