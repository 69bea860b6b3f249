package io.entrain.cli.plot;

import io.entrain.cli.resources.ResourceFile;
import io.entrain.cli.resources.ResourceSample;
import io.entrain.result.Axis;
import io.entrain.result.Colours;
import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.training.metrics.TrialData;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Processors, memory, power and GPUs over the time of training. A panel is left out if nothing in it was measured. */
final class ResourcesFigure {

  private static final double PANEL_PT = 95;
  private static final double SECONDS_PER_MINUTE = 60;

  private ResourcesFigure() {}

  private record Quantity(String label, ToDoubleFunction<ResourceSample> own, ToDoubleFunction<ResourceSample> all) {}

  /** {@code rows}: one or more measurements, in ascending order. */
  static Figure of(List<ResourceFile.Row> rows) {
    List<Quantity> quantities = List.of(
        new Quantity("busy processors", ResourceSample::cores, ResourceSample::machineCores),
        new Quantity("memory (GiB)", sample -> ResourceSample.gib(sample.memory()), sample -> ResourceSample.gib(sample.machineMemory())),
        new Quantity("processors (W)", _ -> Double.NaN, sample -> sample.watts().orElse(Double.NaN)),
        new Quantity("busy GPUs", _ -> Double.NaN, sample -> sample.gpus().isEmpty() ? Double.NaN : sample.allGpus().load()),
        new Quantity(
            "GPUs (W)", _ -> Double.NaN, sample -> sample.gpus().isEmpty() ? Double.NaN : sample.allGpus().watts().orElse(Double.NaN)));
    boolean inMinutes = rows.getLast().trainedSeconds() > 2 * SECONDS_PER_MINUTE;
    double[] times = rows.stream().mapToDouble(row -> row.trainedSeconds() / (inMinutes ? SECONDS_PER_MINUTE : 1)).toArray();
    Axis x = Axis.fromZero("time of training " + (inMinutes ? "(min)" : "(s)"), times);
    List<ResourceSample> samples = rows.stream().map(ResourceFile.Row::sample).toList();
    List<Panel> panels = new ArrayList<>();
    for (Quantity quantity : quantities) {
      double[] all = samples.stream().mapToDouble(quantity.all).toArray();
      if (TrialData.hasValues(all)) {
        Series own = Series.measurements("this program", Colours.BLUE, times, samples.stream().mapToDouble(quantity.own).toArray());
        panels.add(Panel.fromZero("", x, quantity.label, List.of(Series.measurements("all programs", Colours.BLACK, times, all), own)));
      }
    }
    return Figure.of("resources", "Resources", rows.size() + " measurements during training", Grid.of(1, PANEL_PT, List.of(), panels));
  }
}
