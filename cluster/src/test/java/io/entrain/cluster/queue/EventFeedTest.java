package io.entrain.cluster.queue;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.Effect;
import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.store.RunEntry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventFeedTest {
  private final AtomicReference<EventFeed> created = new AtomicReference<>();
  private final BehaviorTestKit<RunScheduler.Command> actor = lead(0);
  private EventFeed feed = created.get();
  private final TestInbox<ControlProtocol.Reply> client = TestInbox.create();

  @TempDir
  Path root;

  private RunEntry first;
  private RunEntry second;

  /** Creates the feed of a leading node. */
  private BehaviorTestKit<RunScheduler.Command> lead(long begin) {
    return BehaviorTestKit.create(Behaviors.withTimers(timers -> {
      created.set(new EventFeed(timers, begin, (_, _) -> {}, ActorRef::tell));
      return Behaviors.empty();
    }));
  }

  @BeforeEach
  void submitRuns() {
    first = QueuedRuns.submit(root, "1");
    second = QueuedRuns.submit(root, "2");
  }

  private void add(RunEntry run, String text) {
    feed.add(run, root.resolve(run.request().directory()), RunEvent.Kind.STATE, Cause.USER, RunState.RUNNING, text, null);
  }

  /** Requests events of the first run after a known one. */
  private void request(long after, long waitMs) {
    feed.answer(new ControlProtocol.GetEvents(first.id().value(), after, 10, waitMs, client.getRef()), null);
  }

  /** Texts of the events in each reply so far. */
  private List<List<String>> replies() {
    return client.getAllReceived()
        .stream()
        .map(reply -> ((ControlProtocol.Events) reply).events().stream().map(RunEvent::text).toList())
        .toList();
  }

  private Effect.TimerScheduled<?> scheduledTimer() {
    return actor.expectEffectClass(Effect.TimerScheduled.class);
  }

  @Test
  void shouldAnswerAtOnceIfThereAreEvents() {
    add(first, "one");
    add(second, "of another run");
    add(first, "two");
    request(0, 1000);
    assertThat(replies()).containsExactly(List.of("one", "two"));
  }

  @Test
  void shouldAnswerAtOnceIfTheClientDoesNotWait() {
    request(0, 0);
    assertThat(replies()).containsExactly(List.of());
  }

  @Test
  void shouldSendTheNextEventOfTheRunToAWaitingClient() {
    request(0, 1000);
    add(second, "of another run");
    assertThat(replies()).isEmpty();
    add(first, "one");
    add(first, "two");
    assertThat(replies()).containsExactly(List.of("one"));
  }

  @Test
  void shouldAnswerWithoutEventsWhenTheWaitEnds() {
    request(0, 1000);
    Effect.TimerScheduled<?> timer = scheduledTimer();
    feed.endWait(((RunScheduler.WaitEnded) timer.msg()).waiter());
    add(first, "too late");
    assertThat(replies()).containsExactly(List.of());
  }

  @Test
  void shouldLetAClientWaitForAMinuteAtMost() {
    request(0, 100_000);
    assertThat(scheduledTimer().duration()).isEqualTo(Duration.ofMinutes(1));
  }

  @Test
  void shouldNotAnswerTwiceIfTheWaitEndsAfterAnEvent() {
    request(0, 1000);
    Effect.TimerScheduled<?> timer = scheduledTimer();
    add(first, "one");
    feed.endWait(((RunScheduler.WaitEnded) timer.msg()).waiter());
    assertThat(replies()).containsExactly(List.of("one"));
  }

  /** The client continues after the last event that it got from the earlier leading node. */
  @Test
  void shouldServeTheClientsOfAnEarlierLeadingNodeWhoseClockWasAhead() {
    Instant now = Instant.parse("2026-11-24T12:00:00Z");
    List<Path> directories = List.of(root.resolve(first.request().directory()));
    lead(EventLog.begin(InstantSource.fixed(now.plusSeconds(3600)), directories));
    feed = created.get();
    add(first, "one");
    long known = feed.last();
    lead(EventLog.begin(InstantSource.fixed(now), directories));
    feed = created.get();
    request(known, 1000);
    add(first, "two");
    assertThat(replies()).containsExactly(List.of("two"));
  }
}
