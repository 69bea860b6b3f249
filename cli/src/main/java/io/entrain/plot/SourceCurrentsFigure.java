package io.entrain.plot;

import io.entrain.metrics.TestResults;
import io.entrain.metrics.TrialData;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jfree.chart.plot.XYPlot;

/** The plastic current of each neuron, averaged over the test trials, and the part of it that comes from each area. */
final class SourceCurrentsFigure {
  private static final int MAX_TICKS = 4;
  private static final String ALL = "all areas";

  private SourceCurrentsFigure() {}

  /** One panel for each neuron at {@code positions} in the results. */
  static Figure of(TestResults results, int task, int[] positions) {
    TimeAxis time = TimeAxis.ofTraining(results);
    Map<String, float[][]> sources = strongest(results.tasks().get(task).sources());
    List<Legend.Entry> entries = new ArrayList<>(List.of(Legend.Entry.line(ALL, Theme.LINE, Theme.BLACK)));
    int area = 0;
    for (String name : sources.keySet()) {
      entries.add(Legend.Entry.line("from " + named(name), Theme.LINE, Theme.areaColour(area++)));
    }
    entries.addAll(time.legend());
    var frame = new NeuronPages.Frame(new Legend(entries), time.label(), "plastic synaptic current (a.u.)");
    return NeuronPages
        .figure("Plastic current by area", results, task, positions, neuron -> panel(results, sources, task, neuron, time), frame);
  }

  /** A group of neurons as it is named in a sentence. Areas have names of their own. */
  static String named(String group) {
    return Set.of("excitatory", "inhibitory", "recorded", "hidden", "feed-forward").contains(group) ? group + " neurons" : group;
  }

  /** The areas with the strongest currents, and the sum of the others if there are more than colours. */
  private static Map<String, float[][]> strongest(Map<String, float[][]> sources) {
    if (sources.size() <= Theme.AREA_COLOURS) {
      return sources;
    }
    Set<String> strongest = sources.entrySet().stream()
        .sorted(Comparator.comparingDouble((Map.Entry<String, float[][]> area) -> -strength(area.getValue())))
        .limit(Theme.AREA_COLOURS - 1)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
    Map<String, float[][]> drawn = new LinkedHashMap<>();
    float[][] others = Arrays.stream(sources.values().iterator().next()).map(row -> new float[row.length]).toArray(float[][]::new);
    sources.forEach((area, currents) -> {
      if (strongest.contains(area)) {
        drawn.put(area, currents);
      } else {
        for (int row = 0; row < others.length; row++) {
          for (int i = 0; i < others[row].length; i++) {
            others[row][i] += currents[row][i];
          }
        }
      }
    });
    drawn.put("other areas", others);
    return drawn;
  }

  private static double strength(float[][] currents) {
    double sum = 0;
    for (float[] row : currents) {
      for (float current : row) {
        sum += current * current;
      }
    }
    return sum;
  }

  private static PanelGrid.Panel panel(
      TestResults results, Map<String, float[][]> sources, int task, int neuron, TimeAxis time) {
    double[] x = time.fromMs(TrialData.rowTimesMs(results, task));
    double[] sum = new double[x.length];
    CurvePlot curves = new CurvePlot();
    int area = 0;
    for (Map.Entry<String, float[][]> source : sources.entrySet()) {
      double[] current = new double[x.length];
      for (int row = 0; row < current.length; row++) {
        current[row] = source.getValue()[row][neuron];
        sum[row] += current[row];
      }
      curves.line(source.getKey(), x, current, Theme.LINE, Theme.areaColour(area++));
    }
    curves.line(ALL, x, sum, Theme.LINE, Theme.BLACK);
    XYPlot plot = curves.finish(time.scale(), MAX_TICKS);
    time.mark(plot, task);
    return new PanelGrid.Panel(results.name(neuron), null, plot);
  }
}
