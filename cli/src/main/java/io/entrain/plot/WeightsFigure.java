package io.entrain.plot;

import io.entrain.metrics.GroupWeights;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** How strongly areas, or other groups of neurons, act on each other: a matrix for positive weights, and one for negative ones. */
final class WeightsFigure {
  private static final double WIDTH = 245;
  private static final double WIDE = 510;
  private static final double STRIPS = 45;
  private static final String TITLE = "Plastic weights between groups";
  private static final String ONLY_THE_MODEL = "Weights of the model, not of the brain; see the connectivity check.";
  private static final int FEW_GROUPS = 8;
  /** Height of a row with a name, and of a letter of the names below the columns. */
  private static final double ROW = 11;
  private static final double LETTER = 3;

  /** With more groups, each matrix has its own page. */
  private static final int MANY_GROUPS = 20;

  private WeightsFigure() {}

  /** {@code recorded}: whether the network has learned a recording, for whose synapses a reader might take these. */
  static Figure of(GroupWeights weights, boolean recorded) {
    double highest = Math.max(highest(weights.positive()), highest(weights.negative()));
    int[] targets = IntStream.range(0, weights.groups().size()).filter(group -> !Double.isNaN(weights.positive()[group][0])).toArray();
    List<PanelGrid.Panel> panels =
        List.of(
            panel("positive weights", weights.positive(), highest, weights.groups(), targets),
            panel("negative weights", weights.negative(), highest, weights.groups(), targets));
    Legend.Entry scale =
        Legend.Entry.scale(String.format(Locale.ROOT, "summed weights, 0 to \u00b1%.3g (current \u00d7 ms per spike)", highest));
    Legend legend = new Legend(recorded ? List.of(Legend.Entry.text(ONLY_THE_MODEL), scale) : List.of(scale));
    String description = "mean over the postsynaptic neurons";
    if (weights.groups().size() > MANY_GROUPS) {
      List<Figure.Page> pages =
          panels.stream().<Figure.Page>map(panel -> new PanelGrid(List.of(panel), 1, 1, legend, "from", "onto")).toList();
      return new Figure(TITLE, description, WIDE, WIDE, pages);
    }
    panels.getLast().plot().getRangeAxis().setTickLabelsVisible(false);
    double width = weights.groups().size() > FEW_GROUPS ? WIDE : WIDTH;
    int longest = weights.groups().stream().mapToInt(name -> Math.min(name.length(), Theme.LONGEST_NAME)).max().orElse(0);
    double height = STRIPS + (recorded ? ROW : 0)
        + Math.max(width / 2 - 40 - LETTER * longest, ROW * targets.length) + LETTER * longest;
    return new Figure(TITLE, description, width, height, List.of(new PanelGrid(panels, 2, 1, legend, "from", "onto")));
  }

  private static PanelGrid.Panel panel(String title, double[][] sums, double highest, List<String> groups, int[] targets) {
    double[][] shares = Arrays.stream(targets).mapToObj(target -> Arrays.stream(sums[target]).map(sum -> Math.abs(sum) / highest).toArray())
        .toArray(double[][]::new);
    PanelGrid.Panel panel = HeatMap.panel(title, shares, NiceScale.names(groups.size()), NiceScale.names(targets.length));
    Theme.nameAxes(panel.plot(), groups, Arrays.stream(targets).mapToObj(groups::get).toList());
    return panel;
  }

  private static double highest(double[][] sums) {
    return Arrays.stream(sums).flatMapToDouble(Arrays::stream).filter(sum -> !Double.isNaN(sum)).map(Math::abs).max().orElse(0);
  }
}
