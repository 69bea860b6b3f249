package io.entrain.plot;

import io.entrain.metrics.TrialData;
import io.entrain.resources.ResourceFile;
import io.entrain.resources.ResourceSample;
import java.awt.Color;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;

/** Processors, memory, power and GPUs over the time of training. A panel is left out if nothing in it was measured. */
public final class ResourcesFigure {
  private static final String NAME = "resources";
  private static final double WIDTH = 245;
  private static final double PANEL_HEIGHT = 95;
  private static final double MARGINS = 40;
  private static final int MAX_TICKS = 4;
  private static final int MAX_DOTS = 40;
  private static final double SECONDS_PER_MINUTE = 60;

  private final List<ResourceFile.Row> rows;
  private final NiceScale time;
  private final double secondsPerUnit;
  private final List<PanelGrid.Panel> panels = new ArrayList<>();

  private ResourcesFigure(List<ResourceFile.Row> rows) {
    this.rows = rows;
    double last = rows.getLast().trainedSeconds();
    this.secondsPerUnit = last > 2 * SECONDS_PER_MINUTE ? SECONDS_PER_MINUTE : 1;
    this.time = NiceScale.fromZero(last / secondsPerUnit, MAX_TICKS);
  }

  /**
   * Draws the figure {@code resources}.
   *
   * @param rows one or more measurements, in ascending order
   * @return the files written
   * @throws FigureException if there is no measurement or this machine cannot draw
   */
  public static List<Path> write(List<ResourceFile.Row> rows, Path directory, Format format) {
    return of(rows).write(directory.resolve(NAME), format);
  }

  static Figure of(List<ResourceFile.Row> rows) {
    if (rows.isEmpty()) {
      throw new FigureException("there are no measurements of resources; 'entrain train -m 10' makes them");
    }
    return new ResourcesFigure(rows).draw();
  }

  private Figure draw() {
    add("busy processors", ResourceSample::cores, ResourceSample::machineCores);
    add("memory (GiB)", sample -> ResourceSample.gib(sample.memory()), sample -> ResourceSample.gib(sample.machineMemory()));
    add("processors (W)", _ -> Double.NaN, sample -> number(sample.watts()));
    add("busy GPUs", _ -> Double.NaN, sample -> sample.gpus().isEmpty() ? Double.NaN : sample.allGpus().load());
    add("GPUs (W)", _ -> Double.NaN, sample -> sample.gpus().isEmpty() ? Double.NaN : number(sample.allGpus().watts()));
    Legend legend =
        new Legend(
            List.of(
                Legend.Entry.line("this program", Theme.LINE, Theme.BLUE),
                Legend.Entry.line("all programs", Theme.LINE, Theme.BLACK)));
    String unit = secondsPerUnit == 1 ? "s" : "min";
    PanelGrid page = new PanelGrid(panels, 1, panels.size(), legend, "time of training (" + unit + ")", null);
    double height = MARGINS + PANEL_HEIGHT * panels.size();
    return new Figure("Resources", rows.size() + " measurements during training", WIDTH, height, List.of(page));
  }

  private void add(String label, ToDoubleFunction<ResourceSample> own, ToDoubleFunction<ResourceSample> all) {
    double[] ofAll = values(all);
    if (!TrialData.hasValues(ofAll)) {
      return;
    }
    CurvePlot plot = new CurvePlot();
    line(plot, "all programs", ofAll, Theme.BLACK);
    double[] ofThis = values(own);
    if (TrialData.hasValues(ofThis)) {
      line(plot, "this program", ofThis, Theme.BLUE);
    }
    panels.add(new PanelGrid.Panel(null, label, plot.finishFromZero(time, MAX_TICKS)));
  }

  private void line(CurvePlot plot, String name, double[] values, Color colour) {
    double[] times = rows.stream().mapToDouble(row -> row.trainedSeconds() / secondsPerUnit).toArray();
    if (rows.size() <= MAX_DOTS) {
      plot.dottedLine(name, times, values, Theme.LINE, colour);
    } else {
      plot.line(name, times, values, Theme.LINE, colour);
    }
  }

  private double[] values(ToDoubleFunction<ResourceSample> quantity) {
    return rows.stream().map(ResourceFile.Row::sample).mapToDouble(quantity).toArray();
  }

  private static double number(OptionalDouble value) {
    return value.orElse(Double.NaN);
  }
}
