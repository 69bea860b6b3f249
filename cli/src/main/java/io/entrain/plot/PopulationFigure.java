package io.entrain.plot;

import io.entrain.metrics.PopulationMaps;
import io.entrain.metrics.PopulationRates;
import io.entrain.metrics.TestResults;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Recorded and simulated rates of many neurons as heat maps, a row for each task. */
final class PopulationFigure {
  private static final double WIDTH = 245;
  private static final double TASK_HEIGHT = 115;
  private static final double STRIPS = 48;
  private static final int TASKS_PER_PAGE = 5;
  private static final int MAX_TICKS = 4;

  private PopulationFigure() {}

  static Figure of(TestResults results, PopulationRates rates) {
    PopulationMaps maps = PopulationMaps.of(results, rates);
    double[][][] model = maps.model();
    boolean known = maps.targets().length > 0;
    TimeAxis time = TimeAxis.ofTraining(results);
    NiceScale neurons = NiceScale.counting(1, maps.neurons().length, MAX_TICKS);
    List<Figure.Page> pages = new ArrayList<>();
    List<PanelGrid.Panel> panels = new ArrayList<>();
    int columns = known ? 2 : 1;
    int rows = Math.min(TASKS_PER_PAGE, model.length);
    Legend legend =
        new Legend(
            Stream.concat(
                Stream.of(Legend.Entry.scale("lowest to highest " + source(results, known) + " rate of each neuron")),
                time.legend().stream())
                .toList());
    for (int task = 0; task < model.length; task++) {
      if (known) {
        panels.add(panel(title(results, task, source(results, true)), maps.targets()[task], time, neurons, task));
      }
      panels.add(panel(title(results, task, "model"), model[task], time, neurons, task));
      if (panels.size() == rows * columns || task == model.length - 1) {
        pages.add(new PanelGrid(panels, columns, rows, legend, time.label(), "neuron, by time of the highest rate"));
        panels = new ArrayList<>();
      }
    }
    return new Figure("Responses of the population", maps.neurons().length + " neurons", WIDTH, STRIPS + rows * TASK_HEIGHT, pages);
  }

  private static String source(TestResults results, boolean known) {
    return !known ? "simulated" : results.recordedRates() ? "recorded" : "predicted";
  }

  private static String title(TestResults results, int task, String what) {
    String condition = NeuronPages.condition(results, task);
    return condition.isEmpty() ? what : what + ", " + condition;
  }

  private static PanelGrid.Panel panel(String title, double[][] shares, TimeAxis time, NiceScale neurons, int task) {
    PanelGrid.Panel panel = HeatMap.panel(title, shares, time.scale(), neurons);
    time.markOnColours(panel.plot(), task);
    return panel;
  }
}
