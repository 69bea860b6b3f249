package io.entrain.plot;

import io.entrain.comparison.ComparedRates;
import io.entrain.metrics.SmoothedRates;
import io.entrain.metrics.TestResults;
import io.entrain.plot.PanelGrid.Panel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jfree.chart.plot.XYPlot;
import org.jfree.data.Range;
import org.jspecify.annotations.Nullable;

/**
 * The one figure that shows what a network has learned: recorded and model rates of neurons that are neither the best nor the worst fitted
 * ones, with a row for each neuron and a column for each of the first tasks.
 */
public final class TypicalNeuronsFigure {
  private static final String NAME = "typical-neurons";
  private static final int NEURONS = 4;
  private static final int MOST_TASKS = 3;
  private static final double PAGE_WIDTH = 510;
  private static final double COLUMN_WIDTH = 245;
  private static final double ROW_HEIGHT = 85;
  private static final double STRIPS = 40;
  private static final int MAX_TICKS = 4;

  private TypicalNeuronsFigure() {}

  /**
   * Draws the figure.
   *
   * @return the file
   * @throws FigureException if this machine cannot draw
   */
  public static Path write(TestResults results, Path directory, Format format) {
    return of(results, ComparedRates.heldOut(directory, results).orElse(null)).write(directory.resolve(NAME), format).getFirst();
  }

  static Figure of(TestResults results, @Nullable ComparedRates heldOut) {
    int[] neurons = typical(results);
    int tasks = Math.min(MOST_TASKS, results.tasks().size());
    TimeAxis time = TimeAxis.ofTraining(results);
    List<Panel> panels = new ArrayList<>();
    for (int neuron : neurons) {
      List<XYPlot> plots = new ArrayList<>();
      for (int task = 0; task < tasks; task++) {
        plots.add(PsthFigure.panel(results, heldOut, task, neuron, time).plot());
      }
      double highest = plots.stream().map(plot -> plot.getRangeAxis().getRange()).mapToDouble(Range::getUpperBound).max().orElse(1);
      for (int task = 0; task < tasks; task++) {
        String condition = NeuronPages.condition(results, task);
        String title = results.name(neuron) + (condition.isEmpty() ? "" : ", " + condition);
        panels.add(new Panel(title, null, Theme.withAxes(plots.get(task), time.scale(), NiceScale.fromZero(highest, MAX_TICKS))));
      }
    }
    PanelGrid grid =
        new PanelGrid(panels, tasks, neurons.length, PsthFigure.legend(results, heldOut != null, time), time.label(), "firing rate (Hz)");
    int all = results.tasks().size();
    CaptionedPage page =
        new CaptionedPage(all > tasks ? List.of(tasks + " of " + all + " conditions; the figures test-psth show all") : List.of(), grid);
    double width = tasks == 1 ? COLUMN_WIDTH : PAGE_WIDTH;
    return new Figure(
        "Recorded and model rates of typical neurons", "parameters " + results.parametersDigest(), width,
        page.height() + STRIPS + neurons.length * ROW_HEIGHT, List.of(page));
  }

  /** Positions of typical neurons among those that figures show. */
  private static int[] typical(TestResults results) {
    int[] shown = results.overview().shown();
    int[] ranked = SmoothedRates.bestFirst(results, TestFigures.positions(results, shown.length == 0 ? null : shown));
    return middleOfEachArea(ranked, position -> results.attributes().textOr(TestResults.AREA, results.neurons()[position], ""));
  }

  /** Takes from the areas in turn the neuron that is nearest to the middle of its ranking. The order of the ranking is kept. */
  static int[] middleOfEachArea(int[] ranked, IntFunction<String> area) {
    Map<Integer, Integer> turn = new HashMap<>();
    for (List<Integer> members : IntStream.of(ranked).boxed().collect(Collectors.groupingBy(area::apply)).values()) {
      List<Integer> middleFirst =
          members.stream().sorted(Comparator.comparingInt(neuron -> Math.abs(2 * members.indexOf(neuron) - members.size() + 1))).toList();
      middleFirst.forEach(neuron -> turn.put(neuron, middleFirst.indexOf(neuron)));
    }
    List<Integer> chosen =
        IntStream.of(ranked).boxed().sorted(Comparator.comparingInt(neuron -> turn.getOrDefault(neuron, 0))).limit(NEURONS).toList();
    return IntStream.of(ranked).filter(chosen::contains).toArray();
  }
}
