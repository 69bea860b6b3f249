package io.entrain.perturbation;

import io.entrain.training.readout.Readout;
import java.util.BitSet;
import java.util.Optional;

/** Fits the decoder of a recording again, without the units that a perturbation acts on. */
@FunctionalInterface
public interface SparedReadouts {
  /** For a network whose decoder cannot be fitted again. */
  SparedReadouts NONE = _ -> Optional.empty();

  /** A decoder with the times and channels of the stored one that gives these neurons no weight; empty if no unit is spared. */
  Optional<Readout> without(BitSet perturbed);

  /** A clause that says why {@link #without} is empty. */
  default String whyNone() {
    return "no unit is spared";
  }
}
