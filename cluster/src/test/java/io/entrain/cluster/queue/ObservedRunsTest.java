package io.entrain.cluster.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.protocol.RunEvent.Kind;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunHistory;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.training.LoopView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObservedRunsTest {
  private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");
  private static final String CANCELLED = "0 started, 1 loop, 2 warning, 2 loop, 3 ended cancelled";

  @TempDir
  Path root;

  private final EventLog log = new EventLog(0);
  private int tasks = 1;

  /** {@code events}: the minute, the kind and the state of each, unless this is running. The loop of minute n has the number n. */
  private void play(String events, String run, Path directory, Consumer<RunEvent> observer) {
    for (String event : events.toUpperCase(Locale.ROOT).split(", ")) {
      String[] words = event.split(" ");
      int minute = Integer.parseInt(words[0]);
      Kind kind = Kind.valueOf(words[1]);
      RunState state = words.length > 2 ? RunState.valueOf(words[2]) : RunState.RUNNING;
      LoopView loop = kind == Kind.LOOP ? new LoopView(minute, 1, 60, 6, 0.1, Collections.nCopies(tasks, 1 / 3e5), "00ff", null) : null;
      Instant time = NOON.plus(Duration.ofMinutes(minute));
      observer.accept(log.add(directory, number -> new RunEvent(number, time, run, kind, Cause.INPUT, state, "µ " + kind, loop)));
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a running run    | 20 | 0 queued queued, 80 started queued, 81 state, 82 loop
      a pause          |  6 | 0 started, 2 state paused, 3 loop paused, 10 state, 11 started, 13 loop, 14 ended completed
      a stop           |  4 | 0 started, 1 state stopping, 2 ended stopped, 9 state queued, 20 started queued, 22 ended completed
      an urgent run    |  5 | 0 started, 1 loop, 2 waiting, 3 loop, 4 checkpoint, 30 started, 31 ended completed
      a lost node      |  2 | 0 started, 1 loop, 2 recovering, 2 state recovering, 9 started recovering, 10 ended completed
      an outage        |  2 | 0 started, 1 loop, 50 warning queued, 50 state recovering, 51 started recovering, 52 ended completed
      a second process |  9 | 0 started, 5 started, 8 output, 9 ended failed
      a clock set back |  1 | 5 started, 2 loop, 3 ended completed
      """)
  void shouldCountOnlyTheTimeInWhichARunWorks(String what, int minutes, String events) {
    ObservedRun run = new ObservedRun(QueuedRuns.submit(root, "1"));
    play(events, "run", null, run::add);
    assertThat(run.history().work().total(NOON.plus(Duration.ofMinutes(100)))).as(what).contains(Duration.ofMinutes(minutes));
  }

  /** Starts a run in the directory {@code data}. {@code observed}: false for a release that stored no history. */
  private RunEntry run(RunQueue queue, String key, String events, boolean observed) throws IOException {
    Path directory = Files.createDirectories(root.resolve("data"));
    RunEntry entry = QueuedRuns.submit(root, "data", key);
    queue.change(entry, RunCommand.START, "");
    play(events, entry.id().value(), directory, observed ? event -> queue.observe(entry, event) : _ -> {});
    if (events.endsWith("cancelled")) {
      queue.change(entry, RunCommand.CANCEL, "");
    }
    return entry;
  }

  private static List<RunView> list(RunQueue queue) {
    return queue.overview().runs().stream().map(queue::view).toList();
  }

  @Test
  void shouldListAnEndedRunAsBeforeAfterARestartWithoutItsEvents() throws IOException {
    RunQueue queue = QueuedRuns.queue(root);
    run(queue, "a", CANCELLED, true);
    Files.delete(root.resolve("data").resolve(EventLog.FILE));
    assertThat(list(QueuedRuns.queue(root))).isEqualTo(list(queue)).singleElement().extracting(RunView::progress)
        .extracting("completedLoop", "lastLoopResult.correlation", "reason", "workedSeconds").containsExactly(2, 0.1, "µ warning", 180.0);
  }

  @Test
  void shouldAddTheLastEventsOfAKilledLeadingNodeOnceAndNotTheOutage() throws IOException {
    run(QueuedRuns.queue(root), "a", "0 started, " + "1 loop, ".repeat(200) + "2 checkpoint, " + "3 loop, ".repeat(200) + "4 loop", true);
    for (int restart = 0; restart < 2; restart++) {
      assertThat(list(QueuedRuns.queue(root))).singleElement().extracting(RunView::progress)
          .extracting("completedLoop", "workedSeconds").containsExactly(4, 240.0);
    }
  }

  @Test
  void shouldReadAndStoreTheHistoriesOfTheRunsOfAnEarlierRelease() throws IOException {
    RunQueue earlier = QueuedRuns.queue(root);
    run(earlier, "a", CANCELLED, false);
    run(earlier, "b", "10 started, " + "11 loop, ".repeat(500) + "15 ended cancelled", false);
    List<RunView> runs = list(QueuedRuns.queue(root));
    assertThat(runs).extracting("progress.completedLoop").containsExactly(2, 11);
    assertThat(runs).extracting("progress.workedSeconds").containsExactly(180.0, 300.0);
    Files.delete(root.resolve("data").resolve(EventLog.FILE));
    assertThat(list(QueuedRuns.queue(root))).isEqualTo(runs);
  }

  @Test
  void shouldGiveNoTimeForARunOfAnEarlierReleaseWhoseEventsAreGone() throws IOException {
    RunEntry entry = run(QueuedRuns.queue(root), "a", CANCELLED, false);
    Files.delete(root.resolve("data").resolve(EventLog.FILE));
    RunQueue queue = QueuedRuns.queue(root);
    assertThat(queue.view(entry).progress().workedSeconds()).isNull();
    assertThat(queue.observed(entry).history()).isEqualTo(RunHistory.NONE);
  }

  @Test
  void shouldKeepTheEntryOfARunWithVeryManyTasksReadable() throws IOException {
    tasks = 100_000;
    run(QueuedRuns.queue(root), "a", "0 started, 1 loop, 2 ended cancelled", true);
    assertThat(list(QueuedRuns.queue(root))).extracting("progress.lastLoopResult.correlation").containsExactly(0.1);
  }
}
