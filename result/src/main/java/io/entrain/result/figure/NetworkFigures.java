package io.entrain.result.figure;

import io.entrain.attributes.Indices;
import io.entrain.engine.linalg.Quantiles;
import io.entrain.engine.linalg.Vectors;
import io.entrain.result.Axis;
import io.entrain.result.Colours;
import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.Words;
import io.entrain.training.metrics.ExplainedVariance;
import io.entrain.training.metrics.GroupWeights;
import io.entrain.training.metrics.PopulationMaps;
import io.entrain.training.metrics.PopulationRates;
import io.entrain.training.metrics.TestResults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The figures of a test that show the whole network. */
final class NetworkFigures {

  private static final int CONDITIONS_PER_PAGE = 5;
  private static final double HEAT_MAP_PT = 115;
  private static final double HISTOGRAM_PT = 120;
  private static final int HISTOGRAM_BINS = 40;
  private static final double AREA_PT = 9;
  private static final double BAR_ROWS = 0.7;
  /** Share of the neurons that may lie below the range, because explained variance has no lower limit. */
  private static final double MAX_OUTLIERS = 0.05;
  private static final int MAX_GROUPS_IN_A_COLUMN = 8;
  private static final int MAX_GROUPS_SIDE_BY_SIDE = 20;
  /** The height of a row with a name, and that of a letter of the names below the columns. */
  private static final double NAME_PT = 11;
  private static final double LETTER_PT = 3;

  private NetworkFigures() {}

  /** Recorded and simulated rates of many neurons as heat maps, with a row for each condition. */
  static Figure population(TestResults results, PopulationRates rates) {
    PopulationMaps maps = PopulationMaps.of(results, rates);
    boolean hasTargets = maps.targets().length > 0;
    String source = !hasTargets ? "simulated" : results.recordedRates() ? "recorded" : "predicted";
    TrialClock clock = TrialClock.ofTraining(results);
    Axis neurons = Axis.rows("neuron, by time of the highest rate", maps.neurons().length);
    List<Panel> panels = new ArrayList<>();
    for (int task = 0; task < maps.model().length; task++) {
      for (double[][][] shown : hasTargets ? List.of(maps.targets(), maps.model()) : List.<double[][][]>of(maps.model())) {
        String title = clock.withCondition(shown == maps.model() ? "model" : source, task, results.tasks().size());
        Series map = Series.heatMap("lowest to highest " + source + " rate of each neuron", shown[task]);
        panels.add(new Panel(title, clock.axis(), neurons, clock.marked(List.of(map), task)));
      }
    }
    List<Grid> pages = Grid.paged(hasTargets ? 2 : 1, CONDITIONS_PER_PAGE, HEAT_MAP_PT, List.of(), panels);
    return Figure.of("test-population", "Responses of the population", maps.neurons().length + " neurons", pages)
        .withWidth(Figure.COLUMN_PT);
  }

  /** {@code recorded}: whether the network has learned a recording, for whose synapses a reader might take these. */
  static Figure weights(GroupWeights weights, boolean recorded) {
    double highest = Stream.of(weights.positive(), weights.negative()).flatMap(Arrays::stream).flatMapToDouble(Arrays::stream)
        .filter(sum -> !Double.isNaN(sum)).map(Math::abs).max().orElse(0);
    List<String> groups = Axis.shortened(weights.groups());
    int[] learning = Indices.where(groups.size(), group -> !Double.isNaN(weights.positive()[group][0]));
    Axis onto = Axis.named("onto", Arrays.stream(learning).mapToObj(groups::get).toList());
    String scale = Words.format("summed weights, 0 to \u00b1%.3g (current \u00d7 ms per spike)", highest);
    List<Panel> panels = new ArrayList<>();
    for (double[][] sums : List.of(weights.positive(), weights.negative())) {
      double[][] shares = Arrays.stream(learning).mapToObj(row -> Arrays.stream(sums[row]).map(sum -> Math.abs(sum) / highest).toArray())
          .toArray(double[][]::new);
      String title = panels.isEmpty() ? "positive weights" : "negative weights";
      panels.add(new Panel(title, Axis.named("from", groups), onto, List.of(Series.heatMap(scale, shares))));
    }
    List<String> remarks = recorded ? List.of("Weights of the model, not of the brain; see the connectivity check.") : List.of();
    double widthPt = groups.size() > MAX_GROUPS_IN_A_COLUMN ? Figure.PAGE_PT : Figure.COLUMN_PT;
    double namesPt = LETTER_PT * groups.stream().mapToInt(String::length).max().orElse(0);
    double heightPt = NAME_PT * remarks.size() + Math.max(widthPt / 2 - 40 - namesPt, NAME_PT * learning.length) + namesPt;
    List<Grid> pages = groups.size() > MAX_GROUPS_SIDE_BY_SIDE
        ? Grid.paged(1, 1, widthPt, remarks, panels)
        : List.of(Grid.of(2, heightPt, remarks, panels));
    return Figure.of("test-weights", "Plastic weights between groups", "mean over the postsynaptic neurons", pages).withWidth(widthPt);
  }

  /** How many neurons follow their targets how well: a histogram, and quartiles for each area. */
  static Figure fit(TestResults results) {
    boolean explained = results.correlations().getFirst().explained().isPresent();
    double[] fit = Vectors.of(
        results.correlations().getFirst().singleTrials().length,
        neuron -> explained ? explained(results, neuron) : correlation(results, neuron));
    Quantiles all = Quantiles.of(fit);
    double lower = Math.clamp(all.count() == 0 ? 0 : Math.floor(5 * all.at(MAX_OUTLIERS)) / 5, -1, 0.8); // a multiple of 0.2
    Axis x = Axis.of(explained ? "explained variance of the target" : "correlation with the target", lower, 1);
    List<Panel> panels = new ArrayList<>(List.of(histogram(fit, x)));
    double areasPt = results.areas().isEmpty() ? 0 : AREA_PT * (results.areas().size() + 1);
    if (areasPt > 0) {
      panels.add(quartiles(fit, results.areas(), x, areasPt / HISTOGRAM_PT));
    }
    long below = Arrays.stream(fit).filter(value -> value < lower).count();
    int above = (int) Arrays.stream(fit).filter(value -> value > 1).count();
    List<String> remarks = new ArrayList<>();
    if (below > 0) {
      remarks.add(below + (below == 1 ? " neuron is" : " neurons are") + " below this range");
    }
    if (above > 0) {
      remarks.add("the last bin has " + Words.counted(above, "neuron") + " above 1, by noise");
    }
    return Figure.of("test-fit", "Fit of each neuron", x.label(), Grid.of(1, (HISTOGRAM_PT + areasPt) / panels.size(), remarks, panels));
  }

  private static double explained(TestResults results, int neuron) {
    return ExplainedVariance.shareOver(results.correlations().stream().flatMap(task -> task.explained().stream()).toList(), neuron);
  }

  private static double correlation(TestResults results, int neuron) {
    return results.correlations().stream().mapToDouble(task -> task.singleTrials()[neuron]).filter(value -> !Double.isNaN(value)).average()
        .orElse(Double.NaN);
  }

  private static Panel histogram(double[] values, Axis x) {
    double width = (x.upper() - x.lower()) / HISTOGRAM_BINS;
    double[] counts = new double[HISTOGRAM_BINS];
    for (double value : values) {
      if (value >= x.lower()) {
        counts[Math.min((int) ((value - x.lower()) / width), HISTOGRAM_BINS - 1)]++;
      }
    }
    double[] edges = Vectors.of(2 * HISTOGRAM_BINS, i -> x.lower() + width * Math.ceilDiv(i, 2));
    Series bars = Series.band("", Colours.BLUE, edges, new double[edges.length], Vectors.of(edges.length, i -> counts[i / 2]));
    return new Panel("", x, Axis.fromZero("neurons", counts).withWholeTicks(), List.of(bars));
  }

  private static Panel quartiles(double[] values, Map<String, int[]> areas, Axis x, double height) {
    List<Series> series = new ArrayList<>();
    List<String> names = new ArrayList<>();
    areas.forEach((area, neurons) -> {
      Quantiles own = Quantiles.of(Vectors.select(values, neurons));
      int row = names.size();
      if (own.count() > 0) {
        series.add(Series.bar("quartiles of an area", Colours.PALE_BLUE, Math.max(x.lower(), own.at(0.25)), own.at(0.75), row, BAR_ROWS));
        series.add(Series.segment("median", Colours.BLUE, own.median(), row - BAR_ROWS / 2, own.median(), row + BAR_ROWS / 2));
      }
      names.add(area + " (" + own.count() + ")");
    });
    return new Panel("", x, Axis.named("", Axis.shortened(names)), series, height);
  }
}
