package io.entrain.cli.plot;

import io.entrain.result.Axis;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.RectangleEdge;

/** Draws panels that share the legend at the top, and the x axis, which is labelled below the last panel of each column. */
final class PanelGrid {

  private static final double MARGIN = 3;
  private static final double LEGEND_GAP = 3;
  private static final double LABEL_STRIP = 12;
  /** The distance from the middle of the label of a y axis to its tick labels. */
  private static final double LABEL_OFFSET = 7;
  private static final double TITLE_STRIP = 11;
  private static final double TITLE_LINE = 7.5;
  private static final double COLUMN_GAP = 7;
  private static final double ROW_GAP = 5;
  private static final int MAX_X_TICKS = 5;
  private static final int MAX_X_TICKS_OF_ONE_COLUMN = 6;

  private final Grid grid;
  private final List<Panel> panels;
  private final int columns;
  private final Graphics2D canvas;
  private final Rectangle2D area;
  private final List<XYPlot> plots = new ArrayList<>();
  /** For each column, the widest tick labels of all y axes, and of those that have a label. */
  private final double[] tickWidths;
  private final double[] labelledTickWidths;
  private double tickHeight;

  PanelGrid(Grid grid, Graphics2D canvas, Rectangle2D area) {
    this.grid = grid;
    this.canvas = canvas;
    this.area = area;
    panels = grid.panels();
    columns = grid.columns();
    tickWidths = new double[columns];
    labelledTickWidths = new double[columns];
    for (int index = 0; index < panels.size(); index++) {
      int column = index % columns;
      Axis y = panels.get(index).y();
      XYPlot plot = Plots.of(panels.get(index), columns == 1 ? MAX_X_TICKS_OF_ONE_COLUMN : MAX_X_TICKS);
      plot.getDomainAxis().setTickLabelsVisible(index + columns >= panels.size());
      plot.getRangeAxis().setTickLabelsVisible(column == 0 || y.names().isEmpty() || !y.equals(panels.get(index - 1).y()));
      double width = plot.getRangeAxis().reserveSpace(canvas, plot, area, RectangleEdge.LEFT, null).getLeft();
      tickWidths[column] = Math.max(tickWidths[column], width);
      labelledTickWidths[column] = Math.max(labelledTickWidths[column], y.label().isEmpty() ? 0 : width);
      tickHeight = Math.max(tickHeight, plot.getDomainAxis().reserveSpace(canvas, plot, area, RectangleEdge.BOTTOM, null).getBottom());
      plots.add(plot);
    }
  }

  void draw() {
    Legend legend = new Legend(grid.remarks(), panels, canvas, area.getWidth() - 2 * MARGIN);
    legend.draw(area.getX() + MARGIN, area.getY() + MARGIN);
    double top = area.getY() + MARGIN + legend.height() + LEGEND_GAP;
    double height = area.getMaxY() - MARGIN - LABEL_STRIP - tickHeight - top;
    double left = area.getX() + MARGIN + LABEL_STRIP;
    double right = area.getMaxX() - MARGIN - COLUMN_GAP;
    boolean sharesYLabel = panels.stream().map(panel -> panel.y().label()).distinct().count() == 1;
    double gap =
        COLUMN_GAP + (sharesYLabel || IntStream.range(0, panels.size()).noneMatch(i -> i % columns > 0 && hasYLabel(i)) ? 0 : LABEL_STRIP);
    double width = (right - left - Arrays.stream(tickWidths).sum() - (columns - 1) * gap) / columns;
    List<List<Label>> titles =
        panels.stream().map(panel -> new Label(panel.title(), Typeface.size(Theme.TITLE_FONT)).lines(width + COLUMN_GAP, canvas)).toList();
    int titleLines = titles.stream().mapToInt(List::size).max().orElse(0);
    double titleStrip = panels.stream().allMatch(panel -> panel.title().isEmpty()) ? 0 : TITLE_STRIP + (titleLines - 1) * TITLE_LINE;
    double unitHeight = (height - grid.rows() * titleStrip - (grid.rows() - 1) * ROW_GAP) / heightOfRows(grid.rows());
    for (int index = 0; index < panels.size(); index++) {
      int column = index % columns;
      int row = index / columns;
      Rectangle2D axes = new Rectangle2D.Double(
          left + column * (width + gap) + Arrays.stream(tickWidths, 0, column + 1).sum(),
          top + row * (titleStrip + ROW_GAP) + titleStrip + unitHeight * heightOfRows(row), width, unitHeight * panels.get(index).height());
      drawPanel(index, axes, titles.get(index), !sharesYLabel && hasYLabel(index));
    }
    if (sharesYLabel) {
      Label.within(panels.getFirst().y().label(), height, canvas).drawUpwards(canvas, left - LABEL_OFFSET, top + height / 2);
    }
    Label label = Label.within(panels.getFirst().x().label(), area.getWidth() - 2 * MARGIN, canvas);
    double centre = Math.min((left + tickWidths[0] + right) / 2, area.getMaxX() - MARGIN - label.width(canvas) / 2);
    label.drawCentred(canvas, centre, area.getMaxY() - MARGIN - LABEL_STRIP / 2);
  }

  private void drawPanel(int index, Rectangle2D axes, List<Label> title, boolean withYLabel) {
    HeatMap.draw(panels.get(index), canvas, axes);
    plots.get(index).draw(canvas, axes, null, null, null);
    for (int line = 0; line < title.size(); line++) {
      title.get(line).drawCentred(canvas, axes.getCenterX(), axes.getY() - TITLE_STRIP / 2 - (title.size() - 1 - line) * TITLE_LINE);
    }
    if (withYLabel) {
      new Label(panels.get(index).y().label(), Typeface.size(Theme.LABEL_FONT))
          .drawUpwards(canvas, axes.getX() - labelledTickWidths[index % columns] - LABEL_OFFSET, axes.getCenterY());
    }
  }

  /** The label of a y axis is not repeated within a row. */
  private boolean hasYLabel(int index) {
    return index % columns == 0 || !panels.get(index).y().label().equals(panels.get(index - 1).y().label());
  }

  /** The sum of the relative heights of the first rows. An empty row is as high as the first one. */
  private double heightOfRows(int rows) {
    return IntStream.range(0, rows).mapToDouble(row -> panels.get(row * columns < panels.size() ? row * columns : 0).height()).sum();
  }
}
