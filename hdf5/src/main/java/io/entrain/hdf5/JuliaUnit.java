package io.entrain.hdf5;

import java.util.Map;
import java.util.Optional;

/**
 * A physical unit of the Julia package Unitful.
 *
 * @param decimalExponent the unit is this power of ten times the SI unit
 * @param timeExponent power of the second, if the base units are second, volt and ampere
 */
public record JuliaUnit(double decimalExponent, double timeExponent) {
  /** The unit of plain numbers. */
  public static final JuliaUnit NONE = new JuliaUnit(0, 0);

  private static final Map<String, Integer> TIME_EXPONENTS =
      Map.of("Second", 1, "Hertz", -1, "Farad", 1, "Coulomb", 1, "Volt", 0, "Ampere", 0, "Ohm", 0, "Siemens", 0);

  /**
   * This unit times a power of another one; empty if that one is unknown.
   *
   * @param name as Unitful calls it, such as {@code Second}
   * @param prefix decimal exponent of its prefix, such as -3 for milli
   */
  public Optional<JuliaUnit> times(String name, double prefix, double power) {
    return Optional.ofNullable(TIME_EXPONENTS.get(name))
        .map(time -> new JuliaUnit(decimalExponent + prefix * power, timeExponent + time * power));
  }

  /** Converts a number to SI units. */
  public double toSi(double value) {
    return scaled(value, decimalExponent);
  }

  /** Converts a number to the base units millisecond, volt and ampere. */
  public double toMilliseconds(double value) {
    return scaled(value, decimalExponent + 3 * timeExponent);
  }

  /** Negative powers of ten are not exact in binary, so that 300 times 0.001 would not be 0.3. */
  private static double scaled(double value, double exponent) {
    return exponent < 0 ? value / StrictMath.pow(10, -exponent) : value * StrictMath.pow(10, exponent);
  }
}
