package io.entrain.result.figure;

import io.entrain.engine.linalg.Vectors;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.GroupEffect;
import io.entrain.perturbation.InputChange;
import io.entrain.perturbation.PerturbationChoice;
import io.entrain.perturbation.PerturbationChoice.Change;
import io.entrain.perturbation.PerturbationResults;
import io.entrain.perturbation.PerturbationTimes;
import io.entrain.perturbation.ReadoutChange;
import io.entrain.perturbation.ReadoutEffect;
import io.entrain.recordings.RecordedTrials;
import io.entrain.result.Axis;
import io.entrain.result.Colours;
import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** The figure of a scan: the change of each group of neurons, and the recovery, against what the perturbations differ in. */
public final class ScanFigure {
  private static final double ROW_PT = 110;
  private static final int MAX_COLUMNS = 3;
  private static final int MAX_ROWS = 5;
  private static final String LABEL = "mean \u00b1 s.e.m.";

  private final List<PerturbationResults> rows;
  private final double[] positions;
  private final Axis x;
  private final boolean joined;

  /** A number that perturbations may differ in, and the rest of a perturbation, which must then be the same. */
  private record Variable(String label, ToDoubleFunction<PerturbationResults> value, Function<PerturbationChoice, String> rest) {
    boolean describes(List<PerturbationResults> all) {
      return all.stream().map(each -> rest.apply(each.choice())).distinct().count() == 1
          && all.stream().mapToDouble(value).filter(Double::isFinite).distinct().count() == all.size();
    }
  }

  private ScanFigure(List<PerturbationResults> all, Optional<RecordedTrials> recorded) {
    Optional<Variable> variable = variables(all.getFirst(), recorded).stream().filter(each -> each.describes(all)).findFirst();
    joined = variable.isPresent();
    rows = variable.map(found -> all.stream().sorted(Comparator.comparingDouble(found.value)).toList()).orElse(all);
    positions = variable.map(found -> rows.stream().mapToDouble(found.value).toArray()).orElse(Vectors.of(all.size(), row -> row + 1));
    x = variable.map(found -> Axis.around(found.label, positions))
        .orElse(Axis.of("row of the table", 0.5, all.size() + 0.5).withWholeTicks());
  }

  /** {@code name}: that of the scan. {@code doubted}: whether recorded trials speak against an effect, which the figure then says. */
  public static Figure of(String name, List<PerturbationResults> all, Optional<RecordedTrials> recorded, boolean doubted) {
    ScanFigure figure = new ScanFigure(all, recorded);
    List<Panel> panels = new ArrayList<>(
        all.stream().flatMap(each -> each.judgedGroups().stream()).map(GroupEffect::title).distinct().map(figure::change).toList());
    if (all.stream().anyMatch(each -> each.recovery().isDefined())) {
      panels.add(figure.panel("recovery", "difference between conditions", each -> each.recovery().atEnd()));
    }
    PerturbationResults first = all.getFirst();
    first.readout().filter(_ -> first.isOfTask()).flatMap(ReadoutEffect::headline).ifPresent(main -> panels.addFirst(figure.outputs(main)));
    String description = first.trials() + " pairs of trials, parameters " + first.parametersDigest();
    List<String> captions = new ArrayList<>(List.of("Effects of scan " + name + " in the network"));
    if (figure.joined) {
      captions.add("first point: " + figure.rows.getFirst().title(recorded));
    }
    if (doubted) {
      captions.add("Recorded trials speak against some of these effects; see the verdicts.");
    }
    return Figure
        .of(name, "scan " + name, description, Grid.paged(Math.min(MAX_COLUMNS, panels.size()), MAX_ROWS, ROW_PT, List.of(), panels))
        .withCaptions(captions);
  }

  private static List<Variable> variables(PerturbationResults first, Optional<RecordedTrials> recorded) {
    String after = first.isOfTask() ? " (s)" : " (s after " + recorded.map(RecordedTrials::event).orElse("the stimulus") + ")";
    String amount = switch (first.choice().change()) {
      case InputChange.Shift _ -> "shift (ms)";
      case InputChange.Strength _ -> "strength";
      default -> "current (threshold)";
    };
    return List.of(
        new Variable(amount, each -> amount(each.choice().change()), ScanFigure::withoutAmount),
        new Variable("beginning" + after, each -> PerturbationTimes.seconds(each.fromMs(), recorded), choice -> choice.change().text()),
        new Variable("end" + after, each -> PerturbationTimes.seconds(each.toMs(), recorded), choice -> choice.change().text()));
  }

  private static double amount(Change change) {
    return switch (change) {
      case Change.Drive drive -> drive.current();
      case InputChange.Shift(String _, double laterMs) -> laterMs;
      case InputChange.Strength(String _, double strength) -> strength;
      default -> Double.NaN;
    };
  }

  private static String withoutAmount(PerturbationChoice choice) {
    return choice.change().text().replaceFirst(": [^:]*$", "") + " " + choice.fromMs() + " " + choice.toMs();
  }

  /** A change that is zero by construction is no measurement, and has no point. */
  private Panel change(String group) {
    Function<PerturbationResults, Optional<GroupEffect>> own =
        each -> each.judgedGroups().stream().filter(found -> found.title().equals(group)).findFirst();
    long unreached = rows.stream().flatMap(each -> own.apply(each).stream()).filter(GroupEffect::zeroByConstruction).count();
    String remark = unreached == 0 ? "" : ": zero by construction" + (unreached == rows.size() ? "" : " in " + unreached);
    return panel(
        group + remark, "change in the network (Hz)",
        each -> own.apply(each).filter(found -> !found.zeroByConstruction()).map(GroupEffect::changeHz).orElse(Estimate.UNKNOWN));
  }

  /** The change of the main measure of a task, beside that from deleting the spikes. */
  private Panel outputs(ReadoutChange main) {
    Function<ReadoutEffect.Route, Function<PerturbationResults, Estimate>> by = route -> each -> each.readout()
        .flatMap(effect -> effect.of(route, main.quantity())).filter(change -> change.status() == ReadoutChange.Status.MEASURED)
        .map(ReadoutChange::change).orElse(Estimate.UNKNOWN);
    String name = main.name(rows.getFirst().readout().orElseThrow().alone().readout());
    List<Series> series = new ArrayList<>(panel(name, "", by.apply(ReadoutEffect.Route.PERTURBED)).series());
    double[] deleted = Estimate.means(rows.stream().map(by.apply(ReadoutEffect.Route.DELETED)).toList());
    if (Arrays.stream(deleted).anyMatch(Double::isFinite)) {
      series.add(Series.points("spikes only deleted", Colours.ORANGE, positions, deleted));
    }
    return Panel.around(name, x, "change", series);
  }

  private Panel panel(String title, String yLabel, Function<PerturbationResults, Estimate> measure) {
    List<Estimate> values = rows.stream().map(measure).toList();
    List<Series> series = new ArrayList<>(List.of(Series.level("", Colours.DARK_GREY, x, 0).thin()));
    series.add(Series.errorBars(Colours.BLUE, positions, values));
    if (joined) {
      series.add(Series.line("", Colours.BLUE, positions, Estimate.means(values)).thin());
    }
    series.add(Series.points(LABEL, Colours.BLUE, positions, Estimate.means(values)));
    return Panel.around(title, x, yLabel, series);
  }
}
