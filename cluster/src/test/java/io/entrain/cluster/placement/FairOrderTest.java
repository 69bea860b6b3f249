package io.entrain.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.run.RunCommand;
import io.entrain.cluster.run.RunHistory;
import io.entrain.cluster.run.RunId;
import io.entrain.cluster.run.RunRequest;
import io.entrain.cluster.run.Samples;
import io.entrain.cluster.run.SubmitKey;
import io.entrain.cluster.run.store.RunEntry;
import io.entrain.cluster.run.store.RunRegistry.RunStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FairOrderTest {
  private final List<RunEntry> queue = new ArrayList<>();
  private int clock;

  private void submit(String owner, int priority, int runs) {
    for (int run = 1; run <= runs; run++) {
      RunRequest request = new RunRequest(new SubmitKey(owner + run), owner + run, null, Samples.options(1), 0, owner);
      queue.add(
          new RunEntry(
              new RunId(owner + run), request, priority, ++clock, Instant.ofEpochSecond(clock), Samples.queued(), "",
              new RunEntry.Tasks(0, 0), RunHistory.NONE));
    }
  }

  @Test
  void shouldLetOwnersOfEqualPriorityTakeTurnsOnOneNode() {
    submit("a", 0, 100);
    submit("b", 0, 2);
    submit("c", 0, 1);
    submit("urgent", 1, 2);
    List<RunStatus> ended = new ArrayList<>();
    while (ended.size() < 9) {
      RunEntry next = FairOrder.of(queue, ended).getFirst();
      queue.remove(next);
      ended.add(new RunStatus(next, Samples.running().after(RunCommand.COMPLETE, Instant.ofEpochSecond(++clock))));
    }
    assertThat(ended).map(run -> run.entry().id().value()).containsExactly("urgent1", "urgent2", "a1", "b1", "c1", "a2", "b2", "a3", "a4");
  }
}
