package io.entrain.config.expression;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A physical dimension: twice the powers of ms, mV and pA. Only the equations of cells have the last two. Elsewhere, potentials and
 * currents are in units of the threshold, so they are plain numbers, and charges are times.
 */
public record Dimension(int time, int potential, int current) {
  public static final Dimension NUMBER = ofTime(0);
  public static final Dimension TIME = ofTime(2);
  public static final Dimension RATE = ofTime(-2);
  public static final Dimension DIFFUSION = ofTime(-1);
  static final Dimension POTENTIAL = new Dimension(0, 2, 0);
  static final Dimension CURRENT = new Dimension(0, 0, 2);
  static final Dimension CONDUCTANCE = CURRENT.over(POTENTIAL);
  static final Dimension CAPACITANCE = CONDUCTANCE.times(TIME);
  static final Dimension RESISTANCE = POTENTIAL.over(CURRENT);

  private record Named(Dimension dimension, String name, String unit) {}

  private static final List<Named> NAMED = List.of(
      new Named(NUMBER, "a plain number", ""),
      new Named(TIME, "a time (such as 1 ms)", "ms"),
      new Named(RATE, "a rate (such as 1/ms or 1 Hz)", "1/ms"),
      new Named(DIFFUSION, "a quantity in 1/sqrt(ms)", "1/sqrt(ms)"),
      new Named(POTENTIAL, "a potential (such as 1 mV)", "mV"),
      new Named(CURRENT, "a current (such as 1 pA)", "pA"),
      new Named(CONDUCTANCE, "a conductance (such as 1 nS)", "nS"),
      new Named(CAPACITANCE, "a capacitance (such as 1 pF)", "pF"),
      new Named(RESISTANCE, "a resistance (such as 1 Mohm)", "Gohm"));

  static Dimension ofTime(int halfPowers) {
    return new Dimension(halfPowers, 0, 0);
  }

  Dimension times(Dimension other) {
    return new Dimension(time + other.time, potential + other.potential, current + other.current);
  }

  public Dimension over(Dimension other) {
    return new Dimension(time - other.time, potential - other.potential, current - other.current);
  }

  /** Empty if a power of the result is no multiple of 0.5. */
  Optional<Dimension> power(double exponent) {
    Dimension power = new Dimension((int) (time * exponent), (int) (potential * exponent), (int) (current * exponent));
    boolean exact = power.time == time * exponent && power.potential == potential * exponent && power.current == current * exponent;
    return exact || equals(NUMBER) ? Optional.of(power) : Optional.empty();
  }

  /** The unit of numbers with this dimension; empty for a plain number. */
  public String unit() {
    return named().map(Named::unit).orElseGet(this::product);
  }

  private String product() {
    List<String> factors = new ArrayList<>();
    addFactor(factors, "mV", potential);
    addFactor(factors, "pA", current);
    addFactor(factors, "ms", time);
    return String.join("*", factors).replaceFirst("\\*ms\\^-1$", "/ms");
  }

  private static void addFactor(List<String> factors, String unit, int halfPowers) {
    if (halfPowers != 0) {
      factors.add(halfPowers == 2 ? unit : unit + "^" + ValueText.plain(halfPowers / 2.0));
    }
  }

  private Optional<Named> named() {
    return NAMED.stream().filter(named -> named.dimension.equals(this)).findFirst();
  }

  /** Written out, because the generated method is linked at its first call, which would slow the start of every command. */
  @Override
  public boolean equals(Object other) {
    return other instanceof Dimension that && time == that.time && potential == that.potential && current == that.current;
  }

  @Override
  public int hashCode() {
    return (time * 31 + potential) * 31 + current;
  }

  /** The name for messages. */
  @Override
  public String toString() {
    return named().map(Named::name).orElseGet(() -> "a quantity in " + product());
  }
}
