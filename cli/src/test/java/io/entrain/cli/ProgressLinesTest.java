package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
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
  void shouldEstimateTheTimeLeft() {
    assertThat(ProgressLines.text("trials", 5, 20, Duration.ofSeconds(30))).isEqualTo("trials: 5 of 20, 1m30s left");
    assertThat(ProgressLines.text("trials", 20, 20, Duration.ofSeconds(30))).isEqualTo("trials: 20 of 20, for 30s");
  }
}
