package io.entrain.result.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.engine.linalg.Vectors;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A curve, as the page draws it. */
final class Series {
  private static final MathContext DIGITS = new MathContext(4);

  /** Points of a curve. A screen shows fewer. */
  private static final int MOST = 2000;

  /** So many times the points that are shown may be collected before they are thinned. */
  private static final int MAX_SURPLUS = 4;

  private final int maxPoints;
  private List<double[]> points = new ArrayList<>();

  Series() {
    this(MOST);
  }

  /** {@code maxPoints}: at most so many points are shown, if this is less than a screen needs. */
  Series(int maxPoints) {
    this.maxPoints = Math.clamp(maxPoints, 2, MOST);
  }

  /** Adds a point; values that are not finite are left out. {@code x}: larger than those before. */
  void add(int x, double y) {
    if (Double.isFinite(y)) {
      points.add(new double[] {x, y});
    }
    if (points.size() > MAX_SURPLUS * maxPoints) {
      points = thinned();
    }
  }

  /** Two arrays {@code x} and {@code y}. Of a long curve, they have the lowest and the highest point of each of many equal parts. */
  ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode x = json.putArray("x");
    ArrayNode y = json.putArray("y");
    for (double[] point : thinned()) {
      x.add((int) point[0]);
      y.add(number(point[1]));
    }
    return json;
  }

  private List<double[]> thinned() {
    if (points.size() <= maxPoints) {
      return points;
    }
    List<double[]> kept = new ArrayList<>();
    // Parts whose width is a power of two contain those of earlier calls, so thinning in between does not change the result.
    long width = 1;
    while (part(points.size() - 1, width) - part(0, width) >= maxPoints / 2) {
      width *= 2;
    }
    int to = 0;
    while (to < points.size()) {
      int from = to;
      while (to < points.size() && part(to, width) == part(from, width)) {
        to++;
      }
      int lowest = from;
      int highest = from;
      for (int i = from; i < to; i++) {
        lowest = points.get(i)[1] < points.get(lowest)[1] ? i : lowest;
        highest = points.get(i)[1] > points.get(highest)[1] ? i : highest;
      }
      kept.add(points.get(Math.min(lowest, highest)));
      if (lowest != highest) {
        kept.add(points.get(Math.max(lowest, highest)));
      }
    }
    return kept;
  }

  private long part(int point, long width) {
    return (long) points.get(point)[0] / width;
  }

  /** A number with the digits that a figure needs; null if it is not finite. */
  static @Nullable BigDecimal number(double value) {
    return Double.isFinite(value) ? new BigDecimal(value).round(DIGITS).stripTrailingZeros() : null;
  }

  /** A number that the page prints. Rounded twice, it could differ from that in the terminal. Null if it is not finite. */
  static @Nullable BigDecimal unrounded(double value) {
    return Double.isFinite(value) ? BigDecimal.valueOf(value).stripTrailingZeros() : null;
  }

  /** Numbers with the digits that a figure needs. */
  static ArrayNode numbers(double[] values) {
    ArrayNode array = JsonNodeFactory.instance.arrayNode(values.length);
    for (double value : values) {
      array.add(number(value));
    }
    return array;
  }

  /** The means in so many consecutive parts, which are at most as many as the values. */
  static double[] binned(double[] values, int parts) {
    return Vectors.of(
        parts,
        part -> Arrays.stream(values, part * values.length / parts, (part + 1) * values.length / parts).average().orElse(Double.NaN));
  }
}
