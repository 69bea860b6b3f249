package io.entrain.result.figure;

import io.entrain.result.Axis;
import io.entrain.result.Colours;
import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.training.LoopSummary;
import io.entrain.training.metrics.TrialData;
import io.entrain.training.metrics.Validation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The correlation with the target and the firing rate over the training loops, with a line for each condition. If the run was validated,
 * further panels show how well the network follows the targets without learning.
 */
public final class LearningCurveFigure {

  private static final double PANEL_PT = 90;
  private static final double MIN_EXPLAINED = -1;
  private static final String MEAN_OF_TRIALS = "mean of trials";

  private LearningCurveFigure() {}

  /** {@code curve}: one or more loops. {@code conditions}: the names of those that are trained; may be empty. */
  public static Figure of(List<LoopSummary> curve, List<String> conditions) {
    int first = curve.getFirst().loop();
    int last = curve.getLast().loop();
    double margin = Math.max(0.5, 0.01 * (last - first)); // leaves room for the first and the last point
    Axis loops = Axis.of("loop", first - margin, last + margin).withWholeTicks();
    int tasks = curve.stream().mapToInt(LoopSummary::task).max().orElse(0) + 1;
    List<String> names = conditions.size() == tasks && !conditions.contains("")
        ? conditions
        : IntStream.rangeClosed(1, tasks).mapToObj(task -> "condition " + task).toList();
    List<Panel> panels = validation(curve.stream().filter(loop -> loop.validation() != null).toList(), loops);
    List<LoopSummary> measured = curve.stream().filter(LoopSummary::measured).toList();
    String correlation = panels.isEmpty() ? "correlation" : "correlation in training";
    panels.add(Panel.around("", loops, correlation, byCondition(measured, LoopSummary::correlation, names)));
    panels.add(Panel.around("", loops, "firing rate (Hz)", byCondition(curve, LoopSummary::rateHz, names)));
    return Figure.of("learning-curve", "Learning curve", "loops " + first + " to " + last, Grid.of(1, PANEL_PT, List.of(), panels));
  }

  private static List<Panel> validation(List<LoopSummary> validated, Axis loops) {
    List<Panel> panels = new ArrayList<>();
    double[] x = validated.stream().mapToDouble(LoopSummary::loop).toArray();
    Function<ToDoubleFunction<Validation>, double[]> values =
        value -> validated.stream().map(LoopSummary::validation).filter(Objects::nonNull).mapToDouble(value).toArray();
    if (x.length > 0) {
      List<Series> series = List.of(
          Series.measurements("single trials, quartiles over neurons", Colours.BLUE, x, values.apply(each -> each.singleTrials().mean()))
              .within(values.apply(each -> each.singleTrials().lowerQuartile()), values.apply(each -> each.singleTrials().upperQuartile())),
          Series.measurements(MEAN_OF_TRIALS, Colours.BLACK, x, values.apply(each -> each.meanOfTrials().mean())));
      panels.add(Panel.around("", loops, "correlation in tests", series));
    }
    double[] explained = values.apply(each -> each.explained().mean());
    if (TrialData.hasValues(explained)) {
      // Explained variance has no lower limit, so bad loops may lie below the axis.
      Axis y = Axis
          .around("explained variance", Arrays.stream(explained).map(share -> Math.max(share, MIN_EXPLAINED)).toArray(), new double[] {1});
      Series ceiling = Series.level("all variance explained", Colours.BLACK, loops, 1).dashed();
      panels.add(new Panel("", loops, y, List.of(ceiling, Series.measurements(MEAN_OF_TRIALS, Colours.BLACK, x, explained))));
    }
    return panels;
  }

  /** Several conditions do not have the colours of the validation, blue and black. */
  private static List<Series> byCondition(List<LoopSummary> curve, ToDoubleFunction<LoopSummary> value, List<String> names) {
    boolean single = names.size() == 1;
    return IntStream.range(0, names.size()).mapToObj(task -> {
      List<LoopSummary> own = curve.stream().filter(loop -> loop.task() == task).toList();
      return Series.measurements(
          single ? "" : names.get(task), single ? Colours.BLUE : Colours.group(1 + task % (Colours.GROUPS.size() - 1)),
          own.stream().mapToDouble(LoopSummary::loop).toArray(), own.stream().mapToDouble(value).toArray());
    }).toList();
  }
}
