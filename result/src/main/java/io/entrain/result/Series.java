package io.entrain.result;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.engine.linalg.Vectors;
import io.entrain.perturbation.Estimate;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;

/**
 * Something that a panel shows. Arrays that its kind does not use are empty, and NaN leaves a gap.
 *
 * @param label its entry in the legend; empty: it has none
 * @param colour one of the {@link Colours}
 * @param widthPt the width of a line, in points
 * @param lower the lower edge of a band. Around a line, the band is paler than the line
 * @param cells the values of a heat map, from 0 to 1, as [row][column] from the top left
 */
public record Series(
    Kind kind, String label, String colour, double widthPt, double[] x, double[] y, double[] lower, double[] upper, double[][] cells) {

  private static final double LINE_PT = 0.9;
  private static final double THIN_PT = 0.4;
  private static final double DASHED_PT = 0.5;
  private static final int MAX_POINTS_ON_LINE = 40;
  private static final double[] NONE = {};

  /** How a series is drawn. */
  public enum Kind {
    LINE,
    DASHED_LINE,
    LINE_WITH_POINTS,
    POINTS,
    /** The area between {@code lower} and {@code upper}. Bars and histograms are bands, too. */
    BAND,
    /** A dashed vertical line at each {@code x}. */
    MARKS,
    /** A shade between two values of {@code x}, behind everything else. */
    SPAN,
    /** Cells that fill the panel. */
    HEAT_MAP,
    /** Cells with values from -1 to 1, in blue and red. */
    SIGNED_MAP
  }

  private Series(Kind kind, String label, String colour, double widthPt, double[] x, double[] y) {
    this(kind, label, colour, widthPt, x, y, NONE, NONE, new double[0][]);
  }

  public static Series line(String label, String colour, double[] x, double[] y) {
    return new Series(Kind.LINE, label, colour, LINE_PT, x, y);
  }

  /** A line through means, within the band of their standard errors. */
  public static Series line(String label, String colour, double[] x, List<Estimate> y) {
    return line(label, colour, x, Estimate.means(y)).withErrors(Estimate.errors(y));
  }

  /** A vertical line of one standard error to both sides of each mean. */
  public static Series errorBars(String colour, double[] x, List<Estimate> y) {
    double[] ends = y.stream().flatMapToDouble(each -> DoubleStream.of(each.mean() - each.error(), each.mean() + each.error(), Double.NaN))
        .toArray();
    return line("", colour, Vectors.of(ends.length, i -> x[i / 3]), ends);
  }

  /** A straight line between two points. */
  public static Series segment(String label, String colour, double x1, double y1, double x2, double y2) {
    return line(label, colour, new double[] {x1, x2}, new double[] {y1, y2});
  }

  /** A horizontal line over the whole axis {@code x}. */
  public static Series level(String label, String colour, Axis x, double y) {
    return segment(label, colour, x.lower(), y, x.upper(), y);
  }

  public static Series points(String label, String colour, double[] x, double[] y) {
    return new Series(Kind.POINTS, label, colour, LINE_PT, x, y);
  }

  /** A line through measurements, which shows its points if there are few. */
  public static Series measurements(String label, String colour, double[] x, double[] y) {
    return new Series(x.length <= MAX_POINTS_ON_LINE ? Kind.LINE_WITH_POINTS : Kind.LINE, label, colour, LINE_PT, x, y);
  }

  public static Series band(String label, String colour, double[] x, double[] lower, double[] upper) {
    return new Series(Kind.BAND, label, colour, LINE_PT, x, NONE).within(lower, upper);
  }

  /** A horizontal bar in a row of an axis with names. {@code thickness}: in rows. */
  public static Series bar(String label, String colour, double from, double to, int row, double thickness) {
    double top = row - thickness / 2;
    double bottom = row + thickness / 2;
    return band(label, colour, new double[] {from, to}, new double[] {top, top}, new double[] {bottom, bottom});
  }

  public static Series marks(String label, double... x) {
    return new Series(Kind.MARKS, label, Colours.DARK_GREY, DASHED_PT, x, NONE);
  }

  public static Series span(String label, double from, double to) {
    return new Series(Kind.SPAN, label, Colours.SHADE, LINE_PT, new double[] {from, to}, NONE);
  }

  /** {@code label}: what the colours from 0 to 1 mean. */
  public static Series heatMap(String label, double[][] cells) {
    return new Series(Kind.HEAT_MAP, label, Colours.BLACK, LINE_PT, NONE, NONE, NONE, NONE, cells);
  }

  /** {@code label}: what the colours from -1 to 1 mean. */
  public static Series signedMap(String label, double[][] cells) {
    return new Series(Kind.SIGNED_MAP, label, Colours.BLACK, LINE_PT, NONE, NONE, NONE, NONE, cells);
  }

  public Series within(double[] lowerEdge, double[] upperEdge) {
    return new Series(kind, label, colour, widthPt, x, y, lowerEdge, upperEdge, cells);
  }

  public Series withErrors(double[] errors) {
    return within(Vectors.difference(y, errors), Vectors.of(y.length, i -> y[i] + errors[i]));
  }

  public Series withColour(String other) {
    return new Series(kind, label, other, widthPt, x, y, lower, upper, cells);
  }

  public Series withWidth(double points) {
    return new Series(kind, label, colour, points, x, y, lower, upper, cells);
  }

  public Series thin() {
    return withWidth(THIN_PT);
  }

  public Series dashed() {
    return new Series(Kind.DASHED_LINE, label, colour, DASHED_PT, x, y, lower, upper, cells);
  }

  /** JSON has single precision, which is enough for a figure, and null in place of NaN. */
  @JsonValue
  ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("kind", kind.name().toLowerCase(Locale.ROOT)).put("label", label)
        .put("colour", colour).put("width_pt", widthPt);
    add(json.putArray("x"), x);
    add(json.putArray("y"), y);
    add(json.putArray("lower"), lower);
    add(json.putArray("upper"), upper);
    ArrayNode rows = json.putArray("cells");
    for (double[] row : cells) {
      add(rows.addArray(), row);
    }
    return json;
  }

  private static void add(ArrayNode array, double[] values) {
    for (double value : values) {
      array.add(Double.isFinite(value) ? Float.valueOf((float) value) : null);
    }
  }
}
