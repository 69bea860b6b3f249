package io.entrain.plot;

import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.List;

/** A page below some lines of text, which say what it cannot be understood without. */
record CaptionedPage(List<String> lines, Figure.Page page) implements Figure.Page {
  private static final double LINE_HEIGHT = 10;
  private static final double MARGIN = 3;

  /** The height that the lines add to the page. */
  double height() {
    return lines.isEmpty() ? 0 : MARGIN + lines.size() * LINE_HEIGHT;
  }

  @Override
  public void draw(Graphics2D canvas, Rectangle2D area) {
    for (int line = 0; line < lines.size(); line++) {
      new Label(lines.get(line), Typeface.size(Theme.LABEL_FONT)).within(area.getWidth() - 2 * MARGIN, canvas)
          .drawCentred(canvas, area.getCenterX(), area.getY() + MARGIN + (line + 0.5) * LINE_HEIGHT);
    }
    page.draw(canvas, new Rectangle2D.Double(area.getX(), area.getY() + height(), area.getWidth(), area.getHeight() - height()));
  }
}
