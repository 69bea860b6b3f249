package io.entrain.config.expression;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Units that can follow a number. */
final class Units {
  /** {@code factor} &times; 10 to the power of {@code exponent}, in the {@linkplain Dimension#unit unit} of the dimension. */
  private record Unit(int factor, int exponent, Dimension dimension) {}

  private static final Map<String, Integer> PREFIXES = Map.of("p", -12, "n", -9, "u", -6, "m", -3, "", 0, "k", 3, "M", 6, "G", 9);

  /** Those of all parameters of the network. */
  static final Units OF_TIME = new Units()
      .add("s", 3, Dimension.TIME, "n", "u", "m", "")
      .add("Hz", -3, Dimension.RATE, "", "k");

  /** Those in the equations of a cell. */
  static final Units OF_CELLS = new Units()
      .add("V", 3, Dimension.POTENTIAL, "u", "m", "")
      .add("A", 12, Dimension.CURRENT, "p", "n", "u", "m", "")
      .add("S", 9, Dimension.CONDUCTANCE, "p", "n", "u", "m", "")
      .add("F", 12, Dimension.CAPACITANCE, "p", "n", "u", "")
      .add("ohm", -9, Dimension.RESISTANCE, "", "k", "M", "G");

  static {
    OF_TIME.units.put("min", new Unit(6, 4, Dimension.TIME));
    OF_CELLS.units.putAll(OF_TIME.units);
  }

  private final Map<String, Unit> units = new TreeMap<>();

  private Units() {}

  /** Adds a unit with these prefixes. The prefix u can also be the micro sign, or the Greek letter mu. */
  private Units add(String name, int exponent, Dimension dimension, String... prefixes) {
    for (String prefix : prefixes) {
      for (String written : prefix.equals("u") ? List.of("u", "\u00B5", "\u03BC") : List.of(prefix)) {
        units.put(written.concat(name), new Unit(1, exponent + Objects.requireNonNull(PREFIXES.get(prefix)), dimension));
      }
    }
    return this;
  }

  boolean has(String name) {
    return units.containsKey(name);
  }

  /** Whether this is a unit that needs no number. An electrical one of a single letter, such as V, is more likely a misspelled name. */
  boolean standsAlone(String name) {
    return OF_TIME.has(name) || (has(name) && name.length() > 1);
  }

  /**
   * The quantity {@code number} {@code unit}. Rounds once, after the multiplication, so that 100 us, 0.1 ms and 0.0001 s are the same
   * number.
   *
   * @throws NumberFormatException if {@code number} is not a number
   */
  Term of(String number, String unit) {
    Unit known = Objects.requireNonNull(units.get(unit), unit);
    int mark = Math.max(number.indexOf('e'), number.indexOf('E'));
    String mantissa = mark < 0 ? number : number.substring(0, mark);
    int exponent = mark < 0 ? 0 : Integer.parseInt(number.substring(mark + 1));
    String scaled = mantissa + "e" + Math.addExact(exponent, known.exponent);
    double value =
        known.factor == 1
            ? Double.parseDouble(scaled)
            : new BigDecimal(scaled).multiply(BigDecimal.valueOf(known.factor)).doubleValue(); // takes 15 ms to load
    return Term.constant(value, known.dimension);
  }

  /** All names, for messages. */
  String names() {
    return String.join(", ", units.keySet());
  }
}
