// Template: the double-precision twin is generated from this file.
package io.entrain.engine.synapse;

import io.entrain.engine.linalg.FloatLanes;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/** {@link FloatGuidanceKernel} with the Vector API, in two passes for the same reason as {@link FloatVectorCurrentKernel}. */
public final class FloatVectorGuidanceKernel implements FloatGuidanceKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  @Override
  public void add(
      FloatSynapticCurrents currents, NeuronBlock block, int step, float[] share, float[] target, float[] external, float[] guided) {
    int slot = currents.slot(step);
    sumBalanced(currents, currents.inE[slot], currents.inI[slot], guided, block);
    guide(currents, currents.inP[slot], share, target, external, guided, block);
  }

  /** sum = ue + ui + noise. */
  private static void sumBalanced(FloatSynapticCurrents currents, float[] inE, float[] inI, float[] sum, NeuronBlock block) {
    int end = BEGIN + block.to();
    float[] ue = currents.ue;
    float[] ui = currents.ui;
    float[] noise = currents.noise;
    FloatVector leakE = FloatVector.broadcast(SPECIES, currents.leakE);
    FloatVector leakI = FloatVector.broadcast(SPECIES, currents.leakI);
    FloatVector gainE = FloatVector.broadcast(SPECIES, currents.gainE);
    FloatVector gainI = FloatVector.broadcast(SPECIES, currents.gainI);
    for (int i = BEGIN + block.from(); i < end; i += SPECIES.length()) {
      FloatVector e = FloatVectorCurrentKernel.next(load(ue, i), load(inE, i), leakE, gainE);
      e.add(FloatVectorCurrentKernel.next(load(ui, i), load(inI, i), leakI, gainI)).add(load(noise, i)).intoArray(sum, i);
    }
  }

  /** guided = external + share (target - (guided + up)). */
  private static void guide(
      FloatSynapticCurrents currents, float[] inP, float[] share, float[] target, float[] external, float[] guided, NeuronBlock block) {
    int end = BEGIN + block.to();
    float[] up = currents.up;
    float[] leakP = currents.leakP;
    float[] gainP = currents.gainP;
    for (int i = BEGIN + block.from(); i < end; i += SPECIES.length()) {
      FloatVector u = load(guided, i).add(FloatVectorCurrentKernel.next(load(up, i), load(inP, i), load(leakP, i), load(gainP, i)));
      load(share, i).fma(load(target, i).sub(u), load(external, i)).intoArray(guided, i);
    }
  }

  private static FloatVector load(float[] array, int i) {
    return FloatVector.fromArray(SPECIES, array, i);
  }
}
