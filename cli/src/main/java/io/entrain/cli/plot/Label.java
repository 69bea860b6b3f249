package io.entrain.cli.plot;

import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.geom.AffineTransform;
import java.util.List;
import java.util.stream.IntStream;

/** A line of text that is positioned by its vertical centre. */
record Label(String text, Font font) {
  private static final int BOX = 0x25A1;
  private static final String ELLIPSIS = "\u2026";

  /** Users' labels may have line breaks and tabs, which become spaces, and other characters for which the font has no glyph. */
  Label {
    text = text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " ").codePoints().map(character -> font.canDisplay(character) ? character : BOX)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString();
  }

  /** A text in the font of axis labels, shortened to this width. */
  static Label within(String text, double width, Graphics2D canvas) {
    return new Label(text, Typeface.size(Theme.LABEL_FONT)).within(width, canvas);
  }

  double width(Graphics2D canvas) {
    return font.getStringBounds(text, canvas.getFontRenderContext()).getWidth();
  }

  /** This text, without a part in its middle if it is wider than {@code width}. */
  Label within(double width, Graphics2D canvas) {
    Label shorter = this;
    for (int kept = text.length() - 1; kept > 2 && shorter.width(canvas) > width; kept--) {
      int head = (kept + 1) / 2;
      shorter = new Label(text.substring(0, head) + ELLIPSIS + text.substring(text.length() - kept + head), font);
    }
    return shorter;
  }

  /**
   * This text in one line, or in two if it is wider than {@code width}: after a comma, if both parts then fit, or else between words, but
   * not beside an equals sign. The second line is shortened if it is still too wide.
   */
  List<Label> lines(double width, Graphics2D canvas) {
    if (width(canvas) <= width) {
      return List.of(this);
    }
    List<List<Label>> splits =
        IntStream.range(1, text.length()).map(i -> text.length() - i).filter(this::isBreak)
            .mapToObj(end -> List.of(new Label(text.substring(0, end), font), new Label(text.substring(end + 1), font)))
            .filter(lines -> lines.getFirst().width(canvas) <= width).toList();
    return splits.stream().filter(lines -> lines.getFirst().text.endsWith(",") && lines.getLast().width(canvas) <= width).findFirst()
        .or(() -> splits.stream().findFirst())
        .map(lines -> List.of(lines.getFirst(), lines.getLast().within(width, canvas)))
        .orElseGet(() -> List.of(within(width, canvas)));
  }

  private boolean isBreak(int position) {
    return text.charAt(position) == ' ' && text.charAt(position - 1) != '=' && !text.startsWith("=", position + 1);
  }

  /** Draws the text from {@code left} to the right, vertically centred on {@code middle}. */
  void drawFrom(Graphics2D canvas, double left, double middle) {
    if (text.isEmpty()) {
      return;
    }
    canvas.setFont(font);
    canvas.setPaint(Color.BLACK);
    canvas.drawString(text, (float) left, (float) (middle + halfHeight(canvas)));
  }

  /** Draws the text centred on a point. */
  void drawCentred(Graphics2D canvas, double x, double y) {
    drawFrom(canvas, x - width(canvas) / 2, y);
  }

  /** Draws the text centred on a point and rotated by 90 degrees, reading upwards. */
  void drawUpwards(Graphics2D canvas, double x, double y) {
    AffineTransform upright = canvas.getTransform();
    canvas.rotate(-Math.PI / 2, x, y);
    drawCentred(canvas, x, y);
    canvas.setTransform(upright);
  }

  /** Half the height of a capital letter: the distance from the centre of the line to its baseline. */
  private double halfHeight(Graphics2D canvas) {
    return font.createGlyphVector(canvas.getFontRenderContext(), "H").getVisualBounds().getHeight() / 2;
  }
}
