package io.entrain.engine.simulation;

import io.entrain.network.NeuronRange;

/** The external stimulus of a condition, which is the same in all of its trials. */
@FunctionalInterface
public interface StimulusSource {
  /** Returns the stimulus of some of the neurons, for one trial. */
  StimulusRows rows(NeuronRange range);
}
