package io.entrain.plot;

import io.entrain.attributes.AttributeTable;
import io.entrain.comparison.Comparison;
import io.entrain.comparison.SpikeStatistics;
import io.entrain.comparison.StimulationEffect;
import io.entrain.comparison.VarianceShare;
import io.entrain.linalg.Quantiles;
import io.entrain.metrics.InputBalance;
import io.entrain.metrics.TestResults;
import java.awt.Color;
import java.awt.geom.Rectangle2D;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jfree.chart.plot.XYPlot;

/**
 * A network beside a recording, on one page: for each measure, its values in ascending order, over the share of the neurons that have them.
 */
public final class ComparisonFigure {
  private static final String NAME = "comparison";
  private static final double WIDTH = 245;
  private static final double HEIGHT = 300;
  private static final double BAR_HEIGHT = 17;
  private static final double STRIPS = 56;
  private static final int MAX_TICKS = 4;
  private static final int POINTS = 200;
  private static final NiceScale PERCENT = NiceScale.exactly(0, 100, 6);

  private ComparisonFigure() {}

  /**
   * What is drawn and written.
   *
   * @param areas the same for each area; may be empty
   * @param balance excitation and inhibition in the network
   * @param neurons what is known of the neurons
   * @param stimulations what stimulations change; may be empty
   * @param yardstick what explains the responses without a network, such as the mean of other trials
   */
  public record Results(
      Comparison comparison,
      List<VarianceShare> shares,
      List<VarianceShare> areas,
      InputBalance balance,
      AttributeTable neurons,
      List<StimulationEffect> stimulations,
      String yardstick) {
    public Results {
      shares = List.copyOf(shares);
      areas = List.copyOf(areas);
      stimulations = List.copyOf(stimulations);
    }
  }

  /**
   * Draws {@code comparison} and writes {@code comparison.csv}, with one row per neuron, and {@code comparison-variance.csv}, with the
   * shares of variance in percent; if several areas are known, those of the areas are in {@code comparison-areas.csv}. What stimulations
   * change is drawn in {@code comparison-stimulations} and written to {@code comparison-stimulations.csv}, and for single neurons to {@code
   * comparison-changes.csv}.
   *
   * @return the files written
   * @throws FigureException if this machine cannot draw
   */
  public static List<Path> write(Results results, Path directory, Format format) {
    List<Path> files = new ArrayList<>(of(results).write(directory.resolve(NAME), format));
    files.add(table(results).write(directory.resolve(NAME + ".csv")));
    files.add(table(results.shares()).write(directory.resolve(NAME + "-variance.csv")));
    if (!results.areas().isEmpty()) {
      files.add(table(results.areas()).write(directory.resolve(NAME + "-areas.csv")));
    }
    if (!results.stimulations().isEmpty()) {
      files.addAll(StimulationFigure.write(results.stimulations(), directory.resolve(NAME + "-stimulations"), format));
      files.add(StimulationTables.summary(results.stimulations()).write(directory.resolve(NAME + "-stimulations.csv")));
      files.add(StimulationTables.changes(results.stimulations(), results.neurons()).write(directory.resolve(NAME + "-changes.csv")));
    }
    return files;
  }

  static Figure of(Results results) {
    Comparison comparison = results.comparison();
    List<VarianceShare> shares = Stream.concat(results.shares().stream(), results.areas().stream()).toList();
    CurvePlot correlation = new CurvePlot();
    add(correlation, "highest to be expected", comparison.ceiling(), Theme.ORANGE);
    add(correlation, "network", comparison.correlation(), Theme.BLUE);
    CurvePlot bits = new CurvePlot();
    add(bits, "network", comparison.bitsPerSpike(), Theme.BLUE);
    List<PanelGrid.Panel> panels =
        List.of(
            new PanelGrid.Panel("firing rate (Hz)", null, both(comparison, SpikeStatistics::ratesHz)),
            new PanelGrid.Panel(
                title("CV of intervals", comparison.recorded().intervalCv()), null, both(comparison, SpikeStatistics::intervalCv)),
            new PanelGrid.Panel(title("Fano factor", comparison.recorded().fano()), null, both(comparison, SpikeStatistics::fano)),
            new PanelGrid.Panel("correlation of counts", null, both(comparison, SpikeStatistics::countCorrelations)),
            new PanelGrid.Panel("correlation of responses", null, correlation.finish(PERCENT, MAX_TICKS)),
            new PanelGrid.Panel(title("bits per spike", comparison.bitsPerSpike()), null, bits.finish(PERCENT, MAX_TICKS)));
    Legend legend =
        new Legend(
            List.of(
                Legend.Entry.line("network", Theme.LINE, Theme.BLUE),
                Legend.Entry.line("recording", Theme.LINE, Theme.BLACK),
                Legend.Entry.line("highest correlation to be expected", Theme.LINE, Theme.ORANGE)));
    PanelGrid distributions = new PanelGrid(panels, 2, 3, legend, "neurons or pairs with a lower value (%)", null);
    double top = STRIPS + BAR_HEIGHT * shares.size();
    Figure.Page page = (canvas, area) -> {
      variance(shares, results.yardstick()).draw(canvas, new Rectangle2D.Double(area.getX(), area.getY(), area.getWidth(), top));
      distributions.draw(canvas, new Rectangle2D.Double(area.getX(), area.getY() + top, area.getWidth(), area.getHeight() - top));
    };
    return new Figure("Network and recording", "comparison of spikes", WIDTH, top + HEIGHT, List.of(page));
  }

  private static String title(String measure, double[] ofRecording) {
    return Quantiles.of(ofRecording).count() > 0 ? measure : measure + ", not known of this recording";
  }

  /** The main result: what the network explains, beside what any model could explain. */
  private static PanelGrid variance(List<VarianceShare> shares, String yardstick) {
    CurvePlot plot = new CurvePlot();
    List<String> names = new ArrayList<>();
    double highest = 100;
    for (VarianceShare share : shares) {
      int row = names.size();
      plot.bar("signal " + row, 0, 100, row, Theme.PALE_GREY);
      if (share.explained().isKnown()) {
        double explained = 100 * share.explained().value();
        plot.bar("network " + row, 0, Math.max(0, explained), row, 0.36, Theme.BLUE);
        addError(plot, explained, 100 * share.explained().error(), row);
        highest = Math.max(highest, explained);
      }
      if (share.explainedByMean().isKnown()) {
        plot.tick("mean " + row, Math.max(0, 100 * share.explainedByMean().value()), row, Theme.ORANGE);
        highest = Math.max(highest, 100 * share.explainedByMean().value());
      }
      String name = share.trials() + (share.neurons().equals("all") ? " trials" : ", " + share.neurons());
      names.add(share.explained().isKnown() ? name + ": " + Math.round(100 * share.explained().value()) + " %" : name);
    }
    List<Legend.Entry> entries =
        new ArrayList<>(
            List.of(
                Legend.Entry.band("signal: variance of the mean responses without noise", Theme.PALE_GREY),
                Legend.Entry.band("explained by the network; above 100 %: noise, too", Theme.BLUE)));
    if (shares.stream().anyMatch(share -> share.explainedByMean().isKnown())) {
      entries.add(Legend.Entry.line("by the " + yardstick, Theme.LINE, Theme.ORANGE));
    }
    PanelGrid.Panel panel = new PanelGrid.Panel(null, null, plot.finishNamed(NiceScale.exactly(0, highest + 5, 7), names));
    return new PanelGrid(List.of(panel), 1, 1, new Legend(entries), "share of the signal (%), \u00b1 s.e.", null);
  }

  private static void addError(CurvePlot plot, double value, double error, double row) {
    if (Double.isFinite(value) && Double.isFinite(error)) {
      plot.line(
          "error " + row, new double[] {Math.max(0, value - error), Math.max(0, value + error)}, new double[] {row, row}, Theme.LINE,
          Theme.BLACK);
    }
  }

  private static XYPlot both(Comparison comparison, Function<SpikeStatistics, double[]> measure) {
    CurvePlot plot = new CurvePlot();
    add(plot, "recording", measure.apply(comparison.recorded()), Theme.BLACK);
    add(plot, "network", measure.apply(comparison.model()), Theme.BLUE);
    return plot.finish(PERCENT, MAX_TICKS);
  }

  /** Adds the quantiles of the values that are defined. */
  private static void add(CurvePlot plot, String name, double[] values, Color colour) {
    double[] sorted = Quantiles.of(values).sorted();
    int points = Math.min(POINTS, sorted.length);
    double[] percent = new double[points];
    double[] quantiles = new double[points];
    Arrays.setAll(percent, point -> 100 * (point + 0.5) / points);
    Arrays.setAll(quantiles, point -> sorted[(int) ((point + 0.5) * sorted.length / points)]);
    plot.line(name, percent, quantiles, Theme.LINE, colour);
  }

  private static CsvTable table(List<VarianceShare> shares) {
    CsvTable table = new CsvTable(
        "trials", "neurons", "explainable", "explainable_error", "explained", "explained_error", "group", "psth_explained",
        "psth_explained_error");
    for (VarianceShare share : shares) {
      table.add(
          share.trialCount(), share.neuronCount(), 100 * share.explainable().value(), 100 * share.explainable().error(),
          100 * share.explained().value(), 100 * share.explained().error(),
          share.trials() + " trials, " + share.neurons() + " neurons", 100 * share.explainedByMean().value(),
          100 * share.explainedByMean().error());
    }
    return table;
  }

  private static CsvTable table(Results results) {
    Comparison comparison = results.comparison();
    InputBalance balance = results.balance();
    CsvTable table =
        new CsvTable(
            "neuron", "model_hz", "recorded_hz", "model_cv", "recorded_cv", "model_fano", "recorded_fano", "correlation", "ceiling",
            "bits_per_spike", "explained", "excitation", "inhibition", "id", "area", "psth_explained");
    SpikeStatistics model = comparison.model();
    SpikeStatistics recorded = comparison.recorded();
    double[] byMean = comparison.variances().sharesOfMean();
    for (int neuron = 0; neuron < comparison.correlation().length; neuron++) {
      table.add(
          neuron + 1, model.ratesHz()[neuron], recorded.ratesHz()[neuron], model.intervalCv()[neuron], recorded.intervalCv()[neuron],
          model.fano()[neuron], recorded.fano()[neuron], comparison.correlation()[neuron], comparison.ceiling()[neuron],
          comparison.bitsPerSpike()[neuron], comparison.explained()[neuron], balance.excitation()[neuron], balance.inhibition()[neuron],
          results.neurons().textOr(TestResults.ID, neuron, ""), results.neurons().textOr(TestResults.AREA, neuron, ""), byMean[neuron]);
    }
    return table;
  }
}
