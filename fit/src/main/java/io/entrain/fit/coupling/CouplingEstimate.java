package io.entrain.fit.coupling;

import java.util.Optional;

/** Whether a recording determines couplings, and which. */
public sealed interface CouplingEstimate {
  /** The recording determines couplings. */
  record Determined(Couplings couplings) implements CouplingEstimate {}

  /**
   * The recording does not determine couplings.
   *
   * @param reason a clause such as "it has fewer than 10 trials"
   */
  record NotDetermined(String reason) implements CouplingEstimate {}

  /** The couplings, if the recording determines them. */
  default Optional<Couplings> ifDetermined() {
    return this instanceof Determined(Couplings couplings) ? Optional.of(couplings) : Optional.empty();
  }
}
