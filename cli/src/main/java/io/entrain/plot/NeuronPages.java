package io.entrain.plot;

import io.entrain.metrics.TargetCorrelation;
import io.entrain.metrics.TestResults;
import io.entrain.metrics.TrialData;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Arranges one panel per neuron on pages of journal width; a single panel gets the width of a column. */
final class NeuronPages {
  static final int MAX_PANELS = 25;
  /** So many panels stand side by side. */
  private static final int ONE_ROW = 3;

  private static final double PAGE_WIDTH = 510;
  private static final double COLUMN_WIDTH = 245;
  private static final double ASPECT = 0.8;
  private static final double STRIPS = 40;

  private NeuronPages() {}

  /** A figure with the panels of the neurons at {@code positions} in the results, at most {@value #MAX_PANELS} per page. */
  static Figure figure(String what, TestResults results, int task, int[] positions, IntFunction<PanelGrid.Panel> panel, Frame frame) {
    List<Figure.Page> pages = new ArrayList<>();
    int onPage = Math.min(positions.length, MAX_PANELS);
    int columns = onPage <= ONE_ROW ? onPage : (int) Math.ceil(Math.sqrt(onPage));
    int rows = Math.ceilDiv(Math.min(positions.length, MAX_PANELS), columns);
    for (int from = 0; from < positions.length; from += MAX_PANELS) {
      List<PanelGrid.Panel> panels = new ArrayList<>();
      for (int i = from; i < Math.min(from + MAX_PANELS, positions.length); i++) {
        panels.add(panel.apply(positions[i]));
      }
      pages.add(new PanelGrid(panels, columns, rows, legend(results, task, frame.legend()), frame.xLabel(), frame.yLabel()));
    }
    double width = Math.min(PAGE_WIDTH, COLUMN_WIDTH + (columns - 1) * (PAGE_WIDTH - COLUMN_WIDTH) / 2);
    double height = Math.rint(STRIPS + rows * ASPECT * Math.min(width / columns, COLUMN_WIDTH * ASPECT));
    return new Figure(what + ", task " + (task + 1), origin(results), width, height, pages);
  }

  /** What the trials of a task have in common, or the number of the task; empty if there is only one. */
  static String condition(TestResults results, int task) {
    String known = results.overview().recorded().map(trials -> trials.conditions().get(task)).orElse("");
    return !known.isEmpty() ? known : results.tasks().size() > 1 ? "task " + (task + 1) : "";
  }

  private static Legend legend(TestResults results, int task, Legend ofPanels) {
    String condition = condition(results, task);
    return condition.isEmpty()
        ? ofPanels
        : new Legend(Stream.concat(Stream.of(Legend.Entry.text(condition)), ofPanels.entries().stream()).toList());
  }

  /** Title of a panel: the neuron, counted from 1, and the correlation between target and model, or why there is none. */
  static String title(TestResults results, int position, double[] target, double[] model) {
    String neuron = results.name(position);
    if (!TrialData.hasValues(target)) {
      return neuron + ", no target";
    }
    int[] known = IntStream.range(0, target.length).filter(row -> !Double.isNaN(target[row])).toArray();
    double correlation =
        TargetCorrelation.of(
            Arrays.stream(known).mapToDouble(row -> target[row]).toArray(), Arrays.stream(known).mapToDouble(row -> model[row])
                .toArray());
    if (Double.isNaN(correlation)) {
      return neuron + ", r undefined";
    }
    return neuron + String.format(Locale.ROOT, ", r = %.2f", correlation).replace('-', '\u2212');
  }

  private static String origin(TestResults results) {
    String trials = results.trials() == 1 ? "1 trial" : results.trials() + " trials";
    String network = results.checkpointLoop() == 0 ? "untrained network" : "network after loop " + results.checkpointLoop();
    return trials + ", " + network + ", parameters " + results.parametersDigest();
  }

  /** The common parts of all panels of a figure. */
  record Frame(Legend legend, String xLabel, String yLabel) {}
}
