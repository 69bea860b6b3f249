package io.entrain.plot;

import io.entrain.attributes.CalciumImaging;
import io.entrain.comparison.Comparison;
import io.entrain.comparison.ComparisonResults;
import io.entrain.comparison.SpikeStatistics;
import io.entrain.comparison.VarianceShare;
import io.entrain.linalg.Quantiles;
import java.awt.Color;
import java.awt.geom.Rectangle2D;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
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
  private static final double GROUP_HEIGHT = 12;
  private static final int MAX_ROWS = 20;
  private static final int MAX_COLUMNS = 3;
  private static final double STRIPS = 56;
  private static final int MAX_TICKS = 4;
  private static final int POINTS = 200;
  private static final NiceScale PERCENT = NiceScale.exactly(0, 100, 6);

  private ComparisonFigure() {}

  /**
   * Draws {@code comparison}, and {@code comparison-stimulations} if neurons were stimulated. Pooled sessions, and more areas than fit on
   * the first page, are in {@code comparison-sessions} and {@code comparison-areas}.
   *
   * @return the files written
   * @throws FigureException if this machine cannot draw
   */
  public static List<Path> write(ComparisonResults results, Path directory, Format format) {
    List<Path> files = new ArrayList<>(of(results).write(directory.resolve(NAME), format));
    if (!results.stimulations().isEmpty()) {
      files.addAll(StimulationFigure.write(results.stimulations(), directory.resolve(NAME + "-stimulations"), format));
    }
    if (!results.sessions().isEmpty()) {
      files.addAll(ofGroups("session", results.sessions(), results).write(directory.resolve(NAME + "-sessions"), format));
    }
    if (results.areas().size() > MAX_ROWS) {
      files.addAll(ofGroups("area", results.areas(), results).write(directory.resolve(NAME + "-areas"), format));
    }
    return files;
  }

  private static Figure ofGroups(String kind, List<VarianceShare> shares, ComparisonResults results) {
    int columns = Math.min(MAX_COLUMNS, Math.ceilDiv(shares.size(), MAX_ROWS));
    PanelGrid grid = variance(shares, columns, share -> share.neurons() + " (" + share.neuronCount() + ")", baseline(results));
    double height = STRIPS + GROUP_HEIGHT * Math.ceilDiv(shares.size(), columns);
    return new Figure("Scores by " + kind, results.scoredTrials() + " trials", 2 * WIDTH, height, List.of(grid));
  }

  private static String baseline(ComparisonResults results) {
    return results.score().explainedByDenoised().isKnown() ? "denoised baseline" : results.baseline();
  }

  static Figure of(ComparisonResults results) {
    Comparison comparison = results.comparison();
    List<VarianceShare> areas = results.areas().size() > MAX_ROWS ? List.of() : results.areas();
    List<VarianceShare> shares = Stream.concat(results.shares().stream(), areas.stream()).toList();
    CurvePlot correlation = new CurvePlot();
    add(correlation, "highest to be expected", comparison.ceiling(), Theme.ORANGE);
    add(correlation, "network", comparison.correlation(), Theme.BLUE);
    CurvePlot bits = new CurvePlot();
    add(bits, "network", comparison.bitsPerSpike(), Theme.BLUE);
    String scored = " (" + results.scoredTrials() + ")";
    List<PanelGrid.Panel> panels =
        List.of(
            new PanelGrid.Panel(CalciumImaging.rateLabel(results.neurons()), null, both(comparison, SpikeStatistics::ratesHz)),
            new PanelGrid.Panel(
                title("CV of intervals", comparison.recorded().intervalCv()), null, both(comparison, SpikeStatistics::intervalCv)),
            new PanelGrid.Panel(
                title("Fano factor of whole trials", comparison.recorded().fano()), null, both(comparison, SpikeStatistics::fano)),
            new PanelGrid.Panel("noise correlation", null, both(comparison, SpikeStatistics::countCorrelations)),
            new PanelGrid.Panel("PSTH correlation" + scored, null, correlation.finish(PERCENT, MAX_TICKS)),
            new PanelGrid.Panel(title("bits per spike" + scored, comparison.bitsPerSpike()), null, bits.finish(PERCENT, MAX_TICKS)));
    Legend legend =
        new Legend(
            List.of(
                Legend.Entry.line("network", Theme.LINE, Theme.BLUE),
                Legend.Entry.line("recording", Theme.LINE, Theme.BLACK),
                Legend.Entry.line("noise ceiling", Theme.LINE, Theme.ORANGE)));
    PanelGrid distributions = new PanelGrid(panels, 2, 3, legend, "neurons or pairs with a lower value (%)", null);
    double top = STRIPS + BAR_HEIGHT * shares.size();
    PanelGrid scores = variance(
        shares, 1, share -> share.trials() + (share.neurons().equals("all") ? " trials" : ", " + share.neurons()), baseline(results));
    Figure.Page page = (canvas, area) -> {
      scores.draw(canvas, new Rectangle2D.Double(area.getX(), area.getY(), area.getWidth(), top));
      distributions.draw(canvas, new Rectangle2D.Double(area.getX(), area.getY() + top, area.getWidth(), area.getHeight() - top));
    };
    return new Figure("Network and recording", "comparison of spikes", WIDTH, top + HEIGHT, List.of(page));
  }

  private static String title(String measure, double[] ofRecording) {
    return Quantiles.of(ofRecording).count() > 0 ? measure : measure + ", not known of this recording";
  }

  /** The main result: what the network explains, beside what any model could explain. */
  private static PanelGrid variance(List<VarianceShare> shares, int columns, Function<VarianceShare, String> naming, String baseline) {
    double highest = shares.stream().flatMap(share -> Stream.of(share.explained(), share.baseline())).filter(VarianceShare.Share::isKnown)
        .mapToDouble(share -> 100 * share.value()).reduce(100, Math::max);
    NiceScale scale = NiceScale.exactly(0, highest + 5, columns == 1 ? 7 : MAX_TICKS);
    int rows = Math.ceilDiv(shares.size(), columns);
    List<PanelGrid.Panel> panels = IntStream.range(0, columns)
        .mapToObj(column -> bars(shares.subList(column * rows, Math.min(shares.size(), (column + 1) * rows)), naming, scale)).toList();
    boolean heldOut = shares.stream().allMatch(share -> share.trials().equals(VarianceShare.HELD_OUT));
    List<Legend.Entry> entries =
        new ArrayList<>(
            List.of(
                Legend.Entry.band("signal: variance of the mean responses without noise", Theme.PALE_GREY),
                Legend.Entry.band("explained by the network" + (heldOut ? "" : " (above 100 %: it fits noise)"), Theme.BLUE)));
    if (shares.stream().anyMatch(share -> share.baseline().isKnown())) {
      entries.add(Legend.Entry.line("by the " + baseline, Theme.LINE, Theme.ORANGE));
    }
    return new PanelGrid(panels, columns, 1, new Legend(entries), "noise-corrected R\u00b2 (%), \u00b1 s.e.", null);
  }

  private static PanelGrid.Panel bars(List<VarianceShare> shares, Function<VarianceShare, String> naming, NiceScale scale) {
    CurvePlot plot = new CurvePlot();
    List<String> names = new ArrayList<>();
    for (VarianceShare share : shares) {
      int row = names.size();
      plot.bar("signal " + row, 0, 100, row, Theme.PALE_GREY);
      double explained = 100 * share.explained().value();
      if (share.explained().isKnown()) {
        plot.bar("network " + row, 0, Math.max(0, explained), row, 0.36, Theme.BLUE);
        addError(plot, explained, 100 * share.explained().error(), row);
      }
      if (share.baseline().isKnown()) {
        plot.tick("mean " + row, Math.max(0, 100 * share.baseline().value()), row, Theme.ORANGE);
      }
      names.add(naming.apply(share) + (share.explained().isKnown() ? ": " + Math.round(explained) + " %" : ""));
    }
    return new PanelGrid.Panel(null, null, plot.finishNamed(scale, names));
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
}
