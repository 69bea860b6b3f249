package io.entrain.cell;

import io.entrain.config.NoiseModel;
import io.entrain.engine.synapse.SynapseConstants;
import java.util.Optional;

/**
 * Constants of all neurons of a network: of their synaptic currents, of their cells and of the noise that they receive.
 *
 * @param refractorySteps refractory period, steps
 * @param noise empty: no noise
 */
public record NeuronConstants(SynapseConstants synapses, CellModel cell, int refractorySteps, Optional<WhiteNoise> noise) {
  public int neurons() {
    return synapses.neurons();
  }

  /** Whether the neurons receive noise of this kind. */
  public boolean hasNoise(NoiseModel model) {
    return noise.filter(white -> white.model() == model).isPresent();
  }
}
