package io.entrain.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class ProgressLinesTest {
  @Test
  void shouldSayWhatAnOperationDoesWhileItRuns() throws InterruptedException {
    BlockingQueue<String> printed = new LinkedBlockingQueue<>();
    try (ProgressLines lines = new ProgressLines(status -> printed.add(status.text()))) {
      lines.advanced("reading", 0, 1);
      assertThat(printed.take()).startsWith("reading, for ");
      lines.advanced("trials", 0, 20);
      assertThat(printed.take()).startsWith("trials: 0 of 20, for ");
    }
  }

  @Test
  void shouldNotEndWhileALineIsBeingPrinted() throws InterruptedException {
    CompletableFuture<ProgressLines> created = new CompletableFuture<>();
    BlockingQueue<Thread.State> states = new LinkedBlockingQueue<>();
    created.complete(new ProgressLines(_ -> {
      Thread closer = Thread.ofPlatform().start(created.join()::close);
      while (closer.isAlive() && closer.getState() != Thread.State.BLOCKED) {
        Thread.onSpinWait();
      }
      states.add(closer.getState());
    }));

    assertThat(states.take()).isEqualTo(Thread.State.BLOCKED);
  }

  @Test
  void shouldEstimateTheTimeLeftWithoutTheFirstStep() {
    TimeLeft left = new TimeLeft();
    left.advanced(0, 0);
    left.advanced(1, Duration.ofSeconds(22).toNanos());
    assertThat(ProgressLines.text("trials", 1, 20, Duration.ofSeconds(22), left)).isEqualTo("trials: 1 of 20, for 22s");
    left.advanced(5, Duration.ofSeconds(46).toNanos());
    assertThat(ProgressLines.text("trials", 5, 20, Duration.ofSeconds(46), left)).isEqualTo("trials: 5 of 20, 1m30s left");
    left.advanced(20, Duration.ofSeconds(50).toNanos());
    assertThat(ProgressLines.text("trials", 20, 20, Duration.ofSeconds(50), left)).isEqualTo("trials: 20 of 20, for 50s");
  }

  @Test
  void shouldShowNoTimeLeftWhileNothingProgresses() {
    TimeLeft left = new TimeLeft();
    left.advanced(1, Duration.ofSeconds(10).toNanos());
    left.advanced(5, Duration.ofSeconds(30).toNanos());
    assertThat(ProgressLines.text("trials", 5, 9, Duration.ofSeconds(80), left)).isEqualTo("trials: 5 of 9, 20s left");
    assertThat(ProgressLines.text("trials", 5, 9, Duration.ofSeconds(81), left)).isEqualTo("trials: 5 of 9, for 1m21s");
  }
}
