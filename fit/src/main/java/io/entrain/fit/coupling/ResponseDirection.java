package io.entrain.fit.coupling;

import io.entrain.perturbation.Estimate;
import io.entrain.recordings.Dose.Direction;
import io.entrain.recordings.LocalCircuit;
import java.util.Optional;

/**
 * The direction of a stimulation, as far as it is stated or the rates show it.
 *
 * <p>The rates show it if those of the stimulated neurons change by 3 standard errors. Unless these neurons are given as excitatory, the
 * relative change of the others in their areas must also be below a quarter of theirs in this direction, by 2 standard errors. Whole areas
 * that fall silent count as silenced.
 *
 * @param stated what the user has said
 * @param stimulated the change of the mean rate of the stimulated neurons, as a fraction of their undisturbed rate
 * @param neighbours the same for their {@link LocalCircuit}; empty if there are none
 * @param excitatory whether the stimulated neurons are all given as excitatory
 */
public record ResponseDirection(Optional<Direction> stated, Estimate stimulated, Optional<Estimate> neighbours, boolean excitatory) {
  /**
   * To reverse a response, the neighbours must follow it by at least this fraction. In the paradoxical responses that Sanzeni et al. (2020)
   * recorded, they change about as much as the stimulated neurons, or more.
   */
  private static final double MIN_FOLLOWING = 0.25;

  private static final double STANDARD_ERRORS = 2;

  /** {@code circuit}: with the numbers that the neurons have in the session of the response. */
  public static ResponseDirection of(StimulationResponse response, LocalCircuit circuit) {
    return new ResponseDirection(
        response.stimulation().dose().direction(), response.relativeChange(circuit.stimulated()),
        circuit.neighbours().length == 0 ? Optional.empty() : Optional.of(response.relativeChange(circuit.neighbours())),
        circuit.cellType() > 0);
  }

  /** The direction in which the rates of the stimulated neurons change; empty if this may be noise. */
  public Optional<Direction> ofRates() {
    return stimulated.isBeyondErrors() ? Direction.of(stimulated.mean()) : Optional.empty();
  }

  /** The stated direction, or else that of the rates if the response cannot be paradoxical; empty if it is in doubt. */
  public Optional<Direction> known() {
    return stated.or(() -> ofRates().filter(_ -> excitatory || neighbours.filter(this::mayFollow).isEmpty()));
  }

  /** Whether the rates change against the stated direction. */
  public boolean isParadoxical() {
    return stated.isPresent() && ofRates().isPresent() && !stated.equals(ofRates());
  }

  private boolean mayFollow(Estimate others) {
    double inSameDirection = Math.signum(stimulated.mean()) * others.mean() + STANDARD_ERRORS * others.error();
    return inSameDirection >= MIN_FOLLOWING * Math.abs(stimulated.mean());
  }
}
