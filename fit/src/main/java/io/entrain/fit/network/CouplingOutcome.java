package io.entrain.fit.network;

/** What can happen to the couplings of a recording in a fit. Each outcome comes with a warning, and is stored in the plan. */
public enum CouplingOutcome {
  /** The single trials of at least one session do not determine couplings. */
  NOT_DETERMINED,
  /** Neither couplings nor the user say which neurons are excitatory. */
  SIGNS_UNKNOWN,
  /** The user has set parameters with which a network cannot begin with couplings. */
  PREVENTED_BY_PARAMETERS,
  /** Couplings in feedback loops were weakened, to limit the loop gain. */
  WEAKENED,
  /** Some couplings were removed, because a pilot run missed the responses with them. */
  SOME_REMOVED,
  /** All couplings were removed, because a pilot run missed the responses with them. */
  ALL_REMOVED;

  /** Receives outcomes, each with a sentence for the user. */
  @FunctionalInterface
  public interface Listener {
    Listener NONE = (_, _) -> {};

    void occurred(CouplingOutcome outcome, String message);
  }
}
