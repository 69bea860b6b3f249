package io.entrain.result.figure;

import io.entrain.engine.linalg.Vectors;
import io.entrain.perturbation.Estimate;
import io.entrain.perturbation.ScreenResults;
import io.entrain.result.Axis;
import io.entrain.result.Colours;
import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import io.entrain.result.Words;
import java.util.ArrayList;
import java.util.List;

/** The figure of a screen: the matrix of the effects that stand out from the noise, and the mean effect of each perturbed neuron. */
public final class ScreenFigure {
  /** A larger matrix is drawn in blocks, so that a single effect can be seen, and the figure stays small. */
  private static final int MAX_CELLS_OF_SIDE = 160;
  private static final int MAX_NAMED_ROWS = 25;
  private static final double MATRIX_PT = 300;
  private static final double MEANS_PT = 90;

  /** This fraction of the found effects lies within the scale of the colours. */
  private static final double SCALED_FRACTION = 0.95;

  /** Smaller effects get the colour of this fraction of the scale, so that they are not taken for the grey of 0. */
  private static final double MIN_SHARE = 0.12;

  private ScreenFigure() {}

  /** {@code title}: the perturbations with their period. */
  public static Figure of(ScreenResults screen, String title) {
    List<String> captions = new ArrayList<>(List.of(title));
    boolean blocks = Math.max(screen.rows().size(), screen.units()) > MAX_CELLS_OF_SIDE;
    captions.add(
        screen.tests() == 0
            ? "All effects on other units are zero by construction"
            : "Only effects that stand out from the noise have a colour" + (blocks ? "; a cell shows the largest of its block" : ""));
    if (screen.tests() > 0 && screen.unreached() > 0) {
      captions.add("Grey: zero by construction");
    }
    List<Grid> grids =
        List.of(Grid.of(1, MATRIX_PT, List.of(), List.of(matrix(screen))), Grid.of(1, MEANS_PT, List.of(), List.of(means(screen))));
    String description = screen.trials() + " pairs of trials, parameters " + screen.parametersDigest();
    return new Figure(screen.choice().fileName(), title, description, captions, Figure.PAGE_PT, List.of(grids));
  }

  private static Panel matrix(ScreenResults screen) {
    int rows = screen.rows().size();
    double[][] cells = new double[Math.min(rows, MAX_CELLS_OF_SIDE)][Math.min(screen.units(), MAX_CELLS_OF_SIDE)];
    for (int row = 0; row < rows; row++) {
      double[] ofBlock = cells[block(row, rows)];
      for (int unit = 0; unit < screen.units(); unit++) {
        if (!screen.rows().get(row).unreached().get(unit)) {
          ofBlock[block(unit, screen.units())] = Double.NaN; // only blocks without any measurement stay 0
        }
      }
    }
    double[] sizesHz = screen.found().mapToDouble(cell -> Math.abs(screen.changeHz(cell.row(), cell.unit()).mean())).sorted().toArray();
    double limitHz = sizesHz.length == 0 ? 1 : sizesHz[(int) (SCALED_FRACTION * sizesHz.length)];
    screen.found().forEach(cell -> {
      double[] row = cells[block(cell.row(), rows)];
      int column = block(cell.unit(), screen.units());
      double changeHz = screen.changeHz(cell.row(), cell.unit()).mean();
      double share = Math.copySign(Math.max(MIN_SHARE, Math.abs(changeHz) / limitHz), changeHz);
      row[column] = Math.abs(row[column]) >= Math.abs(share) ? row[column] : share;
    });
    String scale = sizesHz.length == 0 ? "" : Words.format("change from %.2f Hz (blue) to %+.2f Hz (red)", -limitHz, limitHz);
    Axis x = Axis.of("affected neuron", 0.5, screen.units() + 0.5).withWholeTicks();
    return new Panel(
        sizesHz.length == 0 && screen.tests() > 0 ? "no effect stands out" : "", x, perturbed(screen),
        List.of(Series.signedMap(scale, cells)));
  }

  /** The cell of a row or a column, of which there are so many. */
  private static int block(int index, int count) {
    return (int) ((index + 0.5) * Math.min(count, MAX_CELLS_OF_SIDE) / count);
  }

  /** The rows have the numbers of their neurons if they are few, or if these follow each other. */
  private static Axis perturbed(ScreenResults screen) {
    List<ScreenResults.Row> rows = screen.rows();
    int first = rows.getFirst().neuron() + 1;
    if (rows.getLast().neuron() + 1 - first == rows.size() - 1) {
      return new Axis("perturbed neuron", first - 0.5, first + rows.size() - 0.5, true, List.of(), true);
    }
    return rows.size() <= MAX_NAMED_ROWS
        ? Axis.named("perturbed neuron", rows.stream().map(row -> String.valueOf(row.neuron() + 1)).toList())
        : Axis.rows("perturbed neurons, in their order", rows.size());
  }

  /** A change that is zero by construction is no measurement, and has no point. */
  private static Panel means(ScreenResults screen) {
    Axis rows = perturbed(screen);
    Axis x = new Axis(rows.label(), rows.lower(), rows.upper(), true, rows.names(), false);
    double[] positions = Vectors.of(screen.rows().size(), row -> x.lower() + 0.5 + row);
    List<Estimate> meansHz = screen.rows().stream().map(row -> row.reachesOthers() ? row.othersHz() : Estimate.UNKNOWN).toList();
    List<Series> series = List.of(
        Series.level("", Colours.DARK_GREY, x, 0).thin(), Series.errorBars(Colours.DARK_GREY, positions, meansHz).thin(),
        Series.points("mean of all other units \u00b1 s.e.m.", Colours.BLACK, positions, Estimate.means(meansHz)));
    return Panel.around("", x, "mean change (Hz)", series);
  }
}
