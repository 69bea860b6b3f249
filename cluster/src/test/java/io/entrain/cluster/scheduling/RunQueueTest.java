package io.entrain.cluster.scheduling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.training.SubmittedRun;
import io.entrain.training.StartingPoint;
import io.entrain.training.TaskChoice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunQueueTest {
  @TempDir
  Path root;

  @Test
  void shouldSelectTheNextRunWhenAQueuedRunCannotBeStarted() {
    RunEntry first = QueuedRuns.submit(root, "1");
    RunEntry second = QueuedRuns.submit(root, "2");
    RunQueue queue = QueuedRuns.queue(root);
    assertThat(queue.nextRun()).contains(first);
    queue.postpone(first);
    assertThat(queue.nextRun()).contains(second);
  }

  /** Only one run may be active, and another process may be training this one. */
  @Test
  void shouldSelectNoRunWhenTheActiveRunCannotBeStarted() {
    RunEntry first = QueuedRuns.submit(root, "1");
    QueuedRuns.submit(root, "2");
    RunQueue queue = QueuedRuns.queue(root);
    try (SubmittedRun run = new SubmittedRun(queue.directory(first), first, "here", _ -> false, _ -> {})) {
      run.beginEpoch();
      run.begin(StartingPoint.beginning(1), TaskChoice.inTurn(1));
    }
    assertThat(queue.nextRun()).contains(first);
    queue.postpone(first);
    assertThat(queue.nextRun()).isEmpty();
  }

  @Test
  void shouldSkipARunWhoseEndCannotBeRecorded() {
    RunEntry first = QueuedRuns.submit(root, "1");
    RunEntry second = QueuedRuns.submit(root, "2");
    RunQueue queue = QueuedRuns.queue(root);
    queue.finish(first);
    assertThat(queue.nextRun()).contains(second);
    queue.change(second, RunCommand.STOP, "");
    queue.finish(second);
    queue.change(second, RunCommand.RESUME, "");
    assertThat(queue.nextRun().map(RunEntry::id)).contains(second.id());
  }

  @Test
  void shouldLetAResumedRunKeepItsPlace() {
    RunEntry first = QueuedRuns.submit(root, "1");
    QueuedRuns.submit(root, "2");
    RunQueue queue = QueuedRuns.queue(root);
    queue.change(first, RunCommand.STOP, "");
    queue.change(first, RunCommand.RESUME, "");
    assertThat(queue.nextRun().map(RunEntry::id)).contains(first.id());
  }

  @Test
  void shouldMoveOnlyAQueuedRun() {
    RunEntry first = QueuedRuns.submit(root, "1");
    RunEntry second = QueuedRuns.submit(root, "2");
    RunQueue queue = QueuedRuns.queue(root);
    queue.prioritise(second, 1, "");
    assertThat(queue.nextRun().map(RunEntry::id)).contains(second.id());
    queue.change(first, RunCommand.STOP, "");
    assertThatThrownBy(() -> queue.prioritise(first, 2, "")).hasMessageContaining("the run is stopped; only a queued run can be moved");
  }

  @Test
  void shouldResumeALostRunWhenItsDirectoryIsBack() throws IOException {
    RunEntry entry = QueuedRuns.submit(root, "1");
    RunQueue queue = QueuedRuns.queue(root);
    Files.move(root.resolve("1"), root.resolve("moved"));
    assertThat(queue.nextRun()).isEmpty();
    Files.move(root.resolve("moved"), root.resolve("1"));
    assertThat(queue.nextRun()).as("nobody has resumed it").isEmpty();
    RunEntry lost = queue.find(entry.id().value()).orElseThrow();
    assertThatThrownBy(() -> queue.change(lost, RunCommand.STOP, "")).hasMessageContaining("cannot stop a run that is lost");
    queue.change(lost, RunCommand.RESUME, "");
    assertThat(queue.nextRun().map(RunEntry::id)).contains(entry.id());
  }
}
