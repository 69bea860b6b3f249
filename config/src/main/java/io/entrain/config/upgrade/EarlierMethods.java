package io.entrain.config.upgrade;

import java.util.Set;
import java.util.function.BooleanSupplier;

/** Says which releases have made networks by the method of today. */
public final class EarlierMethods {
  /** The earlier releases whose initialisations, fits and scores are those of this one. A change of the method empties both sets. */
  private static final Set<String> AS_TODAY = Set.of("0.8.0");

  /** Those of them whose networks with pulses differ all the same: their fits had no trial currents, and a shorter training. */
  private static final Set<String> WITH_OTHER_PULSES = Set.of("0.8.0");

  private EarlierMethods() {}

  /** Whether the results of a network of an earlier release, such as {@code 0.8.0}, can be averaged with those of this one. */
  public static boolean isAsToday(String version, BooleanSupplier hasPulses) {
    return AS_TODAY.contains(version) && !(WITH_OTHER_PULSES.contains(version) && hasPulses.getAsBoolean());
  }
}
