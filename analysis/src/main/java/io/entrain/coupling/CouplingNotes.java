package io.entrain.coupling;

/** Parts of the warnings about couplings. Stored fits record these decisions only as warnings, so the words must stay as they are. */
public final class CouplingNotes {
  public static final String NOT_DETERMINED = "the recording does not determine couplings between neurons";
  public static final String WEAKENED = "are weakened from a loop gain";
  public static final String GIVEN_UP = "are given up";

  /** Stands before {@link #GIVEN_UP} if no coupling is left. */
  public static final String ALL = "all couplings";

  private CouplingNotes() {}
}
