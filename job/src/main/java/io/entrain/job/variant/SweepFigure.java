package io.entrain.job.variant;

import io.entrain.engine.linalg.Vectors;
import io.entrain.result.Axis;
import io.entrain.result.Colours;
import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The explained variance of the networks of a sweep: a row for each kind of network, with a point for each seed. */
public final class SweepFigure {

  private static final int MAX_LABEL_LENGTH_IN_A_COLUMN = 28;
  private static final int MAX_LABEL_LENGTH = 50;
  private static final double ROW_PT = 16;
  /** The distance of the networks, and of their mean, from the middle of a row. */
  private static final double SHIFT_ROWS = 0.13;
  /** The axis does not show lower values: one useless network would hide the differences between all others. */
  private static final double MIN_EXPLAINED = -1;

  private SweepFigure() {}

  /** The figure, unless no network is complete. */
  public static List<Figure> of(List<KindSummary> kinds) {
    List<Series> series = new ArrayList<>();
    List<String> labels = new ArrayList<>();
    for (KindSummary kind : kinds) {
      int row = labels.size();
      double[] values = kind.explained().stream().mapToDouble(Double::doubleValue).toArray();
      double deviation = Double.isNaN(kind.deviation()) ? 0 : kind.deviation();
      if (values.length > 0) {
        double y = row + SHIFT_ROWS;
        series.add(Series.points("one network", Colours.ORANGE, values, Vectors.of(values.length, _ -> row - SHIFT_ROWS)));
        series.add(Series.segment("mean \u00b1 s.d. over seeds", Colours.BLACK, kind.mean() - deviation, y, kind.mean() + deviation, y));
        series.add(Series.points("", Colours.BLACK, new double[] {kind.mean()}, new double[] {y}));
      }
      String label = kind.settings().isEmpty() ? "all networks" : Words.shortened(kind.settings(), MAX_LABEL_LENGTH);
      labels.add(kind.mean() < MIN_EXPLAINED ? label + Words.format(" (mean: %.1f)", kind.mean()) : label);
    }
    if (series.isEmpty()) {
      return List.of();
    }
    double[] shown = series.stream().flatMapToDouble(each -> Arrays.stream(each.x())).map(x -> Math.max(x, MIN_EXPLAINED)).toArray();
    Panel panel = new Panel("", Axis.around("explained variance of the targets", shown), Axis.named("", labels), series);
    boolean wide = labels.stream().anyMatch(label -> label.length() > MAX_LABEL_LENGTH_IN_A_COLUMN);
    Grid grid = Grid.of(1, ROW_PT * kinds.size(), List.of(), List.of(panel));
    return List
        .of(Figure.of("sweep", "Sweep", kinds.size() + " kinds of networks", grid).withWidth(wide ? Figure.PAGE_PT : Figure.COLUMN_PT));
  }
}
