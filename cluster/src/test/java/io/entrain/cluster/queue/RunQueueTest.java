package io.entrain.cluster.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static picocli.CommandLine.populateCommand;

import io.entrain.cluster.SmallNetwork;
import io.entrain.cluster.placement.Wait;
import io.entrain.cluster.protocol.ControlProtocol;
import io.entrain.cluster.protocol.JobProgress;
import io.entrain.cluster.protocol.Requester;
import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.protocol.RunView;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.Job;
import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunOptions;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.supervisor.SubmittedRun;
import io.entrain.files.RunLock;
import io.entrain.files.RunLockedException;
import io.entrain.request.TestRequest;
import io.entrain.training.TrainOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunQueueTest {
  @TempDir
  Path root;

  private ControlProtocol.Submit initialisation(int tasks) {
    return new ControlProtocol.Submit(
        "key-" + tasks, "data", new RunOptions(TrainOptions.ofLoops(1), tasks), 0, 0, Requester.CLUSTER, null);
  }

  @Test
  void shouldCountTheMemoryOfTheTasksThatARunInitialises() throws IOException {
    SmallNetwork.parameters(root.resolve("data"), "");
    RunQueue queue = QueuedRuns.queue(root);
    long one = queue.footprint(queue.submit(initialisation(1)).entry()).bytes();
    long many = queue.footprint(queue.submit(initialisation(5000)).entry()).bytes();
    long targetBytes = 120 * 10 * Float.BYTES;
    assertThat(many - one).isGreaterThanOrEqualTo(4999 * targetBytes);
  }

  /** Each of these has exhausted a heap of 256 MB, although its neurons and synapses need little. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      100000 | train_duration = 40 ms
      1      | train_duration = 3000 s
      1      | train_duration = 400 s, synaptic_delay = 300 s
      1      | train_duration = 2000 s, LX = 2000, learn_every = 1 s, wid = 1 s
      """)
  void shouldCountTheMemoryOfManyTasksAndLongTrials(int tasks, String parameters) throws IOException {
    Files.writeString(
        Files.createDirectory(root.resolve("data")).resolve("entrain.conf"),
        "seed = 1, Ncells = 16, K = 2, L = 2, dt = 0.5 ms, refrac = 0.5 ms, stim_on = 5 ms, stim_off = 10 ms, u0_skip_time = 10 ms, "
            + parameters);
    RunQueue queue = QueuedRuns.queue(root);
    assertThat(queue.footprint(queue.submit(initialisation(tasks)).entry()).bytes()).isGreaterThan(220L << 20);
  }

  @Test
  void shouldRefuseAMistypedNumberOfTasks() throws IOException {
    SmallNetwork.parameters(root.resolve("data"), "");
    assertThatThrownBy(() -> QueuedRuns.queue(root).check(initialisation(100_000_000)))
        .hasMessage("--tasks = 100000000: must be at most 100000");
  }

  @Test
  void shouldNotLetTheMemoryOfAHugeNetworkOverflow() throws IOException {
    Files.createDirectory(root.resolve("data"));
    Files.writeString(root.resolve("data/entrain.conf"), "seed = 1, Ncells = 50000000, K = 100, L = 10, train_duration = 1000 s");
    RunQueue queue = QueuedRuns.queue(root);
    for (int tasks : new int[] {500_000, 700_000, Integer.MAX_VALUE}) {
      assertThat(queue.footprint(queue.submit(initialisation(tasks)).entry()).bytes()).isBetween(1L << 56, 1L << 59);
    }
  }

  @Test
  void shouldSelectTheNextRunWhenAQueuedRunCannotBeStarted() {
    RunEntry first = QueuedRuns.submit(root, "1");
    RunEntry second = QueuedRuns.submit(root, "2");
    RunQueue queue = QueuedRuns.queue(root);
    assertThat(QueuedRuns.next(queue)).contains(first);
    queue.postpone(first);
    assertThat(QueuedRuns.next(queue)).contains(second);
  }

  /** Another process may be training it. */
  @Test
  void shouldKeepTheDirectoryOfAnActiveRunThatCannotBeStarted() {
    RunEntry first = QueuedRuns.submit(root, "1");
    QueuedRuns.submit(root, "1", "again");
    RunEntry other = QueuedRuns.submit(root, "2");
    RunQueue queue = QueuedRuns.queue(root);
    queue.change(first, RunCommand.START, "");
    queue.postpone(first);
    assertThat(queue.candidates(List.of()).wanting()).containsExactly(other);
  }

  @Test
  void shouldTrainTheRunsOfADirectoryOneAfterTheOther() {
    RunEntry first = QueuedRuns.submit(root, "1");
    RunEntry again = QueuedRuns.submit(root, "1", "again");
    RunEntry other = QueuedRuns.submit(root, "2");
    RunQueue queue = QueuedRuns.queue(root);
    assertThat(queue.candidates(List.of()).wanting()).containsExactly(first, other);
    queue.prioritise(again, 1, "");
    Candidates candidates = queue.candidates(List.of(first));
    assertThat(candidates.wanting()).as("the first run has its supervisor").containsExactly(first, other);
    assertThat(candidates.waits())
        .containsExactly(Map.entry(again.id().value(), new Wait("waits for the end of run " + first.id() + ", which also uses 1", true)));
  }

  @Test
  void shouldLetAPausedRunDelayOnlyTheRunsOfItsDirectory() {
    RunEntry paused = QueuedRuns.submit(root, "1");
    RunEntry again = QueuedRuns.submit(root, "1", "again");
    RunEntry other = QueuedRuns.submit(root, "2");
    RunQueue queue = QueuedRuns.queue(root);
    try (SubmittedRun run = new SubmittedRun(queue.directory(paused), paused, "here", _ -> false, _ -> {})) {
      run.beginEpoch();
      run.change(RunCommand.START, "");
      run.change(RunCommand.PAUSE, "");
    }
    Candidates candidates = queue.candidates(List.of());
    assertThat(candidates.wanting()).containsExactly(other);
    assertThat(candidates.begun()).extracting(RunEntry::id).containsExactly(paused.id());
    queue.waits().update(candidates.waits());
    String reason = "waits because run " + paused.id() + " in 1 is paused; resume, stop or cancel that run";
    assertThat(queue.view(again)).extracting("progress.reason", "sharing.waitingFor").containsOnly(reason);
  }

  @Test
  void shouldSkipARunWhoseEndCannotBeRecorded() {
    RunEntry first = QueuedRuns.submit(root, "1");
    RunEntry second = QueuedRuns.submit(root, "2");
    RunQueue queue = QueuedRuns.queue(root);
    queue.finish(first);
    assertThat(QueuedRuns.next(queue)).contains(second);
    queue.change(second, RunCommand.STOP, "");
    queue.finish(second);
    queue.change(second, RunCommand.RESUME, "");
    assertThat(QueuedRuns.next(queue).map(RunEntry::id)).contains(second.id());
  }

  @Test
  void shouldLetAResumedRunKeepItsPlace() {
    RunEntry first = QueuedRuns.submit(root, "1");
    QueuedRuns.submit(root, "2");
    RunQueue queue = QueuedRuns.queue(root);
    queue.change(first, RunCommand.STOP, "");
    queue.change(first, RunCommand.RESUME, "");
    assertThat(QueuedRuns.next(queue).map(RunEntry::id)).contains(first.id());
  }

  @Test
  void shouldMoveOnlyAQueuedRun() {
    RunEntry first = QueuedRuns.submit(root, "1");
    RunEntry second = QueuedRuns.submit(root, "2");
    RunQueue queue = QueuedRuns.queue(root);
    queue.prioritise(second, 1, "");
    assertThat(QueuedRuns.next(queue).map(RunEntry::id)).contains(second.id());
    queue.change(first, RunCommand.STOP, "");
    assertThatThrownBy(() -> queue.prioritise(first, 2, "")).hasMessageContaining("the run is stopped; only a queued run can be moved");
  }

  @Test
  void shouldResumeALostRunWhenItsDirectoryIsBack() throws IOException {
    RunEntry entry = QueuedRuns.submit(root, "1");
    RunQueue queue = QueuedRuns.queue(root);
    Files.move(root.resolve("1"), root.resolve("moved"));
    assertThat(QueuedRuns.next(queue)).isEmpty();
    Files.move(root.resolve("moved"), root.resolve("1"));
    assertThat(QueuedRuns.next(queue)).as("nobody has resumed it").isEmpty();
    RunEntry lost = queue.find(entry.id().value()).orElseThrow();
    assertThatThrownBy(() -> queue.change(lost, RunCommand.STOP, "")).hasMessageContaining("cannot stop a run that is lost");
    queue.change(lost, RunCommand.RESUME, "");
    assertThat(QueuedRuns.next(queue).map(RunEntry::id)).contains(entry.id());
  }

  @Test
  void shouldNotLetAJobOvertakeAnEarlierRunOfItsDirectory() {
    RunEntry first = QueuedRuns.submit(root, "1");
    RunQueue queue = QueuedRuns.queue(root);
    queue.submit(
        new ControlProtocol.Submit(
            "urgent", "1", RunOptions.of(Job.of(populateCommand(new TestRequest(), "net", "-n=2", "--no-plot"))), 9, 0, Requester.CLUSTER,
            null));
    assertThat(queue.candidates(List.of()).wanting()).containsExactly(first);
    queue.postpone(first);
    assertThat(queue.candidates(List.of()).wanting()).isEmpty();
  }

  /** Writing to this device fails as on a full disk. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldRemoveADirectoryWhoseLockCannotBeWritten() throws IOException {
    Path directory = Files.createDirectory(root.resolve("old"));
    Files.createSymbolicLink(directory.resolve("run.lock"), Path.of("/dev/full"));
    assertThat(QueuedRuns.queue(root).remove("old", Set.of())).isInstanceOf(ControlProtocol.Removed.class);
    assertThat(directory).doesNotExist();
  }

  @Test
  void shouldNotRemoveADirectoryThatACommandHasLocked() throws IOException {
    try (RunLock _ = RunLock.forCommand(Files.createDirectory(root.resolve("used")), _ -> {})) {
      assertThatThrownBy(() -> QueuedRuns.queue(root).remove("used", Set.of())).isInstanceOf(RunLockedException.class);
    }
  }

  @Test
  void shouldShowTheTasksTheWaitAndTheLastProgressOnANewLeadingNode() {
    RunEntry entry = QueuedRuns.submit(root, "1");
    RunQueue earlier = QueuedRuns.queue(root);
    earlier.change(entry, RunCommand.START, "");
    earlier.advanced(entry, new JobProgress("running tasks", 2, 6));
    earlier.change(entry, RunCommand.RECOVER, "n1 is lost");
    String id = entry.id().value();
    Instant printed = Instant.parse("2026-11-24T12:00:00Z");
    new EventLog(0).add(
        root.resolve("1"), number -> new RunEvent(number, printed, id, RunEvent.Kind.OUTPUT, Cause.PROGRESS, RunState.RUNNING, "", null));

    RunQueue queue = QueuedRuns.queue(root);
    RunView view = queue.view(queue.find(id).orElseThrow());
    assertThat(view.jobProgress()).isEqualTo(new JobProgress("", 2, 6));
    assertThat(view.progress().lastProgress()).isEqualTo(printed);
    assertThat(view.sharing().waitingFor()).isEqualTo("waits for its next attempt: n1 is lost");
    queue.observed(entry).lastProgress = Instant.now();
    assertThat(queue.view(entry).progress().lastProgress()).isAfter(printed);
  }
}
