package io.entrain.plot;

import java.awt.Color;
import java.awt.image.BufferedImage;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;

/** Tables of numbers as colours, from pale to dark, which also differ in grey and for colour-blind readers. */
final class HeatMap {
  /** Colours from 0 to 1, in equal steps. */
  private static final List<Color> COLOURS =
      IntStream.of(0xFFFFE5, 0xFFF0AE, 0xFED976, 0xFDAE49, 0xF6792A, 0xDB4A1B, 0xA92A24, 0x6B1530, 0x2D0A2E).mapToObj(Color::new).toList();

  /** Cells are enlarged to at least so many pixels in all, because some programs blur small images. */
  private static final int LEAST_PIXELS = 600;

  private HeatMap() {}

  /**
   * A panel filled with the cells of a table; the first row is at the top.
   *
   * @param values from 0 to 1, [row][column]; NaN stays white
   */
  static PanelGrid.Panel panel(String title, double[][] values, NiceScale x, NiceScale y) {
    XYPlot plot = Theme.withAxes(Theme.plot(), x, y);
    plot.getRangeAxis().setInverted(true);
    // A plot draws marks only if it has a renderer.
    plot.setRenderer(new XYLineAndShapeRenderer());
    return new PanelGrid.Panel(title, null, plot, image(values), 1);
  }

  private static BufferedImage image(double[][] values) {
    int columns = values[0].length;
    int cellWidth = Math.ceilDiv(LEAST_PIXELS, columns);
    int cellHeight = Math.ceilDiv(LEAST_PIXELS, values.length);
    BufferedImage image = new BufferedImage(columns * cellWidth, values.length * cellHeight, BufferedImage.TYPE_INT_RGB);
    int[] line = new int[image.getWidth()];
    for (int row = 0; row < values.length; row++) {
      for (int column = 0; column < columns; column++) {
        Arrays.fill(line, column * cellWidth, (column + 1) * cellWidth, colour(values[row][column]).getRGB());
      }
      for (int y = row * cellHeight; y < (row + 1) * cellHeight; y++) {
        image.getRaster().setDataElements(0, y, line.length, 1, line);
      }
    }
    return image;
  }

  /** The colour of a value from 0 to 1; higher values have that of 1. */
  static Color colour(double value) {
    if (Double.isNaN(value)) {
      return Theme.WHITE;
    }
    double position = Math.clamp(value, 0, 1) * (COLOURS.size() - 1);
    int below = Math.min((int) position, COLOURS.size() - 2);
    double part = position - below;
    Color from = COLOURS.get(below);
    Color to = COLOURS.get(below + 1);
    return new Color(
        mixed(from.getRed(), to.getRed(), part), mixed(from.getGreen(), to.getGreen(), part), mixed(from.getBlue(), to.getBlue(), part));
  }

  private static int mixed(int from, int to, double part) {
    return (int) Math.round(from + part * (to - from));
  }
}
