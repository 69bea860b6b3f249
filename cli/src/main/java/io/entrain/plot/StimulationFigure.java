package io.entrain.plot;

import io.entrain.comparison.StimulationEffect;
import io.entrain.comparison.StimulationEffect.Change;
import io.entrain.comparison.StimulationScore;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import org.jfree.chart.plot.XYPlot;

/** Predicted against recorded changes of the rates of single neurons, with a panel for each stimulation. */
final class StimulationFigure {
  private static final int COLUMNS = 3;
  private static final double PANEL = 190;
  private static final double MARGINS = 70;
  private static final int MAX_TICKS = 4;

  private StimulationFigure() {}

  /**
   * Draws the stimulations.
   *
   * @param file path without extension
   * @return the files written
   */
  static List<Path> write(List<StimulationEffect> effects, Path file, Format format) {
    int columns = effects.size() == 4 ? 2 : Math.min(COLUMNS, effects.size());
    int rows = Math.ceilDiv(effects.size(), columns);
    double[] all = effects.stream().flatMapToDouble(
        effect -> DoubleStream
            .concat(DoubleStream.of(values(effect, Change::recordedHz)), DoubleStream.of(values(effect, Change::networkHz))))
        .toArray();
    NiceScale scale =
        NiceScale.around(DoubleStream.of(all).min().orElse(0), DoubleStream.of(all).max().orElse(0), MAX_TICKS);
    List<PanelGrid.Panel> panels = effects.stream().map(effect -> new PanelGrid.Panel(title(effect), null, plot(effect, scale))).toList();
    Legend legend = new Legend(
        List.of(Legend.Entry.dots("a neuron in a task", Theme.BLUE), Legend.Entry.line("equal changes", Theme.THIN_LINE, Theme.BLACK)));
    PanelGrid grid = new PanelGrid(panels, columns, rows, legend, "recorded change of the rate (Hz)", "predicted change (Hz)");
    return new Figure(
        "Stimulated neurons", "what stimulations change", columns * PANEL + MARGINS, rows * PANEL + MARGINS, List.of(grid))
        .write(file, format);
  }

  private static String title(StimulationEffect effect) {
    StimulationScore score = effect.score();
    String baseline =
        Double.isNaN(score.commonFactorExplained()) ? "" : String.format(Locale.ROOT, ", factor %.2f", score.commonFactorExplained());
    return String
        .format(Locale.ROOT, "%s%s: R\u00b2 %.2f%s", effect.name(), effect.learned() ? "" : " (not learned)", score.explained(), baseline);
  }

  /** {@code scale}: of both axes, in all panels. */
  private static XYPlot plot(StimulationEffect effect, NiceScale scale) {
    double[] ends = {scale.range().getLowerBound(), scale.range().getUpperBound()};
    CurvePlot plot = new CurvePlot().line("equal", ends, ends, Theme.THIN_LINE, Theme.BLACK)
        .dots("neurons", values(effect, Change::recordedHz), values(effect, Change::networkHz), Theme.BLUE);
    return plot.finishOn(scale, scale);
  }

  private static double[] values(StimulationEffect effect, ToDoubleFunction<Change> value) {
    return effect.changes().stream().mapToDouble(value).toArray();
  }
}
