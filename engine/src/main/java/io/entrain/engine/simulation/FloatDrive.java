// Template: the double-precision twin is generated from this file.
package io.entrain.engine.simulation;

import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.network.NeuronRange;

/** What a {@link NeuronPerturbation} adds to the external input of a partition. */
final class FloatDrive {
  private final NeuronPerturbation perturbation;
  private final float[] drive;
  private final float[] driven;

  FloatDrive(NeuronPerturbation perturbation, NeuronRange range) {
    this.perturbation = perturbation;
    FloatNeuronArrays arrays = new FloatNeuronArrays(range);
    drive = arrays.of(neuron -> perturbation.drive()[neuron]);
    driven = arrays.zeros();
  }

  /** Returns the external input in a step, in the layout of {@link FloatNeuronArrays}; valid until the next call. */
  float[] add(int step, float[] external) {
    if (!perturbation.acts(step)) {
      return external;
    }
    for (int i = 0; i < driven.length; i++) {
      driven[i] = external[i] + drive[i];
    }
    return driven;
  }
}
