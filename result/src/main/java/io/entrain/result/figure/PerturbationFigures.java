package io.entrain.result.figure;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.perturbation.Effect;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.GroupCounts;
import io.entrain.perturbation.GroupEffect;
import io.entrain.perturbation.InputChange;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.TaskEffects;
import io.entrain.perturbation.TimeBins;
import io.entrain.perturbation.TimeBins.Period;
import io.entrain.recordings.RecordedTrials;
import io.entrain.result.Axis;
import io.entrain.result.Colours;
import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The figures of a perturbation. A shade shows its time, and dashed lines show an event that it changes. */
public final class PerturbationFigures {

  private static final double ROW_PT = 120;
  private static final double DETAIL_ROW_PT = 93;
  private static final int MAX_GROUP_COLUMNS = 3;
  private static final int MAX_CONDITION_COLUMNS = 4;
  private static final String WITHOUT = "without";
  private static final String WITH = "with perturbation \u00b1 s.e.m.";
  private static final String SHAM = "sham: other noise";

  private final PerturbationResults results;
  private final String title;
  private final TrialClock clock;
  private final Axis x;
  private final double[] centres;

  public PerturbationFigures(PerturbationResults results, Optional<RecordedTrials> recorded) {
    this.results = results;
    title = results.title(recorded);
    clock = TrialClock.of(results, recorded);
    x = clock.axis();
    centres = clock.times(results.bins().centresMs());
  }

  /** The figures that are stored with the result, and shown wherever it is. */
  public List<Figure> stored() {
    List<Figure> figures = new ArrayList<>(List.of(effects()));
    if (results.recovery().isDefined()) {
      figures.add(recovery());
    }
    return figures;
  }

  /** The rate of each group with and without the perturbation, on average over the conditions. */
  private Figure effects() {
    List<Panel> panels = new ArrayList<>();
    for (GroupEffect group : results.judgedGroups()) {
      String change = group.title() + ": "
          + (group.zeroByConstruction() ? "zero by construction" : Words.format("%+.1f Hz in the network", group.changeHz().mean()));
      List<Series> rates = rates(group.meanOverTasks(GroupCounts::aloneHz), group.meanOverTasks(GroupCounts::changedHz));
      panels.add(marked(Panel.fromZero(change, x, "mean rate (Hz)", shaded(rates)), IntStream.range(0, results.tasks().size())));
    }
    Grid grid = Grid.of(evenColumns(panels.size(), MAX_GROUP_COLUMNS), ROW_PT, List.of(), panels);
    return figure("-effects", List.of(grid), List.of(title));
  }

  private Figure recovery() {
    List<Series> series =
        List.of(zero(), Series.level(WITHOUT, Colours.BLACK, x, 1), defined(WITH, Colours.BLUE, results.recovery().course()));
    Panel panel = Panel.around("", x, "difference between conditions", shaded(series));
    Grid grid = Grid.of(1, ROW_PT, List.of(), List.of(panel));
    return figure("-recovery", List.of(grid), List.of(title, "Recovery in the network"));
  }

  /**
   * A column for each condition: the rate, its change in each area, the share of the neurons that changed, the correlation with the
   * targets, and the position between the conditions.
   *
   * @param doubted whether recorded trials speak against an effect, which the figure then says
   */
  public Figure conditions(boolean doubted) {
    int tasks = results.tasks().size();
    List<List<Panel>> rows = new ArrayList<>();
    rows.add(IntStream.range(0, tasks).mapToObj(this::ratesOfOthers).toList());
    rows.add(IntStream.range(0, tasks).mapToObj(this::changes).toList());
    rows.add(results.tasks().stream().map(this::changedNeurons).toList());
    if (!results.isOfTask()) {
      rows.add(results.tasks().stream().map(this::correlations).toList());
    }
    List<String> remarks = new ArrayList<>();
    if (results.tasks().stream().anyMatch(task -> task.perturbation().position().other() >= 0)) {
      rows.add(results.tasks().stream().map(this::position).toList());
      remarks.add("last row: only while the conditions differ");
    }
    rows.replaceAll(Panel::sharingY);
    int columns = evenColumns(tasks, MAX_CONDITION_COLUMNS);
    List<Grid> pages = new ArrayList<>();
    for (int first = 0; first < tasks; first += columns) {
      int end = Math.min(tasks, first + columns);
      List<Panel> panels = new ArrayList<>();
      for (List<Panel> row : rows) {
        IntStream.range(first, end).forEach(task -> panels.add(marked(row.get(task), IntStream.of(task))));
      }
      pages.add(Grid.of(end - first, DETAIL_ROW_PT, remarks, panels));
    }
    return figure("", pages, captions(results.choice().change(), title, doubted));
  }

  static List<String> captions(Change change, String title, boolean doubted) {
    boolean others = !(change instanceof Change.Cut || change instanceof InputChange);
    String what = title + (others ? ": effect on the other neurons" : "");
    return doubted ? List.of(what, "Do not rely on it: recorded trials speak against an effect.") : List.of(what);
  }

  private Panel ratesOfOthers(int task) {
    GroupCounts others = results.groups().getFirst().tasks().get(task);
    return Panel.around(
        clock.condition(task, results.tasks().size()), x, "rate of " + others.neurons() + " neurons (Hz)",
        shaded(rates(others.aloneHz(), others.changedHz())));
  }

  /** The first two colours of groups are those of the perturbation and of the controls, so areas have the others. */
  private Panel changes(int task) {
    List<GroupEffect> areas = results.areas().isEmpty() ? results.groups().subList(0, 1) : results.areas();
    List<Series> series = new ArrayList<>(List.of(zero()));
    for (int area = 0; area < areas.size(); area++) {
      List<Estimate> changeHz = areas.get(area).tasks().get(task).changeHz();
      series.add(
          areas.size() == 1
              ? Series.line(WITH, Colours.BLUE, centres, changeHz)
              : Series.line(areas.get(area).name(), Colours.group(area + 2), centres, changeHz));
    }
    return Panel.around("", x, "change (Hz)", shaded(series));
  }

  private Panel changedNeurons(TaskEffects task) {
    List<Series> series = new ArrayList<>();
    for (Period period : Period.values()) {
      double[] ends = ends(period);
      DoubleSummaryStatistics controls = task.controls().stream().mapToDouble(each -> 100 * each.in(period).beyond()).summaryStatistics();
      if (controls.getCount() > 0) {
        series.add(
            Series.line(controls.getCount() + " random sets: mean and range", Colours.ORANGE, ends, twice(controls.getAverage()))
                .within(twice(controls.getMin()), twice(controls.getMax())));
      }
      series.add(Series.line(SHAM, Colours.DARK_GREY, ends, twice(100 * task.sham().in(period).beyond())));
      series.add(Series.line(WITH, Colours.BLUE, ends, twice(100 * task.perturbation().in(period).beyond())));
    }
    return Panel.fromZero("", x, "changed neurons (%)", shaded(series));
  }

  private Panel correlations(TaskEffects task) {
    List<Series> series = new ArrayList<>();
    for (Period period : Period.values()) {
      Effect.PeriodEffect effect = task.perturbation().in(period);
      series.add(Series.line(WITHOUT, Colours.BLACK, ends(period), Collections.nCopies(2, effect.correlationAlone())));
      series.add(Series.line(WITH, Colours.BLUE, ends(period), Collections.nCopies(2, effect.correlationChanged())));
    }
    return Panel.around("", x, "correlation with target", shaded(series));
  }

  private Panel position(TaskEffects task) {
    Series sham = defined(SHAM, Colours.DARK_GREY, task.sham().position().changed());
    List<Series> series = List.of(
        zero(), Series.level(WITHOUT, Colours.BLACK, x, 1), Series.line(SHAM, sham.colour(), sham.x(), sham.y()),
        defined(WITH, Colours.BLUE, task.perturbation().position().changed()));
    return Panel.around("", x, "other (0) or own condition (1)", shaded(series));
  }

  private Figure figure(String ending, List<Grid> pages, List<String> captions) {
    String description = results.trials() + " pairs of trials, parameters " + results.parametersDigest();
    return Figure.of(results.choice().fileName() + ending, results.choice().toString(), description, pages).withCaptions(captions);
  }

  /** The fewest columns with which the panels need no more rows, or pages, than with the most. */
  private static int evenColumns(int panels, int maxColumns) {
    return Math.ceilDiv(panels, Math.ceilDiv(panels, maxColumns));
  }

  private List<Series> rates(List<Estimate> aloneHz, List<Estimate> changedHz) {
    return List.of(Series.line(WITHOUT, Colours.BLACK, centres, aloneHz), Series.line(WITH, Colours.BLUE, centres, changedHz));
  }

  /** A line through the bins that have a value. */
  private Series defined(String label, String colour, List<Estimate> values) {
    int[] bins = Indices.where(values.size(), bin -> !Double.isNaN(values.get(bin).mean()));
    return Series.line(label, colour, Vectors.select(centres, bins), Arrays.stream(bins).mapToObj(values::get).toList());
  }

  private Series zero() {
    return Series.level("", Colours.DARK_GREY, x, 0).thin();
  }

  private List<Series> shaded(List<Series> series) {
    double[] ends = ends(Period.DURING);
    return Stream.concat(series.stream(), Stream.of(Series.span("perturbation", ends[0], ends[1]))).toList();
  }

  /** If an event is changed, marks its usual time in these conditions, and the time to which it is shifted. */
  private Panel marked(Panel panel, IntStream tasks) {
    List<Series> series = new ArrayList<>(panel.series());
    if (results.choice().change() instanceof InputChange.Strength(String event, double _)) {
      series.add(Series.marks(event, clock.times(eventMs(event, tasks))));
    } else if (results.choice().change() instanceof InputChange.Shift(String event, double laterMs)) {
      double[] usualMs = eventMs(event, tasks);
      double[] shiftedMs = Arrays.stream(usualMs).map(ms -> ms + laterMs).toArray();
      series.add(Series.marks("usual " + event, clock.times(usualMs)));
      series.add(Series.marks("shifted " + event, clock.times(shiftedMs)).withColour(Colours.ORANGE));
    }
    return new Panel(panel.title(), panel.x(), panel.y(), series);
  }

  private double[] eventMs(String event, IntStream tasks) {
    double[] times = clock.recorded().flatMap(trials -> trials.timesMs(event)).orElseThrow();
    return tasks.mapToDouble(task -> times[Math.min(task, times.length - 1)]).distinct().toArray();
  }

  private double[] ends(Period period) {
    TimeBins bins = results.bins();
    return new double[] {clock.time(bins.edgeMs(bins.begin(period))), clock.time(bins.edgeMs(bins.end(period)))};
  }

  private static double[] twice(double value) {
    return new double[] {value, value};
  }
}
