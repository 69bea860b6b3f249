package io.entrain.cluster.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.protocol.RunEvent.Kind;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.RunHistory;
import io.entrain.cluster.run.RunState;
import io.entrain.training.LoopSummary;
import io.entrain.training.LoopView;
import io.entrain.training.checkpoint.TaskCorrelations;
import io.entrain.training.metrics.Validation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventLogTest {
  private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");

  @TempDir
  Path directory;

  private RunEvent add(EventLog log, String run, String text) {
    return add(log, run, directory, Kind.LOOP, text, new LoopView(1, 1, 0.5, 6, null, List.of(), "00ff", null));
  }

  private static RunEvent add(EventLog log, String run, Path directory, Kind kind, String text, LoopView loop) {
    return log.add(directory, number -> new RunEvent(number, NOON, run, kind, Cause.PROGRESS, RunState.RUNNING, text, loop));
  }

  @Test
  void shouldKeepFewerEventsInMemoryIfTheyHaveManyTasks() {
    EventLog log = new EventLog(0);
    LoopView loop = new LoopView(1, 1, 0.5, 6, null, Collections.nCopies(5000, 0.5), "00ff", null);
    for (int event = 0; event < 100; event++) {
      add(log, "a", null, Kind.LOOP, "loop", loop);
    }
    assertThat(log.after(0, null, null, 1000)).hasSizeBetween(1, 20);
  }

  @Test
  void shouldNotSearchTheFileAgainForAnEndedRun() {
    RunEvent last = add(new EventLog(0), "a", directory, Kind.ENDED, "ended", null);
    EventLog later = new EventLog(1000);
    assertThat(later.after(last.number(), "a", directory, 10)).isEmpty();
    add(new EventLog(500), "a", directory, Kind.ENDED, "only a search would find this", null);
    assertThat(later.after(last.number(), "a", directory, 10)).isEmpty();
    RunEvent resumed = add(later, "a", directory, Kind.STATE, "resumed", null);
    assertThat(later.after(last.number(), "a", directory, 10)).endsWith(resumed);
  }

  @Test
  void shouldReadOnlyTheDigestsOfTheLastLoops() {
    EventLog log = new EventLog(0);
    add(log, "a", directory, Kind.QUEUED, "submitted", null);
    for (int loop = 1; loop <= 12; loop++) {
      add(log, "a", directory, Kind.LOOP, "x".repeat(1 << 20), new LoopView(loop, 1, 0.5, 6, null, List.of(), "00ff", null));
    }
    assertThat(EventLog.digests(directory, "a")).containsOnlyKeys(6, 7, 8, 9, 10, 11, 12);
  }

  @Test
  void shouldReturnEventsAfterAKnownOne() {
    EventLog log = new EventLog(100);
    RunEvent first = add(log, "a", "one");
    add(log, "b", "two");
    RunEvent third = add(log, "a", "three");
    assertThat(first.number()).isEqualTo(101);
    assertThat(log.after(first.number(), "a", directory, 10)).containsExactly(third);
    assertThat(log.after(100, null, null, 2)).extracting(RunEvent::text).containsExactly("one", "two");
  }

  @Test
  void shouldReadEventsOfAnEarlierScheduler() throws IOException {
    EventLog earlier = new EventLog(0);
    RunEvent submitted = add(earlier, "a", directory, Kind.QUEUED, "submitted", null);
    RunEvent loop = add(earlier, "a", "loop 1");
    Files.writeString(directory.resolve(EventLog.FILE), "{\"number\": 7, half a li", StandardOpenOption.APPEND);
    EventLog later = new EventLog(1000);
    assertThat(later.after(0, "a", directory, 10)).containsExactly(submitted, loop);
  }

  /** The other runs come from a cluster whose clock was ahead, and from one whose clock was behind. */
  @Test
  void shouldFindEachPlaceInALongFileAmongTheEventsOfOtherRuns() throws IOException {
    EventLog ahead = new EventLog(1_000_000);
    EventLog own = new EventLog(1000);
    EventLog behind = new EventLog(0);
    add(ahead, "before", directory, Kind.QUEUED, "submitted", null);
    IntStream.range(0, 100).forEach(_ -> add(ahead, "before", "text"));
    List<RunEvent> events = IntStream.range(0, 200).mapToObj(loop -> add(own, "ours", "\u20ac".repeat(loop))).toList();
    IntStream.range(0, 100).forEach(_ -> add(behind, "after", "resumes ours"));
    Files.writeString(directory.resolve(EventLog.FILE), "{\"number\": 7, half a li", StandardOpenOption.APPEND);
    for (int known = 0; known <= 200; known++) {
      assertThat(new EventLog(2_000_000).after(1000 + known, "ours", directory, 3))
          .isEqualTo(events.subList(known, Math.min(known + 3, 200)));
    }
  }

  /** The first line has a number that would be returned if it were read. */
  @Test
  void shouldNotReadALongFileFromItsStart() {
    add(new EventLog(1_000_000), "a", directory, Kind.QUEUED, "submitted", null);
    EventLog earlier = new EventLog(0);
    List<RunEvent> events = IntStream.range(0, 300).mapToObj(_ -> add(earlier, "a", "text")).toList();
    assertThat(new EventLog(2_000_000).after(298, "a", directory, 10)).isEqualTo(events.subList(298, 300));
  }

  @Test
  void shouldFindTheLastLoopOfARunThatAnEarlierSchedulerHasSeen() {
    EventLog earlier = new EventLog(0);
    add(earlier, "a", directory, Kind.QUEUED, "submitted", null);
    add(earlier, "a", "loop 1");
    LoopView last = new LoopView(2, 1, 0.5, 6, null, List.of(), "0abc", null);
    add(earlier, "a", directory, Kind.LOOP, "loop 2", last);
    add(earlier, "b", "loop 1");

    Map<String, RunHistory> histories = EventLog.histories(directory, Map.of("a", RunHistory.NONE, "c", RunHistory.NONE));
    assertThat(histories.get("a").lastLoop()).isEqualTo(last);
    assertThat(histories.get("c")).isEqualTo(RunHistory.NONE);
  }

  /** Clients continue after the last number that they know. */
  @Test
  void shouldContinueAfterTheLastStoredNumberIfTheClockOfTheNewLeaderIsBehind() throws IOException {
    InstantSource early = InstantSource.fixed(NOON.minusSeconds(3600));
    EventLog before = new EventLog(EventLog.begin(InstantSource.fixed(NOON), List.of(directory)));
    RunEvent last = add(before, "a", directory, Kind.QUEUED, "submitted", null);
    Files.writeString(directory.resolve(EventLog.FILE), "{\"number\": 7, half a li", StandardOpenOption.APPEND);
    assertThat(EventLog.begin(early, List.of(directory))).isEqualTo(last.number());
    assertThat(EventLog.begin(early, List.of(directory.resolve("gone")))).isLessThan(last.number());
  }

  @Test
  void shouldShowValidationWithOneTrialAsAShareWithoutValues() {
    Validation.Measure measure = new Validation.Measure(0.5, 0.25, 0.5, 0.75);
    Validation.Measure none = new Validation.Measure(Double.NaN, Double.NaN, Double.NaN, Double.NaN);
    LoopView loop =
        LoopView.of(new LoopSummary(2, 0, 1, 5, TaskCorrelations.single(0.5), 0, 1, new Validation(measure, measure, none)));
    assertThat(loop.validation().explained()).isEqualTo(new LoopView.ShareView(null, null, null, null));
    LoopView read = new LoopView(1, 1, 0.5, 6, null, List.of(), "00ff", new LoopView.ValidationView(1, measure, measure, null));
    assertThat(read.validation().explained()).as("null in files of earlier releases").isEqualTo(loop.validation().explained());
  }

  @Test
  void shouldReadEventsOfEarlierReleasesWithoutACause() throws IOException {
    Files.writeString(
        directory.resolve(EventLog.FILE),
        """
        {"number":5,"time":"2026-11-24T12:00:00Z","run":"a","kind":"state","state":"paused","text":"the run is paused","loop":null}
        """);
    assertThat(new EventLog(1000).after(0, "a", directory, 10))
        .containsExactly(new RunEvent(5, NOON, "a", Kind.STATE, Cause.PROGRESS, RunState.PAUSED, "the run is paused", null));
  }

  @Test
  void shouldReadTheDigestsOfTheLoopsOfARun() {
    EventLog log = new EventLog(0);
    add(log, "a", directory, Kind.QUEUED, "submitted", null);
    add(log, "a", directory, Kind.LOOP, "loop 1", new LoopView(1, 1, 0.5, 6, null, List.of(), "00000000000000ff", null));
    add(log, "b", directory, Kind.LOOP, "loop 2", new LoopView(2, 1, 0.5, 6, null, List.of(), "0000000000000001", null));
    assertThat(EventLog.digests(directory, "a")).isEqualTo(Map.of(1, 255L));
  }

  /** The user may resume the run. It would fail again if it were compared with the wrong digests. */
  @Test
  void shouldNotTrustDigestsFromBeforeADefect() {
    EventLog log = new EventLog(0);
    add(log, "a", directory, Kind.QUEUED, "submitted", null);
    add(log, "a", directory, Kind.LOOP, "loop 1", new LoopView(1, 1, 0.5, 6, null, List.of(), "00000000000000ff", null));
    log.add(directory, number -> new RunEvent(number, NOON, "a", Kind.ENDED, Cause.DEFECT, RunState.FAILED, "other weights", null));
    add(log, "a", directory, Kind.LOOP, "loop 2", new LoopView(2, 1, 0.5, 6, null, List.of(), "0000000000000002", null));
    assertThat(EventLog.digests(directory, "a")).isEqualTo(Map.of(2, 2L));
  }

  /** Another experiment can take the place of the directory at any moment, and there are many loops. */
  @Test
  void shouldNotCreateTheFileForALoop() {
    add(new EventLog(0), "a", "loop 1");
    assertThat(directory.resolve(EventLog.FILE)).doesNotExist();
  }

  @Test
  void shouldKeepEventsThatCannotBeWritten() {
    EventLog log = new EventLog(0);
    RunEvent event = add(log, "a", directory.resolve("gone"), Kind.STATE, "text", null);
    assertThat(log.after(0, "a", null, 10)).isEqualTo(List.of(event));
  }
}
