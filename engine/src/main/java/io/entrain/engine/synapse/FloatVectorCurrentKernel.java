// Template: the double-precision twin is generated from this file.
package io.entrain.engine.synapse;

import io.entrain.engine.linalg.FloatLanes;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/**
 * {@link FloatCurrentKernel} with the Vector API, in passes over a few arrays each, because a single pass would need more registers than
 * there are. Arrays are held in local variables, which lets the compiler move bounds checks out of the loops.
 */
public final class FloatVectorCurrentKernel implements FloatCurrentKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  @Override
  public void advance(FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, float[] input) {
    int slot = currents.slot(step);
    addBalanced(currents, currents.inE[slot], currents.inI[slot], input, block);
    if (currents.noisy) {
      addNoise(currents.noise, input, block);
    }
    addPlasticAndExternal(currents, currents.inP[slot], external, input, block);
  }

  /** input = ue + ui. */
  private static void addBalanced(FloatSynapticCurrents currents, float[] inE, float[] inI, float[] input, NeuronBlock block) {
    int end = BEGIN + block.to();
    float[] ue = currents.ue;
    float[] ui = currents.ui;
    FloatVector leakE = FloatVector.broadcast(SPECIES, currents.leakE);
    FloatVector leakI = FloatVector.broadcast(SPECIES, currents.leakI);
    FloatVector gainE = FloatVector.broadcast(SPECIES, currents.gainE);
    FloatVector gainI = FloatVector.broadcast(SPECIES, currents.gainI);
    for (int i = BEGIN + block.from(); i < end; i += SPECIES.length()) {
      advance(ue, inE, i, leakE, gainE).add(advance(ui, inI, i, leakI, gainI)).intoArray(input, i);
    }
  }

  private static void addNoise(float[] noise, float[] input, NeuronBlock block) {
    int end = BEGIN + block.to();
    for (int i = BEGIN + block.from(); i < end; i += SPECIES.length()) {
      load(input, i).add(load(noise, i)).intoArray(input, i);
    }
  }

  /** input = external + (input + up). */
  private static void addPlasticAndExternal(
      FloatSynapticCurrents currents, float[] inP, float[] external, float[] input, NeuronBlock block) {
    int end = BEGIN + block.to();
    float[] up = currents.up;
    float[] leakP = currents.leakP;
    float[] gainP = currents.gainP;
    for (int i = BEGIN + block.from(); i < end; i += SPECIES.length()) {
      FloatVector p = advance(up, inP, i, load(leakP, i), load(gainP, i));
      load(external, i).add(load(input, i).add(p)).intoArray(input, i);
    }
  }

  /**
   * Lets one vector of a current decay and receive its charge, which is cleared. Kernels that compute currents and potentials in one pass
   * use this, too.
   *
   * @param i index of the first neuron in the layout of {@link FloatNeuronArrays}
   * @return the new current
   */
  public static FloatVector advance(float[] current, float[] charge, int i, FloatVector leak, FloatVector gain) {
    FloatVector next = next(load(current, i), load(charge, i), leak, gain);
    next.intoArray(current, i);
    FloatVector.zero(SPECIES).intoArray(charge, i);
    return next;
  }

  /** A current after one step in which {@code charge} arrives. */
  static FloatVector next(FloatVector current, FloatVector charge, FloatVector leak, FloatVector gain) {
    return current.add(current.fma(leak, charge.mul(gain)));
  }

  private static FloatVector load(float[] array, int i) {
    return FloatVector.fromArray(SPECIES, array, i);
  }
}
