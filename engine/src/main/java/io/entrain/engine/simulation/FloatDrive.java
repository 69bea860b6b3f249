// Template: the double-precision twin is generated from this file.
package io.entrain.engine.simulation;

import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.network.NeuronRange;

/** What a {@link NeuronPerturbation} adds to the external input of a partition. */
final class FloatDrive {
  private final NeuronPerturbation perturbation;
  private final NeuronRange range;
  private final float[] drive;
  private final float[] driven;

  /** The row of the perturbation whose currents {@link #drive} has. */
  private int row = -1;

  /** Whether any of these currents is not 0. */
  private boolean drives;

  FloatDrive(NeuronPerturbation perturbation, NeuronRange range) {
    this.perturbation = perturbation;
    this.range = range;
    FloatNeuronArrays arrays = new FloatNeuronArrays(range);
    drive = arrays.zeros();
    driven = arrays.zeros();
  }

  /** Returns the external input in a step, in the layout of {@link FloatNeuronArrays}; valid until the next call. */
  float[] add(int step, float[] external) {
    if (!perturbation.acts(step)) {
      return external;
    }
    if (perturbation.row(step) != row) {
      row = perturbation.row(step);
      drives = false;
      for (int i = 0; i < range.size(); i++) {
        drive[FloatNeuronArrays.BEGIN + i] = (float) perturbation.current(row, range.from() + i);
        drives |= drive[FloatNeuronArrays.BEGIN + i] != 0;
      }
    }
    return drives ? addTo(external) : external;
  }

  private float[] addTo(float[] external) {
    for (int i = 0; i < driven.length; i++) {
      driven[i] = external[i] + drive[i];
    }
    return driven;
  }
}
