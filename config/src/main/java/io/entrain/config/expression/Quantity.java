package io.entrain.config.expression;

/**
 * A number with its dimension, which is always a power of time. Potentials and currents are in units of the threshold, so they are plain
 * numbers, and charges are times.
 *
 * @param value the number, in ms to the power of {@code halfPowers / 2}
 * @param halfPowers twice the power of time: 2 for a time, -2 for a rate, 0 for a plain number
 */
public record Quantity(double value, int halfPowers) {
  public static final int NUMBER = 0;
  public static final int TIME = 2;
  public static final int RATE = -2;
  public static final int DIFFUSION = -1;

  static Quantity number(double value) {
    return new Quantity(value, NUMBER);
  }

  /** Name of the dimension, for messages. */
  public String dimension() {
    return dimensionName(halfPowers);
  }

  /** Name of a power of time, for messages. */
  public static String dimensionName(int halfPowers) {
    return Dimension.ofTime(halfPowers).toString();
  }

  /** The unit of ms to the power of {@code halfPowers / 2}; empty for a plain number. */
  public static String unit(int halfPowers) {
    return Dimension.ofTime(halfPowers).unit();
  }
}
