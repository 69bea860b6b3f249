package io.entrain.result.figure;

import io.entrain.analysis.GroupCurrents;
import io.entrain.analysis.NetworkAnalysis;
import io.entrain.analysis.PrincipalComponents;
import io.entrain.analysis.Selectivity;
import io.entrain.analysis.WeightQuantiles;
import io.entrain.analysis.WeightSimilarity;
import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.recordings.RecordedTrials;
import io.entrain.result.Attachment;
import io.entrain.result.Axis;
import io.entrain.result.Colours;
import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.Words;
import io.entrain.result.table.AnalysisTables;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The figures of what networks have learned. */
public final class AnalysisFigures {

  private static final int MAX_COLUMNS = 3;
  private static final int CONDITIONS_PER_PAGE = 4;
  private static final double ROW_PT = 120;
  private static final double LETTERED_ROW_PT = 132;
  /** Space around the largest eigenvalue. */
  private static final double MARGIN = 1.1;
  /** The width of a panel without legend, divided by its height: both parts of an eigenvalue have the same scale. */
  private static final double ASPECT = 1.14;
  private static final String SIMILARITY = "similarity of targets";
  private static final String MEAN_WEIGHT = "mean weight (ms)";

  private AnalysisFigures() {}

  /** The figures and tables of one network. {@code ofTask}: whether it has learned a task, which has no stimulus. */
  public static List<Attachment> of(NetworkAnalysis analysis, Optional<RecordedTrials> recorded, boolean ofTask) {
    List<Attachment> files = new ArrayList<>();
    files.add(Attachment.figure(() -> overview(analysis)));
    files.add(Attachment.figure(() -> currents(analysis, recorded, ofTask)));
    if (!analysis.components().isEmpty()) {
      files.add(Attachment.figure(() -> components(analysis, recorded, ofTask)));
    }
    if (!analysis.selectivity().isEmpty()) {
      files.add(Attachment.figure(() -> selectivity(analysis)));
    }
    files.addAll(AnalysisTables.of(analysis));
    return files;
  }

  private static Figure overview(NetworkAnalysis analysis) {
    List<Panel> panels = List.of(
        balance(analysis.neurons().recorded()), directions(analysis.neurons().recorded()), weights(analysis.weights()),
        similarity("from excitatory neurons", analysis.fromExcitatory()), similarity("from inhibitory neurons", analysis.fromInhibitory()),
        eigenvalues(analysis));
    return Figure.of("analysis", "Analysis", Words.network(analysis.loop()), Grid.of(MAX_COLUMNS, LETTERED_ROW_PT, List.of(), panels));
  }

  private static Panel balance(NetworkAnalysis.Neurons neurons) {
    double[] inhibition = Arrays.stream(neurons.inhibition()).map(current -> -current).toArray();
    Axis x = Axis.fromZero("excitation (a.u.)", neurons.excitation(), inhibition);
    List<Series> series = new ArrayList<>(List.of(Series.segment("", Colours.BLACK, 0, 0, x.upper(), x.upper()).thin()));
    for (boolean excitatory : new boolean[] {true, false}) {
      int[] chosen = Indices.where(inhibition.length, neuron -> neurons.excitatory()[neuron] == excitatory);
      series.add(
          Series.points(
              excitatory ? "excitatory" : "inhibitory neurons", excitatory ? Colours.BLUE : Colours.ORANGE,
              Vectors.select(neurons.excitation(), chosen), Vectors.select(inhibition, chosen)));
    }
    return new Panel("currents onto each neuron", x, Axis.of("inhibition (a.u.)", 0, x.upper()), series);
  }

  private static Panel directions(NetworkAnalysis.Neurons neurons) {
    double inputs = Quantiles.of(Arrays.stream(neurons.inputs()).filter(count -> count > 0).asDoubleStream().toArray()).median();
    String number = Double.isNaN(inputs) ? "number" : Words.format("number, for %.0f plastic inputs", inputs);
    return new Panel(
        "directions of the weights", Axis.fromZero(number, neurons.inputDimensions(), neurons.fixedDirections()),
        Axis.of("neurons with fewer (%)", 0, 100),
        List.of(
            distribution("dimensions of inputs", Colours.ORANGE, neurons.inputDimensions()),
            distribution("fixed by data", Colours.BLUE, neurons.fixedDirections())));
  }

  /** The share of the values below each value, as steps. */
  private static Series distribution(String label, String colour, double[] values) {
    double[] sorted = Quantiles.of(values).sorted();
    int corners = 2 * sorted.length;
    return Series
        .line(label, colour, Vectors.of(corners, i -> sorted[i / 2]), Vectors.of(corners, i -> 100.0 * Math.ceilDiv(i, 2) / sorted.length));
  }

  private static Panel weights(WeightQuantiles weights) {
    double[] excitatory = weights.excitatory();
    double[] inhibitory = weights.inhibitory();
    return new Panel(
        "plastic weights", Axis.around("weight (ms)", excitatory, inhibitory), Axis.of("lower weights (%)", 0, 100),
        List.of(
            Series.line("from excitatory", Colours.BLUE, excitatory, Vectors.of(excitatory.length, percent -> percent)),
            Series.line("from inhibitory neurons", Colours.ORANGE, inhibitory, Vectors.of(inhibitory.length, percent -> percent))));
  }

  private static Panel similarity(String title, WeightSimilarity measured) {
    double[] x = measured.similarity();
    Series chance = Series.band(
        "targets exchanged", Colours.PALE_GREY, x, Vectors.of(x.length, bin -> measured.chance()[bin].lower()),
        Vectors.of(x.length, bin -> measured.chance()[bin].upper()));
    String correlation =
        Double.isNaN(measured.correlation()) ? "" : Words.format(", \u03c1 = %.2f", measured.correlation()).replace('-', '\u2212');
    return Panel.around(
        title + correlation, Axis.around(SIMILARITY, x), MEAN_WEIGHT,
        List.of(chance, Series.measurements("", Colours.BLUE, x, measured.weight())));
  }

  private static Panel eigenvalues(NetworkAnalysis analysis) {
    var eigenvalues = analysis.eigenvalues();
    double radius = eigenvalues.isEmpty() || eigenvalues.getFirst().magnitude() == 0 ? 1 : MARGIN * eigenvalues.getFirst().magnitude();
    Series points = Series.points(
        "", Colours.BLUE, eigenvalues.stream().mapToDouble(each -> each.real()).toArray(),
        eigenvalues.stream().mapToDouble(each -> each.imaginary()).toArray());
    return new Panel(
        "largest eigenvalues of all weights", Axis.of("real part (ms)", -ASPECT * radius, ASPECT * radius),
        Axis.of("imaginary part (ms)", -radius, radius), List.of(points));
  }

  /** The mean current that each group of neurons receives from each other group, with a page for each condition. */
  private static Figure currents(NetworkAnalysis analysis, Optional<RecordedTrials> recorded, boolean ofTask) {
    GroupCurrents currents = analysis.currents();
    List<String> groups = currents.groups().stream().map(NeuronFigures::groupName).toList();
    int tasks = currents.currents().length;
    List<Grid> pages = new ArrayList<>();
    for (int task = 0; task < tasks; task++) {
      List<Panel> panels = new ArrayList<>();
      for (int onto : currents.receiving()) {
        double[][] sources = currents.currents()[task][onto];
        double[] sum = new double[sources[0].length];
        TrialClock clock = new TrialClock(recorded, 0, sum.length * currents.rowMs(), ofTask);
        double[] x = Vectors.of(sum.length, row -> clock.time((row + 1) * currents.rowMs()));
        List<Series> series = new ArrayList<>();
        for (double[] current : sources) {
          Arrays.setAll(sum, row -> sum[row] + current[row]);
          series.add(Series.line("from " + groups.get(series.size()), Colours.group(series.size()), x, current));
        }
        series.add(Series.line("sum", Colours.BLACK, x, sum));
        panels.add(
            Panel.around(
                clock.withCondition("onto " + groups.get(onto), task, tasks), clock.axis(), "mean synaptic current (a.u.)", series));
      }
      pages.add(Grid.of(Math.min(MAX_COLUMNS, panels.size()), ROW_PT, List.of(), panels));
    }
    return Figure
        .of("analysis-currents", "Currents between groups of neurons, one page for each condition", Words.network(analysis.loop()), pages);
  }

  /** The principal components of the populations, with a row for each condition. */
  public static Figure components(NetworkAnalysis analysis, Optional<RecordedTrials> recorded, boolean ofTask) {
    Map<Integer, List<PrincipalComponents>> byTask =
        analysis.components().stream().collect(Collectors.groupingBy(PrincipalComponents::task, TreeMap::new, Collectors.toList()));
    int components = analysis.components().getFirst().scores().length;
    List<Panel> panels = new ArrayList<>();
    byTask.forEach((task, populations) -> {
      double[] centresMs = populations.getFirst().timesMs();
      TrialClock clock = new TrialClock(recorded, 0, centresMs[centresMs.length - 1] + centresMs[0], ofTask);
      for (int component = 0; component < components; component++) {
        List<Series> series = new ArrayList<>();
        for (PrincipalComponents each : populations) {
          double[] scores = each.scores()[component];
          double deviation = Math.max(Double.MIN_NORMAL, Math.sqrt(Vectors.dot(scores, scores) / scores.length));
          String colour = series.isEmpty() ? Colours.BLACK : Colours.group(series.size() - 1);
          series.add(
              Series.line(each.population(), colour, clock.times(centresMs), Vectors.of(scores.length, bin -> scores[bin] / deviation)));
        }
        String title = clock.withCondition("PC " + (component + 1), task, byTask.size());
        panels.add(Panel.around(title, clock.axis(), "principal component (z-score)", series));
      }
    });
    List<Grid> pages = Grid.paged(components, CONDITIONS_PER_PAGE, ROW_PT, List.of(), panels);
    return Figure.of("analysis-components", "Principal components", Words.network(analysis.loop()), pages);
  }

  /** The distribution of the selectivity in each population. */
  public static Figure selectivity(NetworkAnalysis analysis) {
    List<Series> series = new ArrayList<>();
    for (Selectivity each : analysis.selectivity()) {
      Quantiles values = Quantiles.of(each.values());
      String colour = series.isEmpty() ? Colours.BLACK : Colours.group(series.size() - 1);
      series.add(Series.line(each.population(), colour, Vectors.of(101, percent -> values.at(percent / 100.0)), Vectors.of(101, i -> i)));
    }
    Axis x = Axis.fromZero("selectivity", analysis.selectivity().stream().map(Selectivity::values).toArray(double[][]::new));
    Panel panel = new Panel("range of the rates over conditions / mean rate", x, Axis.of("neurons with less (%)", 0, 100), series);
    return Figure
        .of("analysis-selectivity", "Selectivity", Words.network(analysis.loop()), Grid.of(1, 2 * ROW_PT, List.of(), List.of(panel)));
  }

  /** How far several networks agree: weights between groups of like tuning, and weights against the similarity of targets. */
  public static Figure agreement(List<NetworkAnalysis> networks, List<String> names) {
    double[] first = networks.getFirst().tuning().weights();
    List<Series> others = IntStream.range(1, networks.size())
        .mapToObj(other -> Series.points(names.get(other), Colours.group(other - 1), first, networks.get(other).tuning().weights()))
        .toList();
    List<Panel> panels = List.of(
        Panel.around(
            "weights between groups", Axis.around("weight (ms), " + names.getFirst(), first), "weight (ms), other networks", others),
        similarities("from excitatory neurons", networks.stream().map(NetworkAnalysis::fromExcitatory).toList(), names.getFirst()),
        similarities("from inhibitory neurons", networks.stream().map(NetworkAnalysis::fromInhibitory).toList(), names.getFirst()));
    return Figure.of("agreement", "Agreement", String.join(", ", names), Grid.of(MAX_COLUMNS, LETTERED_ROW_PT, List.of(), panels));
  }

  /** The first panel names the other networks. */
  private static Panel similarities(String title, List<WeightSimilarity> networks, String firstName) {
    List<Series> series = new ArrayList<>();
    for (WeightSimilarity each : networks) {
      String colour = series.isEmpty() ? Colours.DARK_GREY : Colours.group(series.size() - 1);
      series.add(Series.measurements(series.isEmpty() ? firstName : "", colour, each.similarity(), each.weight()));
    }
    return Panel.around(title, Axis.around(SIMILARITY, series.stream().map(Series::x).toArray(double[][]::new)), MEAN_WEIGHT, series);
  }
}
