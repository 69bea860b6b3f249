package io.entrain.plot;

import io.entrain.analysis.GroupCurrents;
import io.entrain.analysis.NetworkAnalysis;
import io.entrain.experiment.ExperimentFiles;
import io.entrain.recording.RecordedTrials;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The mean current that each group of neurons receives from each other group, over time: a page for each task, a panel for each group. */
final class GroupCurrentsFigure {
  private static final double COLUMN_WIDTH = 245;
  private static final double PAGE_WIDTH = 510;
  private static final double PANEL_HEIGHT = 120;
  private static final double STRIPS = 45;
  private static final int MAX_COLUMNS = 3;
  private static final int MAX_TICKS = 4;

  private GroupCurrentsFigure() {}

  /** {@code directory}: that of the network, which may know what its tasks are. */
  static Figure of(NetworkAnalysis analysis, Path directory) {
    GroupCurrents currents = analysis.currents();
    int[] receiving = currents.receiving();
    int columns = Math.min(MAX_COLUMNS, receiving.length);
    int rows = Math.ceilDiv(receiving.length, columns);
    List<Legend.Entry> entries = new ArrayList<>(List.of(Legend.Entry.line("sum", Theme.LINE, Theme.BLACK)));
    for (int from = 0; from < currents.groups().size(); from++) {
      entries.add(Legend.Entry.line("from " + SourceCurrentsFigure.named(currents.groups().get(from)), Theme.LINE, Theme.areaColour(from)));
    }
    List<Figure.Page> pages = new ArrayList<>();
    int tasks = currents.currents().length;
    List<String> names = TaskNames.of(directory, tasks);
    Optional<RecordedTrials> recorded = RecordedTrials.in(directory.resolve(ExperimentFiles.RATES));
    double startMs = recorded.map(RecordedTrials::startMs).orElse(0.0);
    for (int task = 0; task < tasks; task++) {
      double[][][] ofTask = currents.currents()[task];
      String title = tasks == 1 ? "onto " : names.get(task) + ", onto ";
      List<PanelGrid.Panel> panels = Arrays.stream(receiving).mapToObj(onto -> panel(currents, ofTask, onto, title, startMs)).toList();
      pages.add(
          new PanelGrid(
              panels, columns, rows, new Legend(entries), TimeAxis.label(recorded, "s"), "mean synaptic current (a.u.)"));
    }
    return new Figure(
        "Currents between groups of neurons, one page for each task", AnalysisFigure.origin(analysis),
        columns == 1 ? COLUMN_WIDTH : PAGE_WIDTH,
        STRIPS + rows * PANEL_HEIGHT, pages);
  }

  private static PanelGrid.Panel panel(GroupCurrents currents, double[][][] task, int onto, String title, double startMs) {
    double[] seconds = new double[task[onto][0].length];
    Arrays.setAll(seconds, row -> ((row + 1) * currents.rowMs() + startMs) / 1000);
    double[] sum = new double[seconds.length];
    CurvePlot plot = new CurvePlot();
    for (int from = 0; from < task.length; from++) {
      double[] current = task[onto][from];
      Arrays.setAll(sum, row -> sum[row] + current[row]);
      plot.line(currents.groups().get(from), seconds, current, Theme.LINE, Theme.areaColour(from));
    }
    plot.line("sum", seconds, sum, Theme.LINE, Theme.BLACK);
    return new PanelGrid.Panel(
        title + SourceCurrentsFigure.named(currents.groups().get(onto)), null,
        plot.finish(NiceScale.exactly(startMs / 1000, seconds[seconds.length - 1], MAX_TICKS), MAX_TICKS));
  }
}
