package io.entrain.recordings;

import java.util.Locale;

/** What the rows of a signal mean, and so what it is between them. */
public enum SignalKind {
  SMOOTH("a smooth series"),
  HELD("a held value"),
  RADIANS("an angle in radians"),
  DEGREES("an angle in degrees"),
  INTERVALS("intervals"),
  EVENTS("events");

  private final String text;

  SignalKind(String text) {
    this.text = text;
  }

  /** What sentences call it. */
  public String text() {
    return text;
  }

  /** What options call it. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  public boolean isAngle() {
    return turn() > 0;
  }

  /** A full turn of an angle; 0 for other kinds. */
  public double turn() {
    return this == RADIANS ? 2 * Math.PI : this == DEGREES ? 360 : 0;
  }
}
