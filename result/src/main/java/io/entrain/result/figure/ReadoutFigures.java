package io.entrain.result.figure;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Vectors;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.ReadoutChange;
import io.entrain.perturbation.ReadoutChange.Measure;
import io.entrain.perturbation.ReadoutEffect;
import io.entrain.perturbation.ReadoutEffect.Route;
import io.entrain.recordings.RecordedTrials;
import io.entrain.result.Attachment;
import io.entrain.result.Axis;
import io.entrain.result.Colours;
import io.entrain.result.CsvTable;
import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.Words;
import io.entrain.training.readout.ChoiceRule;
import io.entrain.training.readout.OutputExamples;
import io.entrain.training.readout.Readout;
import io.entrain.training.readout.ReadoutTrials;
import io.entrain.training.readout.ReadoutTrials.Trial;
import io.entrain.training.readout.ReadoutWeights;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The figures of outputs and choices: in a test, and in a perturbation. */
public final class ReadoutFigures {
  /** What the name of a perturbation or a scan gets for the figure and the table of its readout. */
  public static final String ENDING = "-readout";

  private static final double ROW_PT = 110;
  private static final int COLUMNS = 3;
  private static final int MAX_PANELS = 6;
  private static final String WITHOUT = "without";
  private static final String WITH = "with perturbation";
  private static final String DELETED = "spikes only deleted";

  private final PerturbationResults results;
  private final ReadoutEffect effect;
  private final Readout readout;
  private final TrialClock clock;
  private final double[] times;

  /** The route that is drawn: the main one, if there is a decoder for it. */
  private final Route route;

  private ReadoutFigures(PerturbationResults results, ReadoutEffect effect, Optional<RecordedTrials> recorded) {
    this.results = results;
    this.effect = effect;
    readout = effect.alone().readout();
    route = effect.twins().containsKey(effect.main()) ? effect.main() : Route.PERTURBED;
    clock = TrialClock.of(results, recorded);
    times = clock.times(readout.timesMs());
  }

  /** The outputs of the first trials of a test, beside the wanted ones. */
  static Figure ofTest(OutputExamples all, Optional<RecordedTrials> recorded) {
    TrialClock clock = new TrialClock(recorded, 0, all.endMs(), all.ofTask());
    double[] times = clock.times(all.timesMs());
    List<Panel> panels = all.examples().stream().limit(MAX_PANELS).map(trial -> {
      List<Series> series = new ArrayList<>();
      for (int channel = 0; channel < Math.min(all.channels().size(), Colours.GROUPS.size()); channel++) {
        String colour = Colours.group(channel);
        series.add(Series.measurements(Axis.shortened(all.channels()).get(channel), colour, times, column(trial.outputs(), channel)));
        addWanted(all.channels().size() == 1 ? Colours.BLACK : colour, times, column(trial.wanted(), channel), series);
      }
      int tasks = all.examples().getLast().task() + 1;
      return Panel.around(clock.withCondition("trial " + (trial.number() + 1), trial.task(), tasks), clock.axis(), "output", series);
    }).toList();
    return Figure.of("test-outputs", "Outputs of single trials", all.name(), grid(panels));
  }

  /** The effect of a perturbation on the readout; empty if the network has none. */
  public static Optional<Figure> of(PerturbationResults results, Optional<RecordedTrials> recorded) {
    return results.readout().map(effect -> new ReadoutFigures(results, effect, recorded).figure(results.title(recorded)));
  }

  private Figure figure(String title) {
    boolean windows = readout.choice() == ChoiceRule.LARGEST_AT_EACH_TIME;
    List<Panel> panels = windows ? byWindow() : byRightChoice();
    String whose = readout.isOfTask() ? "" : ": decoder of " + (route == Route.SPARED ? "the spared units" : "all units");
    String description = results.trials() + " pairs of trials, parameters " + results.parametersDigest();
    return Figure.of(
        results.choice().fileName() + ENDING, results.choice().toString(), description, grid(panels.isEmpty() ? singleTrials() : panels))
        .withCaptions(List.of(title + whose));
  }

  /** The accuracy and the shares of the choices, at the centre of each window. */
  private List<Panel> byWindow() {
    List<Panel> panels = new ArrayList<>();
    List<ReadoutChange> first = effect.of(route).stream()
        .filter(each -> each.quantity().decision() == 0 && each.quantity().measure() != Measure.SWITCHED).limit(MAX_PANELS).toList();
    for (ReadoutChange shown : first) {
      List<Series> series = new ArrayList<>(inWindows(WITHOUT, Colours.BLACK, route, shown, ReadoutChange::alone));
      Function<ReadoutChange, Estimate> after = each -> new Estimate(each.alone().mean() + each.change().mean(), each.change().error());
      series.addAll(inWindows(WITH + " \u00b1 paired s.e.", Colours.BLUE, route, shown, after));
      if (showsDeletion()) {
        series.addAll(inWindows(DELETED, Colours.ORANGE, Route.DELETED, shown, after));
      }
      String what = shown.quantity().measure() == Measure.ACCURACY ? "accuracy" : "choice " + Words.shortened(shown.of(readout), 28);
      panels.add(Panel.around(what, clock.axis(), "trials (%)", shaded(series)));
    }
    return panels;
  }

  private List<Series> inWindows(String label, String colour, Route by, ReadoutChange like, Function<ReadoutChange, Estimate> value) {
    List<Estimate> percent = IntStream.range(0, readout.decisions())
        .mapToObj(
            decision -> effect
                .of(by, new ReadoutChange.Quantity(like.quantity().measure(), decision, like.quantity().index(), ReadoutChange.ALL))
                .map(value).orElse(Estimate.UNKNOWN))
        .map(share -> new Estimate(100 * share.mean(), 100 * share.error())).toList();
    double[] centres = Vectors.of(times.length, decision -> clock.time(centreMs(decision)));
    return List.of(Series.measurements(label, colour, centres, Estimate.means(percent)), Series.errorBars(colour, centres, percent));
  }

  private double centreMs(int decision) {
    return readout.weights() instanceof ReadoutWeights.Counts counts
        ? counts.windows().stream().filter(each -> each.time() == decision).mapToDouble(each -> (each.fromMs() + each.toMs()) / 2).average()
            .orElseThrow()
        : readout.timesMs()[decision];
  }

  /** The mean output for the right choice, over the trials in which that is the right one; empty if these are not known. */
  private List<Panel> byRightChoice() {
    List<Panel> panels = new ArrayList<>();
    List<Trial> trials = effect.alone().trials();
    for (int index = 0; index < readout.labels().size() && panels.size() < MAX_PANELS; index++) {
      int label = index;
      int[] members = Indices.where(trials.size(), trial -> trials.get(trial).right()[0] == label);
      if (members.length > 0) {
        String title = "right choice " + Words.shortened(readout.labels().get(label), 28) + ": " + Words.counted(members.length, "trial");
        panels.add(
            Panel.around(
                title, clock.axis(), "mean output \u00b1 s.e.m.",
                shaded(courses(members, readout.choice() == ChoiceRule.SIGN ? 0 : label))));
      }
    }
    return panels;
  }

  private List<Panel> singleTrials() {
    List<Panel> panels = new ArrayList<>();
    ReadoutTrials all = effect.alone();
    int channels = Math.min(readout.channels().size(), COLUMNS);
    for (int trial : Vectors.evenlySpaced(all.trials().size(), MAX_PANELS / channels)) {
      for (int channel = 0; channel < channels; channel++) {
        List<Series> series = courses(new int[] {trial}, channel);
        addWanted(Colours.DARK_GREY, times, column(all.wanted(all.trials().get(trial)), channel), series);
        String name = readout.channels().size() == 1 ? "" : ", output " + Axis.shortened(readout.channels()).get(channel);
        Trial own = all.trials().get(trial);
        String title = clock.withCondition("trial " + (own.number() + 1) + name, own.task(), results.tasks().size());
        panels.add(Panel.around(title, clock.axis(), "output", shaded(series)));
      }
    }
    return panels;
  }

  private List<Series> courses(int[] trials, int channel) {
    ReadoutEffect.Twins twins = Objects.requireNonNull(effect.twins().get(route));
    List<Series> series = new ArrayList<>(List.of(course(WITHOUT, Colours.BLACK, twins.alone(), trials, channel)));
    if (showsDeletion()) {
      series.add(course(DELETED, Colours.ORANGE, Objects.requireNonNull(effect.twins().get(Route.DELETED)).changed(), trials, channel));
    }
    series.add(course(WITH, Colours.BLUE, twins.changed(), trials, channel));
    return series;
  }

  private boolean showsDeletion() {
    return route == Route.PERTURBED && effect.of(Route.DELETED).stream().anyMatch(each -> each.status() == ReadoutChange.Status.MEASURED);
  }

  private Series course(String label, String colour, ReadoutTrials all, int[] trials, int channel) {
    int channels = readout.channels().size();
    List<Estimate> means = IntStream.range(0, times.length)
        .mapToObj(time -> Estimate.of(Vectors.of(trials.length, i -> all.trials().get(trials[i]).outputs()[time * channels + channel])))
        .toList();
    return trials.length == 1 ? Series.measurements(label, colour, times, Estimate.means(means)) : Series.line(label, colour, times, means);
  }

  private List<Series> shaded(List<Series> series) {
    Series span = Series.span("perturbation", clock.time(Math.max(0, results.fromMs())), clock.time(Math.max(0, results.toMs())));
    return Stream.concat(series.stream(), Stream.of(span)).toList();
  }

  private static void addWanted(String colour, double[] times, double[] wanted, List<Series> series) {
    if (Arrays.stream(wanted).anyMatch(Double::isFinite)) {
      boolean named = series.stream().noneMatch(each -> each.label().equals("wanted"));
      series.add(Series.line(named ? "wanted" : "", colour, times, wanted).dashed().withWidth(1.2));
    }
  }

  private static double[] column(float[][] rows, int channel) {
    return Vectors.of(rows.length, row -> rows[row][channel]);
  }

  private static Grid grid(List<Panel> panels) {
    int columns = panels.size() == 4 ? 2 : Math.min(COLUMNS, panels.size());
    return Grid.of(columns, ROW_PT, List.of(), Panel.sharingY(panels));
  }

  /** The table with all changes of the readout in some perturbations. Times count from the event that trials are aligned to. */
  public static Attachment table(String name, List<PerturbationResults> all, Optional<RecordedTrials> recorded) {
    return Attachment.table(name + ENDING, () -> {
      CsvTable table = new CsvTable(
          "name", "route", "measure", "of", "time_ms", "task", "without", "change", "change_sem", "status", "held_out", "main");
      double startMs = recorded.map(RecordedTrials::startMs).orElse(0.0);
      for (PerturbationResults results : all) {
        results.readout().orElseThrow().rows().forEach(
            row -> table.add(
                results.choice().fileName(), row.route(), row.measure(), row.of(), startMs + row.timeMs(), row.task(), row.without(),
                row.change(), row.changeError(), row.status(), row.heldOut(), row.main() ? "yes" : "no"));
      }
      return table;
    });
  }
}
