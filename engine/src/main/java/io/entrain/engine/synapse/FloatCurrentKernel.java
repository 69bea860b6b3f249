// Template: the double-precision twin is generated from this file.
package io.entrain.engine.synapse;

import io.entrain.engine.linalg.VectorSupport;

/**
 * One step of the synaptic currents: they decay, receive the arriving charge, and are added up. Each neuron is computed independently of
 * the vector width and of other neurons, and all implementations give the same bits.
 *
 * <pre>
 * ue = ue + (inE - dt ue) / tau_bale, and the same for ui and up;  inE = inI = inP = 0
 * I  = X + ((ue + ui + noise) + up)
 * </pre>
 */
public sealed interface FloatCurrentKernel permits FloatScalarCurrentKernel, FloatVectorCurrentKernel {
  /**
   * Simulates one step of a block of neurons.
   *
   * @param currents the currents and the arriving charge of the block are modified
   * @param external external input X; not modified
   * @param step number of the step, from 1
   * @param input total input I of each neuron; written
   */
  void advance(FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, float[] input);

  /** Returns the fastest implementation that is available. */
  static FloatCurrentKernel create() {
    return VectorSupport.available() ? new FloatVectorCurrentKernel() : new FloatScalarCurrentKernel();
  }
}
