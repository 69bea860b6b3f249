package io.entrain.training.experiment;

import java.util.Optional;

/**
 * Which neurons of a network with recorded targets learn. Conditions refer to the columns of {@link NeuronAttributes}.
 *
 * @param trainOnly condition on the neurons that have a target; empty: all whose activity was recorded
 * @param heldOut condition on neurons that have none although their activity was recorded, or a percentage; empty: none
 * @param embedded whether the recorded neurons are matched by rate to some of the excitatory neurons of a larger network
 */
public record NeuronChoice(Optional<String> trainOnly, Optional<String> heldOut, boolean embedded) {
  /** All neurons whose activity was recorded. */
  public static final NeuronChoice ALL = new NeuronChoice(Optional.empty(), Optional.empty());

  /** For a network whose neurons are not matched by rate. */
  public NeuronChoice(Optional<String> trainOnly, Optional<String> heldOut) {
    this(trainOnly, heldOut, false);
  }

  boolean isAll() {
    return trainOnly.isEmpty() && heldOut.isEmpty() && !embedded;
  }
}
