package io.entrain.plot;

import java.awt.Graphics2D;
import java.awt.Image;
import java.awt.geom.AffineTransform;
import java.awt.geom.Rectangle2D;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.RectangleEdge;
import org.jspecify.annotations.Nullable;

/**
 * A page of panels, filled row by row; the last row may be incomplete. All panels share the legend at the top and the x axis, which is
 * labelled below the last panel of each column.
 *
 * @param columns number of columns, which are equally wide
 * @param yLabel label of the y axis, to the left of the panels; null if the panels have their own
 */
record PanelGrid(List<Panel> panels, int columns, int rows, Legend legend, String xLabel, @Nullable String yLabel)
    implements Figure.Page {
  private static final double MARGIN = 3;
  private static final double LEGEND_GAP = 3;
  private static final double LABEL_STRIP = 12;
  /** Between the label of a y axis and the tick labels, besides the rest of its strip. */
  private static final double LABEL_GAP = 1;
  private static final double TITLE_STRIP = 11;
  private static final double TITLE_LINE = 7.5;
  private static final double COLUMN_GAP = 7;
  private static final double ROW_GAP = 5;

  PanelGrid {
    panels = List.copyOf(panels);
  }

  @Override
  public void draw(Graphics2D canvas, Rectangle2D area) {
    double width = area.getWidth() - 2 * MARGIN;
    double legendHeight = legend.height(canvas, width);
    legend.draw(canvas, new Rectangle2D.Double(area.getX() + MARGIN, area.getY() + MARGIN, width, legendHeight));
    double top = area.getY() + MARGIN + legendHeight + LEGEND_GAP;
    double bottom = area.getMaxY() - MARGIN - LABEL_STRIP - tickLabelHeight(canvas, area);
    double left = area.getX() + MARGIN + LABEL_STRIP;
    Rectangle2D rectangle = new Rectangle2D.Double(left, top, area.getMaxX() - MARGIN - left, bottom - top);
    double[] tickLabelWidths = IntStream.range(0, columns).mapToDouble(column -> tickLabelWidth(canvas, area, column)).toArray();
    Layout withoutTitles = new Layout(rectangle, tickLabelWidths, 0);
    int titleLines =
        IntStream.range(0, panels.size()).map(index -> title(canvas, index, axes(withoutTitles, index)).size()).max().orElse(0);
    Layout grid = new Layout(rectangle, tickLabelWidths, titleLines == 0 ? 0 : TITLE_STRIP + (titleLines - 1) * TITLE_LINE);
    for (int index = 0; index < panels.size(); index++) {
      drawPanel(canvas, index, axes(grid, index));
    }
    drawLabels(canvas, grid, area);
  }

  /**
   * Where the panels are.
   *
   * @param area all of them, without the labels of the axes
   * @param tickLabelWidths those of each column
   * @param titleStrip height of the titles above each row
   */
  private record Layout(Rectangle2D area, double[] tickLabelWidths, double titleStrip) {}

  private List<Label> title(Graphics2D canvas, int index, Rectangle2D axes) {
    String title = panels.get(index).title();
    return title == null ? List.of() : new Label(title, Typeface.size(Theme.TITLE_FONT)).lines(axes.getWidth() + COLUMN_GAP, canvas);
  }

  private void drawPanel(Graphics2D canvas, int index, Rectangle2D axes) {
    Panel panel = panels.get(index);
    boolean lastOfColumn = index + columns >= panels.size();
    panel.plot().getDomainAxis().setTickLabelsVisible(lastOfColumn);
    Image image = panel.image();
    if (image != null) {
      AffineTransform place = AffineTransform.getTranslateInstance(axes.getX(), axes.getY());
      place.scale(axes.getWidth() / image.getWidth(null), axes.getHeight() / image.getHeight(null));
      canvas.drawImage(image, place, null);
    }
    panel.plot().draw(canvas, axes, null, null, null);
    List<Label> title = title(canvas, index, axes);
    for (int line = 0; line < title.size(); line++) {
      title.get(line)
          .drawCentred(canvas, axes.getCenterX(), axes.getY() - TITLE_STRIP / 2 - (title.size() - 1 - line) * TITLE_LINE);
    }
  }

  private void drawLabels(Graphics2D canvas, Layout grid, Rectangle2D area) {
    double x = grid.area.getX() - LABEL_STRIP / 2 - LABEL_GAP;
    if (yLabel != null) {
      new Label(yLabel, Typeface.size(Theme.LABEL_FONT)).within(grid.area.getHeight(), canvas)
          .drawUpwards(canvas, x, grid.area.getCenterY());
    }
    for (int index = 0; index < panels.size(); index++) {
      String panelLabel = panels.get(index).yLabel();
      if (panelLabel != null) {
        Rectangle2D axes = axes(grid, index);
        double panelX = axes.getX() - labelledWidth(canvas, area, index % columns) - LABEL_STRIP / 2 - LABEL_GAP;
        new Label(panelLabel, Typeface.size(Theme.LABEL_FONT)).drawUpwards(canvas, panelX, axes.getCenterY());
      }
    }
    Label label = new Label(xLabel, Typeface.size(Theme.LABEL_FONT)).within(area.getWidth() - 2 * MARGIN, canvas);
    double half = label.width(canvas) / 2;
    double centre = (axes(grid, 0).getX() + axes(grid, columns - 1).getMaxX()) / 2;
    double inside = Math.max(area.getX() + MARGIN + half, Math.min(centre, area.getMaxX() - MARGIN - half));
    label.drawCentred(canvas, inside, area.getMaxY() - MARGIN - LABEL_STRIP / 2);
  }

  private Rectangle2D axes(Layout grid, int index) {
    double[] tickLabelWidths = grid.tickLabelWidths;
    int column = index % columns;
    int row = index / columns;
    boolean ownLabels = panels.stream().anyMatch(panel -> panel.yLabel() != null);
    double labelStrip = ownLabels ? LABEL_STRIP : 0;
    double width = (grid.area.getWidth() + labelStrip - Arrays.stream(tickLabelWidths).sum()) / columns - COLUMN_GAP - labelStrip;
    double x = grid.area.getX() + column * (width + COLUMN_GAP + labelStrip) + Arrays.stream(tickLabelWidths, 0, column + 1).sum();
    double heightOfOne = (grid.area.getHeight() - rows * grid.titleStrip - (rows - 1) * ROW_GAP) / rowHeights(0, rows);
    double y = grid.area.getY() + row * (grid.titleStrip + ROW_GAP) + grid.titleStrip + heightOfOne * rowHeights(0, row);
    return new Rectangle2D.Double(x, y, width, heightOfOne * rowHeights(row, row + 1));
  }

  /** Sum of the relative heights of some rows. An empty row is as high as the first one. */
  private double rowHeights(int from, int to) {
    return IntStream.range(from, to).mapToDouble(row -> panels.get(row * columns < panels.size() ? row * columns : 0).height()).sum();
  }

  private double tickLabelWidth(Graphics2D canvas, Rectangle2D area, int column) {
    return widest(canvas, area, column, false);
  }

  /** Width of the tick labels of those panels in a column whose y axis has a label. */
  private double labelledWidth(Graphics2D canvas, Rectangle2D area, int column) {
    return widest(canvas, area, column, true);
  }

  private double widest(Graphics2D canvas, Rectangle2D area, int column, boolean labelled) {
    double widest = 0;
    for (int index = column; index < panels.size(); index += columns) {
      if (labelled && panels.get(index).yLabel() == null) {
        continue;
      }
      XYPlot plot = panels.get(index).plot();
      ValueAxis axis = plot.getRangeAxis();
      widest = Math.max(widest, axis.reserveSpace(canvas, plot, area, RectangleEdge.LEFT, null).getLeft());
    }
    return widest;
  }

  private double tickLabelHeight(Graphics2D canvas, Rectangle2D area) {
    return panels.stream()
        .mapToDouble(
            panel -> panel.plot().getDomainAxis().reserveSpace(canvas, panel.plot(), area, RectangleEdge.BOTTOM, null).getBottom())
        .max()
        .orElse(0);
  }

  /**
   * One set of axes in a figure.
   *
   * @param title title above the axes; null: none
   * @param yLabel label of the y axis; null: none, or one for all panels
   * @param plot what is drawn
   * @param image fills the axes, behind the plot; null: none
   * @param height height of the row, relative to others
   */
  record Panel(@Nullable String title, @Nullable String yLabel, XYPlot plot, @Nullable Image image, double height) {
    Panel(@Nullable String title, @Nullable String yLabel, XYPlot plot) {
      this(title, yLabel, plot, null, 1);
    }
  }
}
