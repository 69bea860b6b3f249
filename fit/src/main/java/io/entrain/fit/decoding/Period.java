package io.entrain.fit.decoding;

import io.entrain.attributes.AttributeTable;

/** A window of time. Both ends are rounded to a nanosecond, so that sums of times stay equal to the times that people write. */
public record Period(double fromS, double toS) {
  private static final double TICKS_PER_S = 1e9;

  public Period {
    fromS = rounded(fromS);
    toS = rounded(toS);
  }

  static double rounded(double timeS) {
    return Math.round(timeS * TICKS_PER_S) / TICKS_PER_S;
  }

  boolean contains(Period other) {
    return other.fromS >= fromS && other.toS <= toS;
  }

  Period plus(double offsetS) {
    return new Period(fromS + offsetS, toS + offsetS);
  }

  /** Such as {@code -0.2 to 0 s}. */
  public String text() {
    return AttributeTable.cell(fromS) + " to " + AttributeTable.cell(toS) + " s";
  }
}
