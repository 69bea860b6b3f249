package io.entrain.cli.plot;

import io.entrain.engine.linalg.Vectors;
import io.entrain.result.Panel;
import io.entrain.result.Series;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.AffineTransform;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;

/** Tables of numbers as colours, from pale to dark, which also differ in grey and for colour-blind readers. */
final class HeatMap {
  /** Colours from 0 to 1, in equal steps. */
  private static final List<Color> COLOURS =
      IntStream.of(0xFFFFE5, 0xFFF0AE, 0xFED976, 0xFDAE49, 0xF6792A, 0xDB4A1B, 0xA92A24, 0x6B1530, 0x2D0A2E).mapToObj(Color::new).toList();

  /** Colours from -1 to 1. The middle is grey, so that a small value differs from a missing one. */
  private static final List<Color> SIGNED_COLOURS =
      IntStream.of(0x053061, 0x2166AC, 0x67A9CF, 0xD8D8D8, 0xEF8A62, 0xB2182B, 0x67001F).mapToObj(Color::new).toList();

  /** The number of colours in the sample of a legend. */
  private static final int SAMPLE_STEPS = 40;

  /** Cells are enlarged to at least so many pixels in all, because some programs blur small images. */
  private static final int LEAST_PIXELS = 600;

  private HeatMap() {}

  /** Fills the axes of a panel with its heat map, if it has one. */
  static void draw(Panel panel, Graphics2D canvas, Rectangle2D axes) {
    panel.series().stream().filter(series -> series.cells().length > 0)
        .forEach(series -> draw(series.cells(), series.kind(), canvas, axes));
  }

  /** Fills an area of a legend with all colours of a kind of map. */
  static void drawScale(Series.Kind kind, Graphics2D canvas, Rectangle2D area) {
    double lowest = kind == Series.Kind.SIGNED_MAP ? -1 : 0;
    draw(new double[][] {Vectors.of(SAMPLE_STEPS, step -> lowest + (1 - lowest) * step / (SAMPLE_STEPS - 1.0))}, kind, canvas, area);
  }

  /** {@code cells}: [row][column] from the top left. NaN stays white. */
  private static void draw(double[][] cells, Series.Kind kind, Graphics2D canvas, Rectangle2D area) {
    BufferedImage image =
        image(cells, kind == Series.Kind.SIGNED_MAP ? value -> between(SIGNED_COLOURS, (value + 1) / 2) : HeatMap::colour);
    AffineTransform place = AffineTransform.getTranslateInstance(area.getX(), area.getY());
    place.scale(area.getWidth() / image.getWidth(), area.getHeight() / image.getHeight());
    canvas.drawImage(image, place, null);
  }

  private static BufferedImage image(double[][] values, DoubleFunction<Color> colour) {
    int columns = values[0].length;
    int cellWidth = Math.ceilDiv(LEAST_PIXELS, columns);
    int cellHeight = values.length == 1 ? 1 : Math.ceilDiv(LEAST_PIXELS, values.length);
    BufferedImage image = new BufferedImage(columns * cellWidth, values.length * cellHeight, BufferedImage.TYPE_INT_RGB);
    int[] line = new int[image.getWidth()];
    for (int row = 0; row < values.length; row++) {
      for (int column = 0; column < columns; column++) {
        Arrays.fill(line, column * cellWidth, (column + 1) * cellWidth, colour.apply(values[row][column]).getRGB());
      }
      for (int y = row * cellHeight; y < (row + 1) * cellHeight; y++) {
        image.getRaster().setDataElements(0, y, line.length, 1, line);
      }
    }
    return image;
  }

  /** The colour of a value from 0 to 1; higher values have that of 1. */
  static Color colour(double value) {
    return between(COLOURS, value);
  }

  private static Color between(List<Color> colours, double value) {
    if (Double.isNaN(value)) {
      return Color.WHITE;
    }
    double position = Math.clamp(value, 0, 1) * (colours.size() - 1);
    int below = Math.min((int) position, colours.size() - 2);
    return Theme.mixed(colours.get(below), colours.get(below + 1), position - below);
  }
}
