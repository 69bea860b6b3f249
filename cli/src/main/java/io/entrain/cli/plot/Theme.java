package io.entrain.cli.plot;

import io.entrain.result.Series;
import io.entrain.result.Series.Kind;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.RenderingHints;
import java.awt.Stroke;
import java.util.Map;

/** The style of all figures. Sizes are in points. */
final class Theme {

  static final float TICK_FONT = 6;
  static final float TITLE_FONT = 6.5f;
  static final float LABEL_FONT = 7.5f;

  /** Rendering hints. All are set, because a chart restores the previous hints and cannot restore one that was not set. */
  static final Map<RenderingHints.Key, Object> HINTS = Map.of(
      RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON,
      RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON,
      RenderingHints.KEY_FRACTIONALMETRICS, RenderingHints.VALUE_FRACTIONALMETRICS_ON,
      RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE,
      RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_NEAREST_NEIGHBOR,
      RenderingHints.KEY_RENDERING, RenderingHints.VALUE_RENDER_QUALITY);

  /** The share of white in the band around a line. */
  private static final double PALENESS = 0.78;

  private Theme() {}

  static Stroke stroke(Series series) {
    float[] dashes = series.kind() == Kind.DASHED_LINE || series.kind() == Kind.MARKS ? new float[] {2, 1.5f} : null;
    return new BasicStroke((float) series.widthPt(), BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 1, dashes, 0);
  }

  /** The colour of the area that a series covers. */
  static Color fill(Series series) {
    Color colour = Color.decode(series.colour());
    return series.kind() == Kind.BAND || series.kind() == Kind.SPAN ? colour : mixed(colour, Color.WHITE, PALENESS);
  }

  /** {@code share}: that of the second colour, from 0 to 1. */
  static Color mixed(Color first, Color second, double share) {
    return new Color(
        mixed(first.getRed(), second.getRed(), share), mixed(first.getGreen(), second.getGreen(), share),
        mixed(first.getBlue(), second.getBlue(), share));
  }

  private static int mixed(int first, int second, double share) {
    return (int) Math.round(first + share * (second - first));
  }
}
