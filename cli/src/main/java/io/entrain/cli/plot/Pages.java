package io.entrain.cli.plot;

import io.entrain.result.Figure;
import io.entrain.result.Grid;
import io.entrain.result.Panel;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.List;

/** Draws the pages of a figure: its captions, and below them its grids. Lengths are in points. */
record Pages(Figure figure) {

  private static final double MARGIN = 4;
  private static final double CAPTION_HEIGHT = 10;
  /** The margins of a panel that has a panel letter and axis labels. */
  private static final double LEFT = 34;
  private static final double BOTTOM = 27;
  private static final double TITLE = 14;
  private static final double GAP = 8;
  private static final float LETTER_FONT = 10;
  private static final int MAX_X_TICKS = 5;

  int count() {
    return figure.pages().size();
  }

  double widthPt() {
    return figure.widthPt();
  }

  double heightPt() {
    return captionsHeight() + figure.pages().getFirst().stream().mapToDouble(Grid::heightPt).sum();
  }

  private double captionsHeight() {
    return figure.captions().isEmpty() ? 0 : MARGIN + figure.captions().size() * CAPTION_HEIGHT;
  }

  void draw(int page, Graphics2D canvas) {
    canvas.addRenderingHints(Theme.HINTS);
    for (int line = 0; line < figure.captions().size(); line++) {
      Label.within(figure.captions().get(line), widthPt() - 2 * MARGIN, canvas)
          .drawCentred(canvas, widthPt() / 2, MARGIN + (line + 0.5) * CAPTION_HEIGHT);
    }
    double top = captionsHeight();
    for (Grid grid : figure.pages().get(page)) {
      Rectangle2D area = new Rectangle2D.Double(0, top, widthPt(), grid.heightPt());
      if (grid.panels().stream().map(panel -> panel.x().label()).distinct().count() == 1) {
        new PanelGrid(grid, canvas, area).draw();
      } else {
        drawLettered(grid, canvas, area);
      }
      top += grid.heightPt();
    }
  }

  private static void drawLettered(Grid grid, Graphics2D canvas, Rectangle2D area) {
    double cellWidth = (area.getWidth() - 2 * MARGIN) / grid.columns();
    double cellHeight = (area.getHeight() - 2 * MARGIN) / grid.rows();
    double width = cellWidth - LEFT - GAP;
    for (int index = 0; index < grid.panels().size(); index++) {
      Panel panel = grid.panels().get(index);
      double x = area.getX() + MARGIN + index % grid.columns() * cellWidth;
      double y = area.getY() + MARGIN + Math.floorDiv(index, grid.columns()) * cellHeight;
      Legend legend = new Legend(List.of(), List.of(panel), canvas, width);
      Rectangle2D axes =
          new Rectangle2D.Double(x + LEFT, y + TITLE + legend.height(), width, cellHeight - BOTTOM - TITLE - legend.height());
      new Label(Character.toString('a' + index), Typeface.size(LETTER_FONT)).drawFrom(canvas, x, y + TITLE / 2);
      Label.within(panel.title(), width, canvas).drawCentred(canvas, axes.getCenterX(), y + TITLE / 2);
      legend.draw(axes.getX(), y + TITLE - 2);
      HeatMap.draw(panel, canvas, axes);
      Plots.of(panel, MAX_X_TICKS).draw(canvas, axes, null, null, null);
      Label.within(panel.x().label(), width, canvas).drawCentred(canvas, axes.getCenterX(), y + cellHeight - GAP);
      Label.within(panel.y().label(), axes.getHeight() + legend.height(), canvas).drawUpwards(canvas, x + 5, axes.getCenterY());
    }
  }
}
