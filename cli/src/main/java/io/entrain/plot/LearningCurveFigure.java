package io.entrain.plot;

import io.entrain.config.loading.ConfigLoader;
import io.entrain.experiment.ExperimentDirectory;
import io.entrain.metrics.TestResults;
import io.entrain.metrics.Validation;
import io.entrain.training.LoopSummary;
import java.awt.Color;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jfree.chart.plot.XYPlot;
import org.jfree.data.Range;

/**
 * Correlation with the target and firing rate over the training loops, one line per task. If the run was validated, a panel at the top
 * shows how well the network follows the targets without learning, and another one how much of their variance it explains.
 */
public final class LearningCurveFigure {
  private static final String NAME = "learning-curve";
  private static final double WIDTH = 245;
  private static final double PANEL_HEIGHT = 100;
  private static final int MAX_LOOP_TICKS = 5;
  private static final int MAX_TICKS = 4;
  private static final int MAX_DOTS = 40;
  private static final double DOT_SHARE = 0.01;
  private static final double LEAST_EXPLAINED = -1;
  private static final String SINGLE_TRIALS = "single trials";
  private static final String QUARTILES = "quartiles over neurons";
  private static final String MEAN_OF_TRIALS = "mean of trials";
  private static final String CEILING = "all variance explained";

  private LearningCurveFigure() {}

  /** As the other method, with the names that the tasks have in test results. */
  public static List<Path> write(List<LoopSummary> curve, TestResults results, Path directory, Format format) {
    List<String> names = IntStream.range(0, results.tasks().size()).mapToObj(task -> NeuronPages.condition(results, task)).toList();
    List<String> learned = ExperimentDirectory.local(directory, ConfigLoader.inspect(directory)).files().ofTrainedTasks(names);
    return of(curve, learned).write(directory.resolve(NAME), format);
  }

  /**
   * Draws the figure {@code learning-curve}. Loops without a measured correlation are skipped in the upper panel.
   *
   * @param curve one or more loops, in ascending order
   * @return the file written
   * @throws FigureException if there is no loop or this machine cannot draw
   */
  public static List<Path> write(List<LoopSummary> curve, Path directory, Format format) {
    return of(curve).write(directory.resolve(NAME), format);
  }

  static Figure of(List<LoopSummary> curve) {
    return of(curve, List.of());
  }

  private static Figure of(List<LoopSummary> curve, List<String> names) {
    if (curve.isEmpty()) {
      throw new FigureException("the learning curve is empty: no loop has been trained yet");
    }
    List<LoopSummary> measured = curve.stream().filter(LoopSummary::measured).toList();
    NiceScale loops = loops(curve.getFirst().loop(), curve.getLast().loop());
    int tasks = curve.stream().mapToInt(LoopSummary::task).max().orElse(0) + 1;
    List<PanelGrid.Panel> panels = new ArrayList<>();
    boolean validated = curve.stream().anyMatch(loop -> loop.validation() != null);
    if (validated) {
      panels.add(new PanelGrid.Panel(null, "correlation in tests", validation(curve, loops)));
    }
    if (curve.stream().anyMatch(loop -> loop.validation() != null && !Double.isNaN(loop.validation().explained().mean()))) {
      panels.add(new PanelGrid.Panel(null, "explained variance", explained(curve, loops)));
    }
    String correlation = validated ? "correlation in training" : "correlation";
    panels.add(new PanelGrid.Panel(null, correlation, plot(measured, LoopSummary::correlation, tasks, loops)));
    panels.add(new PanelGrid.Panel(null, "firing rate (Hz)", plot(curve, LoopSummary::rateHz, tasks, loops)));
    PanelGrid page = new PanelGrid(panels, 1, panels.size(), legend(tasks, names, validated), "loop", null);
    String description = "loops " + curve.getFirst().loop() + " to " + curve.getLast().loop();
    return new Figure("Learning curve", description, WIDTH, PANEL_HEIGHT * panels.size(), List.of(page));
  }

  /** All loops, with room for the dots of the first and the last one. */
  private static NiceScale loops(int first, int last) {
    double margin = Math.max(0.5, DOT_SHARE * (last - first));
    return new NiceScale(new Range(first - margin, last + margin), NiceScale.counting(first, last, MAX_LOOP_TICKS).step());
  }

  /** Correlation without learning: means over neurons, and the quartiles in single trials. */
  private static XYPlot validation(List<LoopSummary> curve, NiceScale loops) {
    List<LoopSummary> validated = curve.stream().filter(loop -> loop.validation() != null).toList();
    double[] x = validated.stream().mapToDouble(LoopSummary::loop).toArray();
    return new CurvePlot()
        .band(
            QUARTILES, x, values(validated, validation -> validation.singleTrials().lowerQuartile()),
            values(validated, validation -> validation.singleTrials().upperQuartile()), Theme.PALE_BLUE)
        .dottedLine(SINGLE_TRIALS, x, values(validated, validation -> validation.singleTrials().mean()), Theme.LINE, Theme.BLUE)
        .dottedLine(MEAN_OF_TRIALS, x, values(validated, validation -> validation.meanOfTrials().mean()), Theme.LINE, Theme.BLACK)
        .finish(loops, MAX_TICKS);
  }

  /** Explained variance of the targets, of all neurons together. It has no lower limit, so bad loops may lie below the plot. */
  private static XYPlot explained(List<LoopSummary> curve, NiceScale loops) {
    List<LoopSummary> validated = curve.stream().filter(loop -> loop.validation() != null).toList();
    double[] x = validated.stream().mapToDouble(LoopSummary::loop).toArray();
    double[] ends = {loops.range().getLowerBound(), loops.range().getUpperBound()};
    return new CurvePlot()
        .line(CEILING, ends, new double[] {1, 1}, Theme.DASHED_LINE, Theme.BLACK)
        .dottedLine(MEAN_OF_TRIALS, x, values(validated, validation -> validation.explained().mean()), Theme.LINE, Theme.BLACK)
        .finishAbove(LEAST_EXPLAINED, loops, MAX_TICKS);
  }

  private static double[] values(List<LoopSummary> validated, ToDoubleFunction<Validation> value) {
    return validated.stream().map(LoopSummary::validation).filter(Objects::nonNull).mapToDouble(value).toArray();
  }

  private static XYPlot plot(List<LoopSummary> curve, ToDoubleFunction<LoopSummary> value, int tasks, NiceScale loops) {
    CurvePlot plot = new CurvePlot();
    for (int task = 0; task < tasks; task++) {
      int which = task;
      List<LoopSummary> own = curve.stream().filter(loop -> loop.task() == which).toList();
      double[] x = own.stream().mapToDouble(LoopSummary::loop).toArray();
      double[] y = own.stream().mapToDouble(value).toArray();
      String name = "task " + (task + 1);
      if (own.size() <= MAX_DOTS) {
        plot.dottedLine(name, x, y, Theme.LINE, colour(task, tasks));
      } else {
        plot.line(name, x, y, Theme.LINE, colour(task, tasks));
      }
    }
    return plot.finish(loops, MAX_TICKS);
  }

  /** Several tasks do not have the colours of the validation, blue and black. */
  private static Color colour(int task, int tasks) {
    return tasks == 1 ? Theme.BLUE : Theme.areaColour(task % (Theme.AREA_COLOURS - 1) + 1);
  }

  private static Legend legend(int tasks, List<String> names, boolean validated) {
    List<Legend.Entry> entries = new ArrayList<>();
    if (validated) {
      entries.add(Legend.Entry.line(SINGLE_TRIALS, Theme.LINE, Theme.BLUE));
      entries.add(Legend.Entry.band(QUARTILES, Theme.PALE_BLUE));
      entries.add(Legend.Entry.line(MEAN_OF_TRIALS, Theme.LINE, Theme.BLACK));
      entries.add(Legend.Entry.line(CEILING, Theme.DASHED_LINE, Theme.BLACK));
    }
    for (int task = 0; task < tasks && tasks > 1; task++) {
      String name = names.size() == tasks ? names.get(task) : "task " + (task + 1);
      entries.add(Legend.Entry.line(name, Theme.LINE, colour(task, tasks)));
    }
    return new Legend(entries);
  }
}
