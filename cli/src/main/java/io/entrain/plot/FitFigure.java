package io.entrain.plot;

import io.entrain.linalg.Quantiles;
import io.entrain.metrics.ExplainedVariance;
import io.entrain.metrics.TestCorrelations;
import io.entrain.metrics.TestResults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** How many neurons follow their targets how well: a histogram, and quartiles for each area. */
final class FitFigure {
  private static final double WIDTH = 245;
  private static final double HISTOGRAM_HEIGHT = 120;
  private static final double AREA_HEIGHT = 9;
  private static final double STRIPS = 45;
  private static final int BINS = 40;
  private static final int MAX_TICKS = 5;

  /** Share of the neurons that may lie below the range, because explained variance has no lower limit. */
  private static final double OUTLIERS = 0.05;

  private FitFigure() {}

  /** {@code results}: with correlations. */
  static Figure of(TestResults results) {
    double[] fit = fit(results);
    double lower = lower(fit);
    NiceScale scale = NiceScale.exactly(lower, 1, MAX_TICKS);
    long below = Arrays.stream(fit).filter(value -> value < lower).count();
    List<PanelGrid.Panel> panels = new ArrayList<>(List.of(histogram(fit, scale)));
    Map<String, int[]> areas = results.areas();
    double areasHeight = AREA_HEIGHT * (areas.size() + 1);
    if (!areas.isEmpty()) {
      panels.add(areas(fit, areas, scale, areasHeight / HISTOGRAM_HEIGHT));
    }
    List<Legend.Entry> entries = new ArrayList<>();
    if (below > 0) {
      entries.add(Legend.Entry.text(below + (below == 1 ? " neuron is" : " neurons are") + " below this range"));
    }
    if (!areas.isEmpty()) {
      entries.add(Legend.Entry.band("quartiles of an area", Theme.PALE_BLUE));
      entries.add(Legend.Entry.line("median", Theme.LINE, Theme.BLUE));
    }
    String label = isExplained(results) ? "explained variance of the target" : "correlation with the target";
    PanelGrid page = new PanelGrid(panels, 1, panels.size(), new Legend(entries), label, null);
    double height = STRIPS + HISTOGRAM_HEIGHT + (areas.isEmpty() ? 0 : areasHeight);
    return new Figure("Fit of each neuron", label, WIDTH, height, List.of(page));
  }

  private static boolean isExplained(TestResults results) {
    return results.correlations().getFirst().explained().isPresent();
  }

  /** Explained variance of each neuron in all tasks; with a single trial, its mean correlation. */
  private static double[] fit(TestResults results) {
    List<TestCorrelations> tasks = results.correlations();
    double[] fit = new double[tasks.getFirst().singleTrials().length];
    for (int neuron = 0; neuron < fit.length; neuron++) {
      int one = neuron;
      fit[neuron] = isExplained(results)
          ? explained(tasks.stream().flatMap(task -> task.explained().stream()).toList(), neuron)
          : tasks.stream().mapToDouble(task -> task.singleTrials()[one]).filter(value -> !Double.isNaN(value)).average().orElse(Double.NaN);
    }
    return fit;
  }

  private static double explained(List<ExplainedVariance> tasks, int neuron) {
    double errors = tasks.stream().mapToDouble(task -> task.errors()[neuron]).sum();
    double variances = tasks.stream().mapToDouble(task -> task.variances()[neuron]).sum();
    return variances > 0 ? 1 - errors / variances : Double.NaN;
  }

  /** The beginning of the axis: a multiple of 0.2, not below -1. */
  private static double lower(double[] fit) {
    Quantiles quantiles = Quantiles.of(fit);
    double low = quantiles.count() == 0 ? 0 : Math.floor(5 * quantiles.at(OUTLIERS)) / 5;
    return Math.clamp(low, -1, 0.8);
  }

  private static PanelGrid.Panel histogram(double[] fit, NiceScale scale) {
    double lower = scale.range().getLowerBound();
    double width = scale.range().getLength() / BINS;
    int[] counts = new int[BINS];
    Arrays.stream(fit).filter(value -> value >= lower)
        .forEach(value -> counts[Math.clamp((int) ((value - lower) / width), 0, BINS - 1)]++);
    double[] edges = IntStream.range(0, 2 * BINS).mapToDouble(i -> lower + width * ((i + 1) / 2)).toArray();
    double[] heights = IntStream.range(0, 2 * BINS).mapToDouble(i -> counts[i / 2]).toArray();
    CurvePlot plot = new CurvePlot().band("neurons", edges, new double[edges.length], heights, Theme.BLUE);
    NiceScale neurons = NiceScale.counts(Arrays.stream(counts).max().orElse(0), MAX_TICKS);
    return new PanelGrid.Panel(null, "neurons", Theme.withAxes(plot.finishFromZero(scale, MAX_TICKS), scale, neurons));
  }

  private static PanelGrid.Panel areas(double[] fit, Map<String, int[]> areas, NiceScale scale, double height) {
    CurvePlot plot = new CurvePlot();
    List<String> names = new ArrayList<>();
    areas.forEach((area, neurons) -> {
      Quantiles quantiles = Quantiles.of(Arrays.stream(neurons).mapToDouble(neuron -> fit[neuron]).toArray());
      int row = names.size();
      if (quantiles.count() > 0) {
        plot.bar(area, Math.max(scale.range().getLowerBound(), quantiles.at(0.25)), quantiles.at(0.75), row, Theme.PALE_BLUE);
        plot.tick(area + " median", quantiles.median(), row, Theme.BLUE);
      }
      names.add(area + " (" + quantiles.count() + ")");
    });
    return new PanelGrid.Panel(null, null, plot.finishNamed(scale, names), null, height);
  }
}
