package io.entrain.config.expression;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Advice for names that the equations of Brian2 have, and those of a cell model do not. They are no misspellings. */
final class BrianNames {
  private static final Map<String, String> SYMBOLS =
      Map.of("volt", "V", "amp", "A", "ampere", "A", "siemens", "S", "farad", "F", "second", "s", "hertz", "Hz");
  private static final Pattern UNIT = Pattern.compile("([pnumk]?)(" + String.join("|", SYMBOLS.keySet()) + ")");

  private BrianNames() {}

  /** The end of a message about a name that is not defined; empty if Brian2 does not define it either. */
  static Optional<String> advice(String name) {
    Matcher unit = UNIT.matcher(name);
    if (unit.matches()) {
      String symbol = unit.group(1) + SYMBOLS.get(unit.group(2));
      return Optional.of(Units.OF_CELLS.has(symbol) ? "; write this unit as (1 " + symbol + ")" : "; units are " + Units.OF_CELLS.names());
    } else if (name.matches("xi(_\\w+)?")) {
      return Optional.of("; equations have no noise, so leave out this term, and set the noise of the network with sig");
    } else if (name.equals("t")) {
      return Optional.of("; for the time in the trial, add the state variable t = 0 ms, and the line dt/dt = 1");
    }
    return Optional.empty();
  }
}
