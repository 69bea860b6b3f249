package io.entrain.cluster.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.protocol.RunEvent;
import io.entrain.cluster.run.Cause;
import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.store.RunEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NotifierTest {
  @TempDir
  Path root;

  private void report(String command, RunEvent.Kind kind, String text) {
    RunEntry entry = QueuedRuns.submit(root, "my-data-" + kind);
    new Notifier(command, root)
        .on(entry, new RunEvent(1, Instant.EPOCH, entry.id().value(), kind, Cause.DISK, RunState.FAILED, text, null));
  }

  /** The text of an event can contain names that users have chosen. */
  @Test
  void shouldGiveTheCommandWhatHappenedAsText() {
    report(
        "printf '%s|%s|%s' \"$ENTRAIN_DIRECTORY\" \"$ENTRAIN_STATE\" \"$ENTRAIN_TEXT\" > new && mv new told", RunEvent.Kind.ENDED,
        "$(touch x) 'full'");
    Path told = root.resolve("told");
    Awaitility.await().until(() -> Files.exists(told));
    assertThat(told).hasContent("my-data-ended|failed|$(touch x) 'full'");
    assertThat(root.resolve("x")).doesNotExist();
  }

  @Test
  void shouldNotTellOfLoops() {
    report("touch loop", RunEvent.Kind.LOOP, "loop 1");
    report("touch end", RunEvent.Kind.ENDED, "the run is completed");
    Awaitility.await().until(() -> Files.exists(root.resolve("end")));
    assertThat(root.resolve("loop")).doesNotExist();
  }
}
