package io.entrain.config.upgrade;

import java.util.Set;

/** Says which releases have made networks by the method of today. */
public final class EarlierMethods {
  /** The earlier releases whose initialisations, fits and scores are those of this one. A change of the method empties this set. */
  private static final Set<String> AS_TODAY = Set.of();

  private EarlierMethods() {}

  /** Whether the results of a network of an earlier release, such as {@code 0.8.0}, can be averaged with those of this one. */
  public static boolean isAsToday(String version) {
    return AS_TODAY.contains(version);
  }
}
