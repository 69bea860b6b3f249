package io.entrain.cli.plot;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.result.Colours;
import java.awt.Color;
import java.awt.color.ColorSpace;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ThemeTest {
  /** A difference of colours in CIELAB that is seen at a glance, also in thin lines. */
  private static final double CLEAR = 15;

  /** How a reader sees linear RGB, as the rows of a matrix (Machado, Oliveira and Fernandes, 2009). */
  @ParameterizedTest
  @CsvSource({
    "normal sight, 1 0 0 0 1 0 0 0 1",
    "without L cones, 0.152286 1.052583 -0.204868 0.114503 0.786281 0.099216 -0.003882 -0.048116 1.051998",
    "without M cones, 0.367322 0.860646 -0.227968 0.280085 0.672501 0.047413 -0.011820 0.042940 0.968881"
  })
  void shouldGiveAreasColoursThatDifferForAllReaders(String sight, String rows) {
    double[] matrix = Arrays.stream(rows.split(" ", -1)).mapToDouble(Double::parseDouble).toArray();
    for (int area = 0; area < Colours.GROUPS.size(); area++) {
      double[] seen = seen(Color.decode(Colours.group(area)), matrix);
      assertThat(distance(seen, seen(Color.BLACK, matrix))).as("%s, area %d and black", sight, area).isGreaterThan(CLEAR);
      for (int other = 0; other < area; other++) {
        assertThat(distance(seen, seen(Color.decode(Colours.group(other)), matrix))).as("%s, areas %d and %d", sight, area, other)
            .isGreaterThan(CLEAR);
      }
    }
  }

  private static double distance(double[] one, double[] other) {
    return Math.hypot(Math.hypot(one[0] - other[0], one[1] - other[1]), one[2] - other[2]);
  }

  /** Coordinates in CIELAB. */
  private static double[] seen(Color colour, double[] matrix) {
    float[] linear = colour.getColorComponents(ColorSpace.getInstance(ColorSpace.CS_LINEAR_RGB), null);
    double[] rgb = new double[3];
    for (int row = 0; row < 3; row++) {
      rgb[row] = Math.clamp(matrix[3 * row] * linear[0] + matrix[3 * row + 1] * linear[1] + matrix[3 * row + 2] * linear[2], 0, 1);
    }
    double x = root((0.4124 * rgb[0] + 0.3576 * rgb[1] + 0.1805 * rgb[2]) / 0.9505);
    double y = root(0.2126 * rgb[0] + 0.7152 * rgb[1] + 0.0722 * rgb[2]);
    double z = root((0.0193 * rgb[0] + 0.1192 * rgb[1] + 0.9505 * rgb[2]) / 1.089);
    return new double[] {116 * y - 16, 500 * (x - y), 200 * (y - z)};
  }

  private static double root(double value) {
    return value > 0.008856 ? Math.cbrt(value) : 7.787 * value + 16.0 / 116;
  }
}
