package io.entrain.plot;

import io.entrain.comparison.ComparedRates;
import io.entrain.metrics.PeristimulusHistogram;
import io.entrain.metrics.SmoothedRates;
import io.entrain.metrics.TestResults;
import io.entrain.metrics.TrialData;
import io.entrain.recording.RecordedTrials;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jfree.chart.plot.XYPlot;
import org.jspecify.annotations.Nullable;

/**
 * Peri-stimulus time histogram of each neuron over the test trials, with its standard error, and the target rate. If the rates of held-out
 * trials are known, they take the place of those of all trials, which are drawn in grey.
 */
final class PsthFigure {
  private static final int MAX_TICKS = 4;

  /** Narrower bins are merged to about this width, because they would show little but noise. */
  private static final double BIN_MS = 50;

  private static final String REACHED = "from the current reached";
  private static final String ALL_TRIALS = "all recorded trials";

  private PsthFigure() {}

  /** One panel for each neuron at {@code positions} in the results. */
  static Figure of(TestResults results, @Nullable ComparedRates heldOut, int task, int[] positions) {
    TimeAxis time = TimeAxis.ofTraining(results);
    var frame = new NeuronPages.Frame(legend(results, heldOut != null, time), time.label(), "firing rate (Hz)");
    return NeuronPages.figure(
        "Peri-stimulus time histograms", results, task, positions, neuron -> panel(results, heldOut, task, neuron, time), frame);
  }

  static PanelGrid.Panel panel(TestResults results, @Nullable ComparedRates heldOut, int task, int neuron, TimeAxis time) {
    return results.overview().recorded()
        .map(recorded -> smoothed(results, heldOut, task, neuron, time, recorded))
        .orElseGet(() -> binned(results, task, neuron, time));
  }

  /** The model, smoothed as the recorded rate. */
  private static PanelGrid.Panel smoothed(
      TestResults results, @Nullable ComparedRates heldOut, int task, int neuron, TimeAxis time, RecordedTrials recorded) {
    SmoothedRates model = SmoothedRates.of(results, task, neuron, recorded.smoothing());
    double[] rate = recorded.untilEnd(task, results.tasks().get(task).targetRateHz(neuron), results.timing().learnEveryMs());
    double[] x = time.fromMs(model.timesMs());
    CurvePlot curves = curves(results, x, model.meanHz(), model.semHz());
    if (heldOut != null) {
      curves.line(ALL_TRIALS, x, rate, Theme.THIN_LINE, Theme.DARK_GREY);
      rate = recorded.untilEnd(task, heldOut.recordedHz(task, results.neurons()[neuron]), results.timing().learnEveryMs());
    }
    curves.line(source(results), x, rate, Theme.LINE, Theme.BLACK);
    String title = NeuronPages.title(results, neuron, rate, model.meanHz());
    XYPlot plot = curves.finishFromZero(time.scale(), MAX_TICKS);
    time.mark(plot, task);
    return new PanelGrid.Panel(title, null, plot);
  }

  private static PanelGrid.Panel binned(TestResults results, int task, int neuron, TimeAxis time) {
    int periods = Math.max(1, (int) Math.rint(BIN_MS / results.timing().learnEveryMs()));
    PeristimulusHistogram model = PeristimulusHistogram.of(results, task, neuron, periods);
    double[] rate = results.tasks().get(task).targetRateHz(neuron);
    double[] centres = time.fromMs(IntStream.range(0, model.bins()).mapToDouble(model::centreMs).toArray());
    CurvePlot curves = curves(results, centres, model.meanHz(), model.semHz());
    double[] times = time.fromMs(TrialData.rowTimesMs(results, task));
    curves.line(source(results), times, rate, Theme.LINE, Theme.BLACK);
    if (RateOfCurrent.isKnown(results)) {
      curves.line(REACHED, times, RateOfCurrent.of(results.tasks().get(task), neuron), Theme.DASHED_LINE, Theme.BLACK);
    }
    String title = NeuronPages.title(results, neuron, merged(rate, periods), model.meanHz());
    return new PanelGrid.Panel(title, null, curves.finishFromZero(time.scale(), MAX_TICKS));
  }

  /** The mean rate of the model and its standard error. */
  private static CurvePlot curves(TestResults results, double[] x, double[] mean, double[] error) {
    CurvePlot curves = new CurvePlot();
    if (results.trials() > 1) {
      double[] lower = IntStream.range(0, x.length).mapToDouble(i -> mean[i] - error[i]).toArray();
      double[] upper = IntStream.range(0, x.length).mapToDouble(i -> mean[i] + error[i]).toArray();
      curves.band("standard error", x, lower, upper, Theme.PALE_BLUE);
    }
    return curves.line("model", x, mean, Theme.MEDIUM_LINE, Theme.BLUE);
  }

  /** Means over each {@code periods} values. */
  private static double[] merged(double[] values, int periods) {
    double[] means = new double[Math.ceilDiv(values.length, periods)];
    Arrays.setAll(
        means, i -> Arrays.stream(values, i * periods, Math.min((i + 1) * periods, values.length)).average().orElse(Double.NaN));
    return means;
  }

  static Legend legend(TestResults results, boolean heldOut, TimeAxis time) {
    String model = results.trials() == 1 ? "model, 1 trial" : "model, mean of " + results.trials() + " trials \u00b1 s.e.m.";
    String target = heldOut ? "held-out trials" : results.overview().recorded().isPresent() ? ALL_TRIALS : source(results);
    List<Legend.Entry> entries = new ArrayList<>(List.of(Legend.Entry.line(target, Theme.LINE, Theme.BLACK)));
    if (heldOut) {
      entries.add(Legend.Entry.line(ALL_TRIALS, Theme.THIN_LINE, Theme.DARK_GREY));
    }
    if (RateOfCurrent.isKnown(results)) {
      entries.add(Legend.Entry.line(REACHED, Theme.DASHED_LINE, Theme.BLACK));
    }
    entries.add(
        results.trials() == 1
            ? Legend.Entry.line(model, Theme.MEDIUM_LINE, Theme.BLUE)
            : Legend.Entry.lineInBand(model, Theme.MEDIUM_LINE, Theme.BLUE, Theme.PALE_BLUE));
    entries.addAll(time.legend());
    return new Legend(entries);
  }

  private static String source(TestResults results) {
    return results.recordedRates() ? "recorded" : "predicted from target current";
  }
}
