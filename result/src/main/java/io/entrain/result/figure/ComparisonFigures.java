package io.entrain.result.figure;

import io.entrain.attributes.CalciumImaging;
import io.entrain.comparison.Comparison;
import io.entrain.comparison.ComparisonResults;
import io.entrain.comparison.SpikeStatistics;
import io.entrain.comparison.StimulationEffect;
import io.entrain.comparison.StimulationScore;
import io.entrain.comparison.VarianceShare;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.result.Attachment;
import io.entrain.result.Axis;
import io.entrain.result.Colours;
import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** The figures that compare a network with a recording. */
public final class ComparisonFigures {

  private static final double DISTRIBUTION_PT = 85;
  private static final double BAR_PT = 17;
  private static final double GROUP_PT = 12;
  private static final double LEGEND_LINE_PT = 11;
  private static final double STIMULATION_PT = 200;
  private static final double BAR_ROWS = 0.7;
  private static final int MAX_ROWS = 20;
  private static final int MAX_COLUMNS = 3;
  private static final int MAX_POINTS = 200;
  private static final Axis PERCENT = Axis.of("neurons or pairs with a lower value (%)", 0, 100);

  private ComparisonFigures() {}

  /** Stimulations, pooled sessions, and more areas than fit on the first figure have figures of their own. */
  public static List<Attachment> of(ComparisonResults results) {
    List<Attachment> figures = new ArrayList<>(List.of(Attachment.figure(() -> overview(results))));
    if (!results.stimulations().isEmpty()) {
      figures.add(Attachment.figure(() -> stimulations(results.stimulations())));
    }
    if (!results.sessions().isEmpty()) {
      figures.add(Attachment.figure(() -> groups("session", results.sessions(), results)));
    }
    if (results.areas().size() > MAX_ROWS) {
      figures.add(Attachment.figure(() -> groups("area", results.areas(), results)));
    }
    return figures;
  }

  /** The scores, and for each measure its values in ascending order, over the share of the neurons that have them. */
  private static Figure overview(ComparisonResults results) {
    Comparison comparison = results.comparison();
    List<VarianceShare> shares = new ArrayList<>(results.shares());
    if (results.areas().size() <= MAX_ROWS) {
      shares.addAll(results.areas());
    }
    String scored = " (" + results.scoredTrials() + ")";
    List<Series> correlations = List.of(
        quantiles("noise ceiling", Colours.ORANGE, comparison.ceiling()), quantiles("network", Colours.BLUE, comparison.correlation()));
    List<Panel> panels = List.of(
        both(CalciumImaging.rateLabel(results.neurons()), comparison, SpikeStatistics::ratesHz),
        both("CV of intervals", comparison, SpikeStatistics::intervalCv),
        both("Fano factor of whole trials", comparison, SpikeStatistics::fano),
        both("noise correlation", comparison, SpikeStatistics::countCorrelations),
        Panel.around("PSTH correlation" + scored, PERCENT, "", correlations),
        Panel.around(
            title("bits per spike" + scored, comparison.bitsPerSpike()), PERCENT, "",
            List.of(quantiles("network", Colours.BLUE, comparison.bitsPerSpike()))));
    Grid scores =
        scores(shares, 1, BAR_PT, share -> share.trials() + (share.neurons().equals("all") ? " trials" : ", " + share.neurons()), results);
    return new Figure(
        "comparison", "Network and recording", "comparison of spikes", List.of(), Figure.COLUMN_PT,
        List.of(List.of(scores, Grid.of(2, DISTRIBUTION_PT, List.of(), panels))));
  }

  private static Figure groups(String kind, List<VarianceShare> shares, ComparisonResults results) {
    int columns = Math.min(MAX_COLUMNS, Math.ceilDiv(shares.size(), MAX_ROWS));
    Grid grid = scores(shares, columns, GROUP_PT, share -> share.neurons() + " (" + share.neuronCount() + ")", results);
    return Figure.of("comparison-" + kind + "s", "Scores by " + kind, results.scoredTrials() + " trials", grid).withWidth(Figure.PAGE_PT);
  }

  /** What the network explains, beside what any model could explain. */
  private static Grid scores(
      List<VarianceShare> shares, int columns, double barPt, Function<VarianceShare, String> naming, ComparisonResults results) {
    double highest = shares.stream().flatMap(share -> Stream.of(share.explained(), share.baseline())).filter(VarianceShare.Share::isKnown)
        .mapToDouble(share -> 100 * share.value()).reduce(100, Math::max);
    Axis x = Axis.of("noise-corrected R\u00b2 (%), \u00b1 s.e.", 0, highest + 5);
    boolean heldOut = shares.stream().allMatch(share -> share.trials().equals(VarianceShare.HELD_OUT));
    String network = "explained by the network" + (heldOut ? "" : " (above 100 %: it fits noise)");
    String baseline = "by the " + (results.score().explainedByDenoised().isKnown() ? "denoised baseline" : results.baseline());
    int rows = Math.ceilDiv(shares.size(), columns);
    List<Panel> panels = new ArrayList<>();
    for (List<VarianceShare> column : shares.stream().gather(Gatherers.windowFixed(rows)).toList()) {
      List<Series> series = new ArrayList<>();
      List<String> names = new ArrayList<>();
      for (VarianceShare share : column) {
        int row = names.size();
        double explained = 100 * share.explained().value();
        double error = 100 * share.explained().error();
        series.add(Series.bar("signal: variance of the mean responses without noise", Colours.PALE_GREY, 0, 100, row, BAR_ROWS));
        if (share.explained().isKnown()) {
          series.add(Series.bar(network, Colours.BLUE, 0, Math.max(0, explained), row, BAR_ROWS / 2));
          series.add(Series.segment("", Colours.BLACK, Math.max(0, explained - error), row, Math.max(0, explained + error), row));
        }
        if (share.baseline().isKnown()) {
          double at = Math.max(0, 100 * share.baseline().value());
          series.add(Series.segment(baseline, Colours.ORANGE, at, row - BAR_ROWS / 2, at, row + BAR_ROWS / 2));
        }
        names.add(naming.apply(share) + (share.explained().isKnown() ? ": " + Math.round(explained) + " %" : ""));
      }
      panels.add(new Panel("", x, Axis.named("", Axis.shortened(names)), series));
    }
    return Grid.of(columns, LEGEND_LINE_PT + barPt * rows, List.of(), panels);
  }

  private static Panel both(String measure, Comparison comparison, Function<SpikeStatistics, double[]> values) {
    double[] recorded = values.apply(comparison.recorded());
    return Panel.around(
        title(measure, recorded), PERCENT, "",
        List.of(quantiles("recording", Colours.BLACK, recorded), quantiles("network", Colours.BLUE, values.apply(comparison.model()))));
  }

  private static String title(String measure, double[] ofRecording) {
    return Quantiles.of(ofRecording).count() > 0 ? measure : measure + ", not known of this recording";
  }

  private static Series quantiles(String label, String colour, double[] values) {
    double[] sorted = Quantiles.of(values).sorted();
    int points = Math.min(MAX_POINTS, sorted.length);
    return Series.line(
        label, colour, Vectors.of(points, point -> 100 * (point + 0.5) / points),
        Vectors.of(points, point -> sorted[(int) ((point + 0.5) * sorted.length / points)]));
  }

  /** Predicted against recorded changes of the rates of single neurons, with a panel for each stimulation. */
  private static Figure stimulations(List<StimulationEffect> effects) {
    List<Series> changes = effects.stream().map(
        effect -> Series.points(
            "a neuron in a condition", Colours.BLUE, effect.changes().stream().mapToDouble(change -> change.recordedHz()).toArray(),
            effect.changes().stream().mapToDouble(change -> change.networkHz()).toArray()))
        .toList();
    double[][] all = changes.stream().flatMap(points -> Stream.of(points.x(), points.y())).toArray(double[][]::new);
    Axis x = Axis.around("recorded change of the rate (Hz)", all);
    Series equal = Series.segment("equal changes", Colours.BLACK, x.lower(), x.lower(), x.upper(), x.upper()).thin();
    List<Panel> panels = new ArrayList<>();
    for (StimulationEffect effect : effects) {
      StimulationScore score = effect.score();
      String title = Words.format("%s%s: R\u00b2 %.2f", effect.name(), effect.learned() ? "" : " (not learned)", score.explained())
          + (Double.isNaN(score.commonFactorExplained()) ? "" : Words.format(", factor %.2f", score.commonFactorExplained()));
      panels.add(new Panel(title, x, Axis.around("predicted change (Hz)", all), List.of(equal, changes.get(panels.size()))));
    }
    int columns = effects.size() == 4 ? 2 : Math.min(MAX_COLUMNS, effects.size());
    Grid grid = Grid.of(columns, STIMULATION_PT, List.of(), panels);
    return Figure.of("comparison-stimulations", "Stimulated neurons", "what stimulations change", grid)
        .withWidth(Figure.COLUMN_PT + (columns - 1) * STIMULATION_PT);
  }
}
