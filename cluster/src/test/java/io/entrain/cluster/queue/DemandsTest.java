package io.entrain.cluster.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.memory.Footprint;
import io.entrain.cluster.run.store.RunEntry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemandsTest {
  @Test
  void shouldReadALongQueueInSeveralCallsAndEachRunOnce(@TempDir Path root) {
    List<RunEntry> runs = IntStream.rangeClosed(0, Demands.MAX_READ).mapToObj(run -> QueuedRuns.submit(root, "data" + run)).toList();
    Candidates candidates = QueuedRuns.queue(root).candidates(List.of());
    List<RunEntry> read = new ArrayList<>();
    Demands demands = new Demands(entry -> {
      read.add(entry);
      return Footprint.UNKNOWN;
    });
    assertThat(demands.of(candidates)).hasSize(Demands.MAX_READ);
    assertThat(demands.of(candidates)).hasSameSizeAs(runs);
    assertThat(read).isEqualTo(runs);
  }
}
