package io.entrain.plot;

import io.entrain.analysis.LeadingEigenvalues.Eigenvalue;
import io.entrain.analysis.NetworkAnalysis;
import io.entrain.analysis.WeightSimilarity;
import io.entrain.linalg.Quantiles;
import io.entrain.table.AnalysisTables;
import java.awt.Color;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jfree.chart.plot.XYPlot;

/** What a trained network has learned, on one page of six panels. */
public final class AnalysisFigure {
  static final double WIDTH = 510;
  static final double HEIGHT = 310;
  private static final int COLUMNS = 3;
  private static final int MAX_TICKS = 5;
  /** Space around the largest eigenvalue. */
  private static final double MARGIN = 1.1;
  /** Width of a panel without legend, divided by its height: both parts of an eigenvalue have the same scale. */
  private static final double ASPECT = 1.14;
  private static final NiceScale PERCENT = NiceScale.exactly(0, 100, 5);
  private static final Legend NO_LEGEND = new Legend(List.of());

  private AnalysisFigure() {}

  /**
   * Draws {@code analysis} and {@code analysis-currents}, and writes their data as CSV files.
   *
   * @return the files written
   * @throws FigureException if this machine cannot draw
   */
  public static List<Path> write(NetworkAnalysis analysis, Path directory, Format format) {
    List<Path> files = new ArrayList<>(of(analysis).write(directory.resolve("analysis"), format));
    files.addAll(GroupCurrentsFigure.of(analysis, directory).write(directory.resolve("analysis-currents"), format));
    if (!analysis.components().isEmpty()) {
      files.addAll(ComponentsFigure.of(analysis, directory).write(directory.resolve("analysis-components"), format));
    }
    files.addAll(AnalysisTables.write(analysis, directory));
    return files;
  }

  static Figure of(NetworkAnalysis analysis) {
    List<PanelSheet.Panel> panels =
        List.of(
            balance(analysis.neurons().recorded()),
            directions(analysis.neurons().recorded()),
            weights(analysis),
            similarity("from excitatory neurons", analysis.fromExcitatory()),
            similarity("from inhibitory neurons", analysis.fromInhibitory()),
            eigenvalues(analysis.eigenvalues()));
    return new Figure("Analysis", origin(analysis), WIDTH, HEIGHT, List.of(new PanelSheet(panels, COLUMNS)));
  }

  static String origin(NetworkAnalysis analysis) {
    return analysis.loop() == 0 ? "untrained network" : "network after loop " + analysis.loop();
  }

  private static PanelSheet.Panel balance(NetworkAnalysis.Neurons neurons) {
    double[] inhibition = Arrays.stream(neurons.inhibition()).map(current -> -current).toArray();
    double highest = highest(neurons.excitation(), inhibition);
    double[] ends = {0, highest};
    CurvePlot plot = new CurvePlot().line("equal", ends, ends, Theme.THIN_LINE, Theme.BLACK);
    for (boolean excitatory : new boolean[] {true, false}) {
      int[] chosen = IntStream.range(0, inhibition.length).filter(neuron -> neurons.excitatory()[neuron] == excitatory).toArray();
      plot.dots(
          excitatory ? "excitatory" : "inhibitory", IntStream.of(chosen).mapToDouble(neuron -> neurons.excitation()[neuron]).toArray(),
          IntStream.of(chosen).mapToDouble(neuron -> inhibition[neuron]).toArray(), excitatory ? Theme.BLUE : Theme.ORANGE);
    }
    return new PanelSheet.Panel(
        "currents onto each neuron", "excitation (a.u.)", "inhibition (a.u.)",
        plot.finishFromZero(NiceScale.fromZero(highest, MAX_TICKS), MAX_TICKS),
        legend(
            Legend.Entry.dots("excitatory", Theme.BLUE),
            Legend.Entry.dots("inhibitory neurons", Theme.ORANGE)));
  }

  private static PanelSheet.Panel directions(NetworkAnalysis.Neurons neurons) {
    double inputs = Quantiles.of(Arrays.stream(neurons.inputs()).filter(count -> count > 0).asDoubleStream().toArray()).median();
    CurvePlot plot = new CurvePlot();
    distribution(plot, "dimensions of the inputs", neurons.inputDimensions(), Theme.ORANGE);
    distribution(plot, "directions fixed by data", neurons.fixedDirections(), Theme.BLUE);
    NiceScale x = NiceScale.fromZero(highest(neurons.inputDimensions(), neurons.fixedDirections()), MAX_TICKS);
    String number = Double.isNaN(inputs) ? "number" : String.format(Locale.ROOT, "number, for %.0f plastic inputs", inputs);
    return new PanelSheet.Panel(
        "directions of the weights", number, "neurons with fewer (%)", Theme.withAxes(plot.finish(x, MAX_TICKS), x, PERCENT),
        legend(
            Legend.Entry.line("fixed by data", Theme.LINE, Theme.BLUE),
            Legend.Entry.line("dimensions of inputs", Theme.LINE, Theme.ORANGE)));
  }

  private static double highest(double[]... values) {
    return Arrays.stream(values).flatMapToDouble(Arrays::stream).filter(Double::isFinite).max().orElse(1);
  }

  /** Adds the share of values below each value, as steps. */
  private static void distribution(CurvePlot plot, String name, double[] values, Color colour) {
    double[] sorted = Quantiles.of(values).sorted();
    double[] x = new double[2 * sorted.length];
    double[] percent = new double[x.length];
    Arrays.setAll(x, i -> sorted[i / 2]);
    Arrays.setAll(percent, i -> 100.0 * ((i + 1) / 2) / sorted.length);
    plot.line(name, x, percent, Theme.LINE, colour);
  }

  private static PanelSheet.Panel weights(NetworkAnalysis analysis) {
    double[] excitatory = analysis.weights().excitatory();
    double[] inhibitory = analysis.weights().inhibitory();
    CurvePlot plot = new CurvePlot();
    for (double[] weights : List.of(excitatory, inhibitory)) {
      double[] percent = new double[weights.length];
      Arrays.setAll(percent, i -> i);
      plot.line("weights", weights, percent, Theme.LINE, weights == excitatory ? Theme.BLUE : Theme.ORANGE);
    }
    NiceScale x = around(MAX_TICKS, excitatory, inhibitory);
    return new PanelSheet.Panel(
        "plastic weights", "weight (ms)", "lower weights (%)", Theme.withAxes(plot.finish(x, MAX_TICKS), x, PERCENT),
        legend(
            Legend.Entry.line("from excitatory", Theme.LINE, Theme.BLUE),
            Legend.Entry.line("from inhibitory neurons", Theme.LINE, Theme.ORANGE)));
  }

  static PanelSheet.Panel similarity(String title, WeightSimilarity measured) {
    double[] x = measured.similarity();
    double[] lower = Arrays.stream(measured.chance()).mapToDouble(WeightSimilarity.Range::lower).toArray();
    double[] upper = Arrays.stream(measured.chance()).mapToDouble(WeightSimilarity.Range::upper).toArray();
    XYPlot plot =
        new CurvePlot()
            .band("chance", x, lower, upper, Theme.PALE_GREY)
            .dottedLine("weights", x, measured.weight(), Theme.LINE, Theme.BLUE)
            .finish(around(MAX_TICKS, x), MAX_TICKS);
    String correlation = String.format(Locale.ROOT, "%s, \u03c1 = %.2f", title, measured.correlation()).replace('-', '\u2212');
    return new PanelSheet.Panel(
        Double.isNaN(measured.correlation()) ? title : correlation, "similarity of targets", "mean weight (ms)", plot,
        legend(Legend.Entry.band("targets exchanged", Theme.PALE_GREY)));
  }

  private static PanelSheet.Panel eigenvalues(List<Eigenvalue> eigenvalues) {
    double[] real = eigenvalues.stream().mapToDouble(Eigenvalue::real).toArray();
    double[] imaginary = eigenvalues.stream().mapToDouble(Eigenvalue::imaginary).toArray();
    double most = eigenvalues.isEmpty() ? 1 : MARGIN * eigenvalues.getFirst().magnitude();
    NiceScale x = NiceScale.exactly(-ASPECT * most, ASPECT * most, MAX_TICKS);
    NiceScale y = NiceScale.exactly(-most, most, MAX_TICKS);
    XYPlot plot = new CurvePlot().dots("eigenvalues", real, imaginary, Theme.BLUE).finish(x, MAX_TICKS);
    return new PanelSheet.Panel(
        "largest eigenvalues of all weights", "real part (ms)", "imaginary part (ms)", Theme.withAxes(plot, x, y), NO_LEGEND);
  }

  static Legend legend(Legend.Entry... entries) {
    return new Legend(List.of(entries));
  }

  /** A scale around all finite numbers. */
  static NiceScale around(int maxTicks, double[]... values) {
    double[] finite = Arrays.stream(values).flatMapToDouble(Arrays::stream).filter(Double::isFinite).sorted().toArray();
    return finite.length == 0 ? NiceScale.around(1, 0, maxTicks) : NiceScale.around(finite[0], finite[finite.length - 1], maxTicks);
  }
}
