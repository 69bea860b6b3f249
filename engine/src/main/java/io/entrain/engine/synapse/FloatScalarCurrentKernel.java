// Template: the double-precision twin is generated from this file.
package io.entrain.engine.synapse;

import java.util.Arrays;

/** {@link FloatCurrentKernel} in plain Java. */
public final class FloatScalarCurrentKernel implements FloatCurrentKernel {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  @Override
  public void advance(FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, float[] input) {
    int begin = BEGIN + block.from();
    int end = BEGIN + block.to();
    int slot = currents.slot(step);
    float[] inE = currents.inE[slot];
    float[] inI = currents.inI[slot];
    float[] inP = currents.inP[slot];
    for (int i = begin; i < end; i++) {
      currents.ue[i] = next(currents.ue[i], inE[i], currents.leakE, currents.gainE);
      currents.ui[i] = next(currents.ui[i], inI[i], currents.leakI, currents.gainI);
      currents.up[i] = next(currents.up[i], inP[i], currents.leakP[i], currents.gainP[i]);
      input[i] = external[i] + (((currents.ue[i] + currents.ui[i]) + currents.noise[i]) + currents.up[i]);
    }
    Arrays.fill(inE, begin, end, 0);
    Arrays.fill(inI, begin, end, 0);
    Arrays.fill(inP, begin, end, 0);
  }

  /** A current after one step in which {@code charge} arrives. */
  static float next(float current, float charge, float leak, float gain) {
    return current + Math.fma(current, leak, charge * gain);
  }
}
