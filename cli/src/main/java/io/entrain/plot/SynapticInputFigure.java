package io.entrain.plot;

import io.entrain.config.SynapticCurrent;
import io.entrain.metrics.TestResults;
import io.entrain.metrics.TrialData;
import java.util.ArrayList;
import java.util.List;
import org.jfree.chart.plot.XYPlot;

/** Synaptic current of each neuron in the test trials, and its target: median and interquartile range over trials, and the first trial. */
final class SynapticInputFigure {
  private static final int MAX_TICKS = 4;

  private SynapticInputFigure() {}

  /** One panel for each neuron at {@code positions} in the results. */
  static Figure of(TestResults results, int task, int[] positions) {
    String variable = results.measured() == SynapticCurrent.PLASTIC ? "plastic synaptic current" : "synaptic current";
    TimeAxis time = TimeAxis.ofTraining(results);
    var frame = new NeuronPages.Frame(legend(results, time), time.label(), variable + " (a.u.)");
    return NeuronPages.figure("Target and " + variable, results, task, positions, neuron -> panel(results, task, neuron, time), frame);
  }

  static PanelGrid.Panel panel(TestResults results, int task, int neuron, TimeAxis time) {
    double[] x = time.fromMs(TrialData.rowTimesMs(results, task));
    double[] target = results.tasks().get(task).target(neuron);
    TrialData.Quartiles over = TrialData.Quartiles.of(results, task, neuron);
    CurvePlot curves = new CurvePlot();
    if (results.trials() > 1) {
      double[] first = results.tasks().get(task).trials().getFirst().current(neuron);
      curves.band("interquartile range", x, over.lower(), over.upper(), Theme.PALE_BLUE);
      curves.line("one trial", x, first, Theme.THIN_LINE, Theme.ORANGE);
    }
    curves.line("target", x, target, Theme.LINE, Theme.BLACK);
    curves.line("median", x, over.median(), Theme.LINE, Theme.BLUE);
    String title = NeuronPages.title(results, neuron, target, over.median());
    XYPlot plot = curves.finish(time.scale(), MAX_TICKS);
    time.mark(plot, task);
    return new PanelGrid.Panel(title, null, plot);
  }

  private static Legend legend(TestResults results, TimeAxis time) {
    List<Legend.Entry> entries = new ArrayList<>(List.of(Legend.Entry.line("target", Theme.LINE, Theme.BLACK)));
    if (results.trials() == 1) {
      entries.add(Legend.Entry.line("model, 1 trial", Theme.LINE, Theme.BLUE));
    } else {
      entries.add(Legend.Entry.line("model, median of " + results.trials() + " trials", Theme.LINE, Theme.BLUE));
      entries.add(Legend.Entry.band("interquartile range", Theme.PALE_BLUE));
      entries.add(Legend.Entry.line("one trial", Theme.THIN_LINE, Theme.ORANGE));
    }
    entries.addAll(time.legend());
    return new Legend(entries);
  }
}
