package io.entrain.plot;

import io.entrain.experiment.ExperimentFiles;
import io.entrain.perturbation.Effect;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.GroupCounts;
import io.entrain.perturbation.GroupEffect;
import io.entrain.perturbation.InputChange;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.PerturbationResultsFile;
import io.entrain.perturbation.TaskEffects;
import io.entrain.perturbation.TimeBins;
import io.entrain.perturbation.TimeBins.Period;
import io.entrain.plot.Legend.Entry;
import io.entrain.plot.PanelGrid.Panel;
import io.entrain.recording.RecordedTrials;
import io.entrain.table.PerturbationTables;
import java.awt.Color;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jfree.chart.plot.IntervalMarker;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.Layer;
import org.jfree.data.Range;

/**
 * The effects of a perturbation over time, with a column for each task: the rate with and without it, its change in each area, the share of
 * neurons that changed, the correlation with the targets, and the position between the tasks.
 */
public final class PerturbationFigure {
  private static final double COLUMN_WIDTH = 245;
  private static final double PAGE_WIDTH = 510;
  private static final double ROW_HEIGHT = 92;
  private static final double STRIPS = 50;
  private static final int MAX_TICKS = 4;
  private static final int MOST_COLUMNS = 4;
  private static final int MAX_SUMMARY_COLUMNS = 3;
  private static final double SUMMARY_ROW_HEIGHT = 120;
  private static final int LONG_MS = 1000;
  private static final Color SHADE = new Color(0xEE, 0xEE, 0xEE);
  private static final Color PALE_ORANGE = new Color(0xF5, 0xD9, 0x9E);

  private final PerturbationResults results;
  private final Path directory;
  private final TimeBins bins;
  private final Optional<RecordedTrials> recorded;
  private final double startMs;
  private final double msPerUnit;
  private final NiceScale x;
  private final double[] centres;

  private PerturbationFigure(PerturbationResults results, Path directory) {
    this.results = results;
    this.directory = directory;
    bins = results.bins();
    recorded = RecordedTrials.in(directory.resolve(ExperimentFiles.RATES));
    startMs = recorded.map(RecordedTrials::startMs).orElse(0.0);
    msPerUnit = bins.edgeMs(bins.count()) >= LONG_MS ? 1000 : 1;
    x = NiceScale.exactly(time(0), time(bins.edgeMs(bins.count())), MAX_TICKS);
    centres = Arrays.stream(bins.centresMs()).map(this::time).toArray();
  }

  /** Converts a time after the end of the stimulus. */
  private double time(double ms) {
    return (ms + startMs) / msPerUnit;
  }

  /**
   * Draws the rate of each group with and without the perturbation, on average over the tasks. Also writes the tables.
   *
   * @return the files written: this figure, that of the recovery if it is defined, that of each condition, and the tables
   */
  public static List<Path> write(PerturbationResults results, Path directory, Format format, boolean doubtful) {
    PerturbationFigure drawing = new PerturbationFigure(results, directory);
    List<Path> files = new ArrayList<>(drawing.summary().write(drawing.base("-effects"), format));
    if (results.recovery().isDefined()) {
      files.addAll(drawing.recovery().write(drawing.base("-recovery"), format));
    }
    files.addAll(drawing.details(doubtful).write(drawing.base(""), format));
    files.addAll(PerturbationTables.write(results, directory, drawing.recorded));
    return files;
  }

  private Path base(String ending) {
    return PerturbationResultsFile.file(directory, results.choice(), ending);
  }

  private Figure summary() {
    List<Panel> panels = results.judgedGroups().stream().map(group -> {
      CurvePlot plot = rates(group.meanOverTasks(GroupCounts::aloneHz), group.meanOverTasks(GroupCounts::changedHz));
      String title = String.format(Locale.ROOT, "%s: %+.1f Hz in the network", group.title(), group.changeHz().mean());
      return new Panel(title, null, shaded(plot.finishFromZero(x, MAX_TICKS)));
    }).toList();
    int rows = Math.ceilDiv(panels.size(), MAX_SUMMARY_COLUMNS);
    Legend legend = new Legend(
        List.of(
            Entry.lineInBand("without", Theme.LINE, Theme.BLACK, Theme.PALE_GREY),
            Entry.lineInBand("with perturbation \u00b1 s.e.m.", Theme.LINE, Theme.BLUE, Theme.PALE_BLUE),
            Entry.band("perturbation", SHADE)));
    CaptionedPage page = new CaptionedPage(
        List.of(results.choice().change().text()),
        new PanelGrid(panels, Math.ceilDiv(panels.size(), rows), rows, legend, timeLabel(), "mean rate (Hz)"));
    return figure(
        panels.size() == 1 ? COLUMN_WIDTH : PAGE_WIDTH,
        page.height() + STRIPS + rows * SUMMARY_ROW_HEIGHT, List.of(page));
  }

  private Figure recovery() {
    CurvePlot plot = withZeroLine("none");
    plot.line("without", wholeTrial(), level(1), Theme.LINE, Theme.BLACK);
    draw(plot, List.of(defined("with", results.recovery().course(), Theme.BLUE)));
    Legend legend = new Legend(
        List.of(
            Entry.line("without", Theme.LINE, Theme.BLACK),
            Entry.lineInBand("with perturbation \u00b1 s.e.m.", Theme.LINE, Theme.BLUE, Theme.PALE_BLUE)));
    List<Panel> panels = List.of(new Panel(null, null, shaded(plot.finish(x, MAX_TICKS))));
    CaptionedPage page = new CaptionedPage(
        List.of(results.choice().change().text(), "Recovery in the network"),
        new PanelGrid(panels, 1, 1, legend, timeLabel(), "difference between conditions"));
    return figure(COLUMN_WIDTH, page.height() + STRIPS + SUMMARY_ROW_HEIGHT, List.of(page));
  }

  private Figure figure(double width, double height, List<Figure.Page> pages) {
    String description = results.trials() + " pairs of trials, parameters " + results.parametersDigest();
    return new Figure(results.choice().toString(), description, width, height, pages);
  }

  private String timeLabel() {
    return TimeAxis.label(recorded, msPerUnit == 1 ? "ms" : "s");
  }

  /** A plot with a thin line at 0, which has this name. */
  private CurvePlot withZeroLine(String name) {
    CurvePlot plot = new CurvePlot();
    plot.line(name, wholeTrial(), level(0), Theme.THIN_LINE, Theme.DARK_GREY);
    return plot;
  }

  private double[] wholeTrial() {
    return new double[] {x.range().getLowerBound(), x.range().getUpperBound()};
  }

  private boolean hasPositions() {
    return results.tasks().stream().anyMatch(task -> task.perturbation().position().other() >= 0);
  }

  private Figure details(boolean doubtful) {
    int tasks = results.tasks().size();
    List<List<Panel>> rows = new ArrayList<>();
    rows.add(results.groups().getFirst().tasks().stream().map(this::rates).toList());
    rows.add(IntStream.range(0, tasks).mapToObj(this::changes).toList());
    rows.add(results.tasks().stream().map(this::shares).toList());
    rows.add(results.tasks().stream().map(this::correlations).toList());
    if (hasPositions()) {
      rows.add(results.tasks().stream().map(this::positions).toList());
    }
    rows.forEach(this::equalise);
    List<String> names = TaskNames.of(directory, tasks);
    int columns = Math.ceilDiv(tasks, Math.ceilDiv(tasks, MOST_COLUMNS));
    List<CaptionedPage> pages = new ArrayList<>();
    for (int first = 0; first < tasks; first += columns) {
      int end = Math.min(tasks, first + columns);
      List<Panel> panels = new ArrayList<>();
      for (int row = 0; row < rows.size(); row++) {
        for (int task = first; task < end; task++) {
          Panel panel = rows.get(row).get(task);
          panels.add(new Panel(row == 0 && tasks > 1 ? names.get(task) : null, task == first ? panel.yLabel() : null, panel.plot()));
        }
      }
      PanelGrid grid = new PanelGrid(panels, end - first, rows.size(), legend(), timeLabel(), null);
      pages.add(new CaptionedPage(caption(results.choice().change(), doubtful), grid));
    }
    double height = pages.getFirst().height() + STRIPS + rows.size() * ROW_HEIGHT;
    return figure(tasks == 1 ? COLUMN_WIDTH : PAGE_WIDTH, height, List.copyOf(pages));
  }

  /** The time is left out: the shade shows it, on the clock of the figure. */
  static List<String> caption(Change change, boolean doubtful) {
    boolean others = !(change instanceof Change.Cut || change instanceof InputChange);
    String what = change.text() + (others ? ": effect on the other neurons" : "");
    return doubtful ? List.of(what, "Do not rely on it: recorded trials speak against an effect.") : List.of(what);
  }

  /** Gives all panels the same y axis. */
  private void equalise(List<Panel> panels) {
    Range range = panels.stream().map(panel -> panel.plot().getRangeAxis().getRange()).reduce(Range::combine).orElseThrow();
    panels.forEach(
        panel -> Theme.withAxes(panel.plot(), x, NiceScale.exactly(range.getLowerBound(), range.getUpperBound(), MAX_TICKS)));
  }

  private Legend legend() {
    String changed = "with perturbation, mean of " + results.trials() + " pairs \u00b1 s.e.m.";
    List<Entry> entries = new ArrayList<>();
    entries.add(Entry.lineInBand("without perturbation", Theme.LINE, Theme.BLACK, Theme.PALE_GREY));
    entries.add(Entry.lineInBand(changed, Theme.LINE, Theme.BLUE, Theme.PALE_BLUE));
    entries.add(Entry.line("sham: other noise, in the lower rows", Theme.LINE, Theme.DARK_GREY));
    entries.add(Entry.band("time of the perturbation", SHADE));
    if (!results.controls().isEmpty()) {
      entries.add(Entry.lineInBand(results.controls().size() + " random sets: mean and range", Theme.LINE, Theme.ORANGE, PALE_ORANGE));
    }
    if (hasPositions()) {
      entries.add(Entry.text("last row: only while the tasks differ"));
    }
    List<GroupEffect> areas = areas();
    for (int area = 0; areas.size() > 1 && area < areas.size(); area++) {
      entries.add(Entry.line(areas.get(area).name(), Theme.LINE, colour(area)));
    }
    return new Legend(entries);
  }

  /** The areas; if they are not known, all neurons on which the perturbation does not act itself. */
  private List<GroupEffect> areas() {
    return results.areas().isEmpty() ? results.groups().subList(0, 1) : results.areas();
  }

  /**
   * A line with a band of its standard error.
   *
   * @param times x coordinates
   */
  private record Curve(String name, double[] times, List<Estimate> values, Color line, Color band) {
    private double[] shifted(int errors) {
      return values.stream().mapToDouble(value -> errors == 0 ? value.mean() : value.mean() + errors * value.error()).toArray();
    }
  }

  /** Draws all bands, then all lines. */
  private static void draw(CurvePlot plot, List<Curve> curves) {
    curves.forEach(curve -> plot.band(curve.name + " \u00b1", curve.times, curve.shifted(-1), curve.shifted(1), curve.band));
    curves.forEach(curve -> plot.line(curve.name, curve.times, curve.shifted(0), Theme.LINE, curve.line));
  }

  private Panel rates(GroupCounts others) {
    CurvePlot plot = rates(others.aloneHz(), others.changedHz());
    return new Panel(null, "rate of " + others.neurons() + " neurons (Hz)", shaded(plot.finish(x, MAX_TICKS)));
  }

  private CurvePlot rates(List<Estimate> aloneHz, List<Estimate> changedHz) {
    CurvePlot plot = new CurvePlot();
    draw(
        plot,
        List.of(
            new Curve("without", centres, aloneHz, Theme.BLACK, Theme.PALE_GREY),
            new Curve("with", centres, changedHz, Theme.BLUE, Theme.PALE_BLUE)));
    return plot;
  }

  private Panel changes(int task) {
    List<GroupEffect> areas = areas();
    CurvePlot plot = withZeroLine("none");
    draw(plot, IntStream.range(0, areas.size()).mapToObj(area -> {
      Color colour = areas.size() == 1 ? Theme.BLUE : colour(area);
      return new Curve(areas.get(area).name(), centres, areas.get(area).tasks().get(task).changeHz(), colour, pale(colour));
    }).toList());
    return new Panel(null, "change (Hz)", shaded(plot.finish(x, MAX_TICKS)));
  }

  private Panel shares(TaskEffects task) {
    CurvePlot plot = new CurvePlot();
    for (Period period : Period.values()) {
      double[] times = ends(period);
      DoubleSummaryStatistics controls = task.controls().stream().mapToDouble(control -> percent(control, period)).summaryStatistics();
      if (controls.getCount() > 0) {
        plot.band("range of controls", times, level(controls.getMin()), level(controls.getMax()), PALE_ORANGE);
        plot.line("controls", times, level(controls.getAverage()), Theme.LINE, Theme.ORANGE);
      }
      plot.line("sham", times, level(percent(task.sham(), period)), Theme.LINE, Theme.DARK_GREY);
      plot.line("perturbation", times, level(percent(task.perturbation(), period)), Theme.LINE, Theme.BLUE);
    }
    return new Panel(null, "changed neurons (%)", shaded(plot.finishFromZero(x, MAX_TICKS)));
  }

  private static double percent(Effect effect, Period period) {
    return 100 * effect.in(period).beyond();
  }

  /** A horizontal line. */
  private static double[] level(double value) {
    return new double[] {value, value};
  }

  /** Begin and end of a period. */
  private double[] ends(Period period) {
    return new double[] {time(bins.edgeMs(bins.begin(period))), time(bins.edgeMs(bins.end(period)))};
  }

  private Panel correlations(TaskEffects task) {
    List<Curve> curves = new ArrayList<>();
    for (Period period : Period.values()) {
      Effect.PeriodEffect effect = task.perturbation().in(period);
      double[] times = ends(period);
      curves.add(new Curve("without", times, Collections.nCopies(2, effect.correlationAlone()), Theme.BLACK, Theme.PALE_GREY));
      curves.add(new Curve("with", times, Collections.nCopies(2, effect.correlationChanged()), Theme.BLUE, Theme.PALE_BLUE));
    }
    CurvePlot plot = new CurvePlot();
    draw(plot, curves);
    return new Panel(null, "correlation with target", shaded(plot.finish(x, MAX_TICKS)));
  }

  private Panel positions(TaskEffects task) {
    CurvePlot plot = withZeroLine("other task");
    plot.line("without", wholeTrial(), level(1), Theme.LINE, Theme.BLACK);
    Curve sham = defined("sham", task.sham().position().changed(), Theme.DARK_GREY);
    plot.line("sham", sham.times, sham.shifted(0), Theme.LINE, sham.line);
    draw(plot, List.of(defined("with", task.perturbation().position().changed(), Theme.BLUE)));
    return new Panel(null, "other task (0) or own (1)", shaded(plot.finish(x, MAX_TICKS)));
  }

  /** The bins that have a value. */
  private Curve defined(String name, List<Estimate> values, Color colour) {
    int[] bins = IntStream.range(0, values.size()).filter(bin -> !Double.isNaN(values.get(bin).mean())).toArray();
    double[] times = IntStream.of(bins).mapToDouble(bin -> centres[bin]).toArray();
    return new Curve(name, times, IntStream.of(bins).mapToObj(values::get).toList(), colour, pale(colour));
  }

  /** The colour of an area. The first two colours are those of the perturbation and of the controls. */
  private static Color colour(int area) {
    return Theme.areaColour(area + 2);
  }

  private static Color pale(Color colour) {
    return new Color(mix(colour.getRed()), mix(colour.getGreen()), mix(colour.getBlue()));
  }

  private static int mix(int part) {
    return (part + 3 * 255) / 4;
  }

  private XYPlot shaded(XYPlot plot) {
    double[] ends = ends(Period.DURING);
    plot.addDomainMarker(new IntervalMarker(ends[0], ends[1], SHADE), Layer.BACKGROUND);
    return plot;
  }
}
