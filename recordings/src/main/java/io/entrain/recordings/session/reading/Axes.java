package io.entrain.recordings.session.reading;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The order of the axes of an array. Each is {@link #TRIAL}, {@link #TIME} or {@link #UNIT}. */
public record Axes(List<String> order) {
  public static final String TRIAL = "trial";
  public static final String TIME = "time";
  public static final String UNIT = "unit";

  /** Reads a text such as {@code trials,time,units}. A name that means no axis becomes an empty text. */
  public static Axes of(String text) {
    return new Axes(Stream.of(text.split(",", -1)).map(AxisNames::kind).toList());
  }

  /** The position of an axis; -1 if there is none of this kind. */
  public int position(String kind) {
    return order.indexOf(kind);
  }

  /** The length of an axis. An array without an axis for trials or units has one of them. */
  public int length(String kind, long[] shape) {
    return order.contains(kind) ? Math.toIntExact(shape[position(kind)]) : 1;
  }

  /** The distance between neighbours along an axis, if the last index changes fastest. */
  public int stride(String kind, long[] shape) {
    return Math.toIntExact(Arrays.stream(shape).skip(position(kind) + 1L).reduce(1, Math::multiplyExact));
  }

  @Override
  public String toString() {
    return String.join(",", order);
  }
}
