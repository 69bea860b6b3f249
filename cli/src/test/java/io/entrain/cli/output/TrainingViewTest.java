package io.entrain.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.checkpoint.TaskCorrelations;
import io.entrain.training.LoopSummary;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrainingViewTest {
  private static LoopSummary loop(int number) {
    return new LoopSummary(number, 0, 0.25, 5.54, TaskCorrelations.single(0.75), 0, 0xabcL);
  }

  @Test
  void shouldAlignALineWithTheHeader() {
    assertThat(TrainingView.line(loop(12_000))).matches(" *12000 +5\\.5 +0\\.75").hasSameSizeAs(TrainingView.HEADER);
  }

  @Test
  void shouldShowTheFirstLoopAndEveryTenth() {
    assertThat(IntStream.rangeClosed(1, 25).filter(number -> TrainingView.shows(loop(number)))).containsExactly(1, 10, 20);
  }
}
