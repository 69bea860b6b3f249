package io.entrain.plot;

import io.entrain.metrics.TestResults;
import io.entrain.metrics.TrialData;
import java.util.List;
import java.util.stream.Stream;
import org.jfree.chart.plot.ValueMarker;
import org.jfree.chart.plot.XYPlot;

/** Spikes of each neuron over the whole trial: one row per test trial, the first at the top. */
final class RasterFigure {
  private static final int MAX_TICKS = 3;
  private static final double HALF_HEIGHT = 0.4;

  private RasterFigure() {}

  /** One panel for each neuron at {@code positions} in the results. */
  static Figure of(TestResults results, int task, int[] positions) {
    TimeAxis time = TimeAxis.ofTrial(results);
    var frame = new NeuronPages.Frame(legend(time), time.label(), "trial");
    return NeuronPages.figure("Spikes", results, task, positions, neuron -> panel(results, task, neuron, time), frame);
  }

  private static Legend legend(TimeAxis time) {
    Legend.Entry stimulus = Legend.Entry.line("end of stimulus", Theme.AXIS_LINE, Theme.BLUE);
    return new Legend(Stream.concat(Stream.of(stimulus), time.legend().stream()).toList());
  }

  static PanelGrid.Panel panel(TestResults results, int task, int neuron, TimeAxis time) {
    List<TestResults.Trial> trials = results.tasks().get(task).trials();
    int spikes = trials.stream().mapToInt(trial -> trial.spikeSteps()[neuron].length).sum();
    double[] x = new double[3 * spikes];
    double[] y = new double[3 * spikes];
    int point = 0;
    for (int trial = 0; trial < results.trials(); trial++) {
      for (int step : trials.get(trial).spikeSteps()[neuron]) {
        x[point] = x[point + 1] = x[point + 2] = time.fromMs(TrialData.timeMs(results, step))[0];
        y[point] = trial + 1 - HALF_HEIGHT;
        y[point + 1] = trial + 1 + HALF_HEIGHT;
        y[point + 2] = Double.NaN;
        point += 3;
      }
    }
    CurvePlot curves = new CurvePlot().line("spikes", x, y, Theme.MEDIUM_LINE, Theme.BLACK);
    XYPlot plot = curves.finishCounting(time.scale(), results.trials(), MAX_TICKS);
    plot.addDomainMarker(new ValueMarker(time.fromMs(0)[0], Theme.BLUE, Theme.AXIS_LINE));
    time.mark(plot, task);
    plot.getRangeAxis().setInverted(true);
    return new PanelGrid.Panel(results.name(neuron), null, plot);
  }
}
