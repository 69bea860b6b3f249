package io.entrain.result.figure;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.result.Colours;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.training.LoopSummary;
import io.entrain.training.checkpoint.TaskCorrelations;
import io.entrain.training.metrics.Validation;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LearningCurveFigureTest {
  private static final List<LoopSummary> CURVE =
      List.of(
          new LoopSummary(11, 1, 1, 4.5, TaskCorrelations.none(2).with(1, 0.1), 0, 1),
          new LoopSummary(12, 0, 1, 4.6, TaskCorrelations.single(Double.NaN), -1, 2),
          new LoopSummary(13, 1, 1, 4.7, TaskCorrelations.none(2), -1, 3),
          new LoopSummary(14, 0, 1, 4.8, TaskCorrelations.single(0.4), 0, 4),
          new LoopSummary(15, 1, 1, 4.9, TaskCorrelations.none(2).with(1, 0.5), 0, 5));

  @Test
  void shouldDrawTheMeasuredCorrelationsOfEachTask() {
    Panel correlation = plot(0);
    assertThat(Drawn.x(correlation, "condition 2")).containsExactly(11, 15);
    assertThat(Drawn.y(correlation, "condition 2")).containsExactly(0.1, 0.5);
    assertThat(Drawn.y(correlation, "condition 1")).containsExactly(0.4);
  }

  @Test
  void shouldDrawTheRatesOfAllLoops() {
    assertThat(Drawn.y(plot(1), "condition 1")).containsExactly(4.6, 4.8);
    assertThat(Drawn.y(plot(1), "condition 2")).containsExactly(4.5, 4.7, 4.9);
  }

  @Test
  void shouldNameTasksOnlyWhereThereAreSeveral() {
    assertThat(plot(0).series()).extracting(Series::label).containsExactly("condition 1", "condition 2");
    assertThat(page(List.of(new LoopSummary(1, 0, 1, 4.5, TaskCorrelations.single(0.1), 0, 1))).panels().getFirst().series())
        .extracting(Series::label).containsExactly("");
  }

  @Test
  void shouldNotUseTheColoursOfTheValidationForTasks() {
    assertThat(plot(0).series()).extracting(Series::colour).doesNotContain(Colours.BLUE, Colours.BLACK)
        .doesNotHaveDuplicates();
  }

  @Test
  void shouldDrawTheValidationAboveTheOtherPanels() {
    Validation.Measure measure = new Validation.Measure(0.5, 0.25, 0.5, 0.75);
    LoopSummary validated =
        new LoopSummary(
            16, 0, 1, 5, TaskCorrelations.single(0.4), 0, 1, new Validation(measure, new Validation.Measure(0.6, 0, 0, 0), measure));
    Grid page = page(List.of(CURVE.get(3), validated));
    assertThat(page.panels()).extracting(panel -> panel.y().label())
        .containsExactly("correlation in tests", "explained variance", "correlation in training", "firing rate (Hz)");
    Panel plot = page.panels().getFirst();
    assertThat(Drawn.x(plot, "single trials")).containsExactly(16);
    assertThat(Drawn.y(plot, "mean of trials")).containsExactly(0.6);
  }

  private static Panel plot(int panel) {
    return page(CURVE).panels().get(panel);
  }

  private static Grid page(List<LoopSummary> curve) {
    return LearningCurveFigure.of(curve, List.of()).pages().getFirst().getFirst();
  }
}
