package io.entrain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.checkpoint.TaskCorrelations;
import io.entrain.training.LoopSummary;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrainingViewTest {
  private static String line(TrainingView view) {
    return view.line(new LoopSummary(12_000, 0, 0.25, 5.54, TaskCorrelations.single(0.75), 0, 0xabcL), false);
  }

  @Test
  void shouldNameTheConditionOfALoop() {
    TrainingView view = new TrainingView(false, List.of("side = left", "side = right"));
    assertThat(line(view)).matches(" *12000 +side = left +5\\.5 +0\\.75").hasSameSizeAs(view.header(false));
    assertThat(line(TrainingView.OF_TRAIN)).contains("task 1");
  }

  @Test
  void shouldFitATerminalWhateverTheConditionsAreCalled() {
    TrainingView view = new TrainingView(false, List.of("direction = ".repeat(20)));
    assertThat(line(view)).hasSizeLessThanOrEqualTo(80).contains("...").hasSameSizeAs(view.header(true));
  }
}
