// Template: the double-precision twin is generated from this file.
package io.entrain.engine.synapse;

/** {@link FloatGuidanceKernel} in plain Java. */
public final class FloatScalarGuidanceKernel implements FloatGuidanceKernel {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  @Override
  public void add(
      FloatSynapticCurrents currents, NeuronBlock block, int step, float[] share, float[] target, float[] external, float[] guided) {
    int slot = currents.slot(step);
    for (int i = BEGIN + block.from(); i < BEGIN + block.to(); i++) {
      float ue = FloatScalarCurrentKernel.next(currents.ue[i], currents.inE[slot][i], currents.leakE, currents.gainE);
      float ui = FloatScalarCurrentKernel.next(currents.ui[i], currents.inI[slot][i], currents.leakI, currents.gainI);
      float up = FloatScalarCurrentKernel.next(currents.up[i], currents.inP[slot][i], currents.leakP[i], currents.gainP[i]);
      guided[i] = Math.fma(share[i], target[i] - (((ue + ui) + currents.noise[i]) + up), external[i]);
    }
  }
}
