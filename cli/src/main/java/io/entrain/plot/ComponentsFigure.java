package io.entrain.plot;

import io.entrain.analysis.NetworkAnalysis;
import io.entrain.analysis.PrincipalComponents;
import io.entrain.experiment.ExperimentFiles;
import io.entrain.linalg.Vectors;
import io.entrain.recording.RecordedTrials;
import java.awt.Color;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** The principal components of recorded, trained and untrained populations: a row for each task, and a column for each component. */
final class ComponentsFigure {
  private static final double PANEL_HEIGHT = 110;
  private static final double STRIPS = 45;
  private static final int TASKS_PER_PAGE = 4;
  private static final int MAX_TICKS = 4;

  private ComponentsFigure() {}

  /** {@code directory}: that of the network, which may know what its tasks are. */
  static Figure of(NetworkAnalysis analysis, Path directory) {
    List<List<PrincipalComponents>> tasks = List.copyOf(
        analysis.components().stream().collect(Collectors.groupingBy(PrincipalComponents::task, TreeMap::new, Collectors.toList()))
            .values());
    List<PrincipalComponents> first = tasks.getFirst();
    Legend legend = new Legend(
        IntStream.range(0, first.size()).mapToObj(i -> Legend.Entry.line(first.get(i).population(), Theme.LINE, colour(i))).toList());
    List<String> names = TaskNames.of(directory, tasks.size());
    Optional<RecordedTrials> recorded = RecordedTrials.in(directory.resolve(ExperimentFiles.RATES));
    double startMs = recorded.map(RecordedTrials::startMs).orElse(0.0);
    int columns = first.getFirst().scores().length;
    int rows = Math.min(TASKS_PER_PAGE, tasks.size());
    List<Figure.Page> pages = IntStream.range(0, tasks.size() * columns)
        .mapToObj(i -> panel(tasks.get(i / columns), i % columns, names.get(i / columns), startMs))
        .gather(Gatherers.windowFixed(rows * columns)).<Figure.Page>map(
            panels -> new PanelGrid(panels, columns, rows, legend, TimeAxis.label(recorded, "s"), "principal component (z-score)"))
        .toList();
    return new Figure("Principal components", AnalysisFigure.origin(analysis), AnalysisFigure.WIDTH, STRIPS + rows * PANEL_HEIGHT, pages);
  }

  private static Color colour(int population) {
    return population == 0 ? Theme.BLACK : Theme.areaColour(population - 1);
  }

  private static PanelGrid.Panel panel(List<PrincipalComponents> populations, int component, String task, double startMs) {
    double[] seconds = Arrays.stream(populations.getFirst().timesMs()).map(time -> (time + startMs) / 1000).toArray();
    CurvePlot plot = new CurvePlot();
    for (int i = 0; i < populations.size(); i++) {
      double[] scores = populations.get(i).scores()[component];
      double deviation = Math.max(Double.MIN_NORMAL, Math.sqrt(Vectors.dot(scores, scores) / scores.length));
      plot.line(
          populations.get(i).population(), seconds, Arrays.stream(scores).map(score -> score / deviation).toArray(), Theme.LINE, colour(i));
    }
    NiceScale time = NiceScale.exactly(startMs / 1000, seconds[seconds.length - 1] + seconds[0] - startMs / 1000, MAX_TICKS);
    return new PanelGrid.Panel(task + ", PC " + (component + 1), null, plot.finish(time, MAX_TICKS));
  }
}
