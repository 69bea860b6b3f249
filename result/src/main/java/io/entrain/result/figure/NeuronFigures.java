package io.entrain.result.figure;

import io.entrain.attributes.Indices;
import io.entrain.comparison.ComparedRates;
import io.entrain.config.SynapticCurrent;
import io.entrain.engine.linalg.Vectors;
import io.entrain.input.TargetCorrelation;
import io.entrain.recordings.RecordedTrials;
import io.entrain.result.Axis;
import io.entrain.result.Colours;
import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.Words;
import io.entrain.training.metrics.PeristimulusHistogram;
import io.entrain.training.metrics.SmoothedRates;
import io.entrain.training.metrics.TestResults;
import io.entrain.training.metrics.TrialData;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * The figures of a test that have a panel for each neuron, in one condition. Neurons are given by their positions in the results.
 *
 * @param heldOut the rates in the held-out trials of a comparison; null if there are none
 */
record NeuronFigures(TestResults results, @Nullable ComparedRates heldOut, int task) {

  private static final int MAX_COLUMNS = 5;
  private static final int MAX_PANELS_IN_ONE_ROW = 3;
  private static final double ASPECT = 0.8;
  /** Narrower bins are merged to about this width, because they would show little but noise. */
  private static final double BIN_MS = 50;
  private static final double NOISY_LINE_PT = 0.6;
  private static final double HALF_SPIKE_ROWS = 0.4;
  private static final String RATE = "firing rate (Hz)";
  private static final String ALL_TRIALS = "all recorded trials";

  /** Arranges the panels on pages that are up to a page of a journal wide. */
  Figure figure(String name, String title, int[] neurons, IntFunction<Panel> panel) {
    int count = neurons.length;
    int columns = count <= MAX_PANELS_IN_ONE_ROW ? count : Math.min(MAX_COLUMNS, (int) Math.ceil(Math.sqrt(count)));
    double widthPt = Math.min(Figure.PAGE_PT, Figure.COLUMN_PT + (columns - 1) * (Figure.PAGE_PT - Figure.COLUMN_PT) / 2);
    double rowPt = Math.rint(ASPECT * Math.min(widthPt / columns, Figure.COLUMN_PT * ASPECT));
    String condition = clock().condition(task, results.tasks().size());
    List<Grid> pages = Grid.paged(
        columns, MAX_COLUMNS, rowPt, condition.isEmpty() ? List.of() : List.of(condition), Arrays.stream(neurons).mapToObj(panel).toList());
    String origin =
        Words.counted(results.trials(), "trial") + ", " + Words.network(results.checkpointLoop()) + ", parameters "
            + results.parametersDigest();
    return Figure.of(name, title + ", condition " + (task + 1), origin, pages).withWidth(widthPt);
  }

  String currentName() {
    return results.measured() == SynapticCurrent.PLASTIC ? "plastic synaptic current" : "synaptic current";
  }

  /** The synaptic current and its target: the median and the interquartile range over trials, and the first trial. */
  Panel current(int neuron) {
    double[] x = rowTimes();
    double[] target = trials().target(neuron);
    TrialData.Quartiles over = TrialData.Quartiles.of(results, task, neuron);
    List<Series> series = new ArrayList<>();
    if (results.trials() > 1) {
      series.add(Series.band("interquartile range", Colours.PALE_BLUE, x, over.lower(), over.upper()));
      series.add(Series.line("one trial", Colours.ORANGE, x, trials().trials().getFirst().current(neuron)).thin());
    }
    series.add(Series.line("target", Colours.BLACK, x, target));
    String model = results.trials() == 1 ? "model, 1 trial" : "model, median of " + results.trials() + " trials";
    series.add(Series.line(model, Colours.BLUE, x, over.median()));
    return Panel.around(title(neuron, target, over.median()), clock().axis(), currentName() + " (a.u.)", clock().marked(series, task));
  }

  /** The PSTH with its standard error, and the target rate. */
  Panel psth(int neuron) {
    return results.overview().recorded().map(recorded -> smoothedPsth(neuron, recorded)).orElseGet(() -> binnedPsth(neuron));
  }

  /** The model is smoothed as the recorded rate is. Held-out trials take the place of all trials, which are then drawn in grey. */
  private Panel smoothedPsth(int neuron, RecordedTrials recorded) {
    SmoothedRates model = SmoothedRates.of(results, task, neuron, recorded.smoothing());
    double rowMs = results.timing().learnEveryMs();
    double[] rate = recorded.untilEnd(task, trials().targetRateHz(neuron), rowMs);
    double[] x = clock().times(model.timesMs());
    List<Series> series = new ArrayList<>(List.of(modelRate(x, model.meanHz(), model.semHz())));
    if (heldOut != null) {
      series.add(Series.line(ALL_TRIALS, Colours.DARK_GREY, x, rate).thin());
      rate = recorded.untilEnd(task, heldOut.recordedHz(task, results.neurons()[neuron]), rowMs);
    }
    series.add(Series.line(heldOut == null ? ALL_TRIALS : "held-out trials", Colours.BLACK, x, rate));
    return Panel.fromZero(title(neuron, rate, model.meanHz()), clock().axis(), RATE, clock().marked(series, task));
  }

  private Panel binnedPsth(int neuron) {
    int rowsPerBin = Math.max(1, (int) Math.rint(BIN_MS / results.timing().learnEveryMs()));
    PeristimulusHistogram model = PeristimulusHistogram.of(results, task, neuron, rowsPerBin);
    double[] rate = trials().targetRateHz(neuron);
    List<Series> series = new ArrayList<>();
    series.add(modelRate(clock().times(Vectors.of(model.bins(), model::centreMs)), model.meanHz(), model.semHz()));
    series.add(Series.line(results.recordedRates() ? "recorded" : "predicted from target current", Colours.BLACK, rowTimes(), rate));
    if (RateOfCurrent.isKnown(results)) {
      series.add(Series.line("from the current reached", Colours.BLACK, rowTimes(), RateOfCurrent.of(trials(), neuron)).dashed());
    }
    double[] binned = Vectors.of(
        Math.ceilDiv(rate.length, rowsPerBin),
        bin -> Arrays.stream(rate, bin * rowsPerBin, Math.min((bin + 1) * rowsPerBin, rate.length)).average().orElseThrow());
    return Panel.fromZero(title(neuron, binned, model.meanHz()), clock().axis(), RATE, series);
  }

  private Series modelRate(double[] x, double[] meanHz, double[] errorHz) {
    String label = results.trials() == 1 ? "model, 1 trial" : "model, mean of " + results.trials() + " trials \u00b1 s.e.m.";
    Series mean = Series.line(label, Colours.BLUE, x, meanHz).withWidth(NOISY_LINE_PT);
    return results.trials() == 1 ? mean : mean.withErrors(errorHz);
  }

  /** The spikes in the whole trial, with a row for each trial. They are one line with a gap after each spike. */
  Panel raster(int neuron, boolean ofTask) {
    TrialClock clock = TrialClock.ofTrial(results, ofTask);
    DoubleStream.Builder x = DoubleStream.builder();
    DoubleStream.Builder y = DoubleStream.builder();
    for (int trial = 0; trial < results.trials(); trial++) {
      for (int step : trials().trials().get(trial).spikeSteps()[neuron]) {
        double time = clock.time(TrialData.timeMs(results, step));
        x.add(time).add(time).add(time);
        y.add(trial + 1 - HALF_SPIKE_ROWS).add(trial + 1 + HALF_SPIKE_ROWS).add(Double.NaN);
      }
    }
    Axis rows = Axis.rows("trial", results.trials());
    String origin = ofTask ? "start of trial" : "end of stimulus";
    List<Series> series = List.of(
        Series.line("", Colours.BLACK, x.build().toArray(), y.build().toArray()).withWidth(NOISY_LINE_PT),
        Series.segment(origin, Colours.BLUE, clock.time(0), rows.lower(), clock.time(0), rows.upper()).thin());
    return new Panel(results.name(neuron), clock.axis(), rows, clock.marked(series, task));
  }

  /** The plastic current from each area, on average over the trials. If there are more areas than colours, the weakest are added up. */
  IntFunction<Panel> sources() {
    Map<String, float[][]> sources = trials().sources();
    int colours = Colours.GROUPS.size();
    List<String> named = sources.entrySet().stream().sorted(Comparator.comparingDouble(area -> -strength(area.getValue())))
        .map(Map.Entry::getKey).limit(sources.size() <= colours ? colours : colours - 1).toList();
    double[] x = rowTimes();
    return neuron -> {
      List<Series> series = new ArrayList<>();
      double[] others = new double[x.length];
      double[] sum = new double[x.length];
      sources.forEach((area, currents) -> {
        double[] current = Vectors.of(x.length, row -> currents[row][neuron]);
        Arrays.setAll(sum, row -> sum[row] + current[row]);
        if (named.contains(area)) {
          series.add(Series.line("from " + groupName(area), Colours.group(series.size()), x, current));
        } else {
          Arrays.setAll(others, row -> others[row] + current[row]);
        }
      });
      if (named.size() < sources.size()) {
        series.add(Series.line("from other areas", Colours.group(series.size()), x, others));
      }
      series.add(Series.line("all areas", Colours.BLACK, x, sum));
      return Panel.around(results.name(neuron), clock().axis(), "plastic synaptic current (a.u.)", clock().marked(series, task));
    };
  }

  /** A group of neurons as it is named in a sentence. Areas have names of their own. */
  static String groupName(String group) {
    return Set.of("excitatory", "inhibitory", "recorded", "hidden", "feed-forward").contains(group) ? group + " neurons" : group;
  }

  private static double strength(float[][] currents) {
    double sum = 0;
    for (float[] row : currents) {
      for (float current : row) {
        sum += current * current;
      }
    }
    return sum;
  }

  /** The neuron, and the correlation between target and model, or why there is none. */
  private String title(int neuron, double[] target, double[] model) {
    int[] known = Indices.where(target.length, row -> !Double.isNaN(target[row]));
    if (known.length == 0) {
      return results.name(neuron) + ", no target";
    }
    double correlation = TargetCorrelation.of(Vectors.select(target, known), Vectors.select(model, known));
    return results.name(neuron)
        + (Double.isNaN(correlation) ? ", r undefined" : Words.format(", r = %.2f", correlation).replace('-', '\u2212'));
  }

  private TestResults.Task trials() {
    return results.tasks().get(task);
  }

  private TrialClock clock() {
    return TrialClock.ofTraining(results);
  }

  private double[] rowTimes() {
    return clock().times(TrialData.rowTimesMs(results, task));
  }
}
