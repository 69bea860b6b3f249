// Template: the double-precision twin is generated from this file.
package io.entrain.engine.synapse;

import io.entrain.engine.linalg.VectorSupport;

/**
 * Adds to the external input what makes a neuron see a part of its target in place of the same part of its synaptic current. All
 * implementations give the same bits.
 *
 * <pre>
 * guided = X + share (target - u),  u = (ue + ui + noise) + up
 * </pre>
 *
 * u is the current that {@link FloatCurrentKernel} computes in the same step.
 */
public sealed interface FloatGuidanceKernel permits FloatScalarGuidanceKernel, FloatVectorGuidanceKernel {
  /**
   * Computes the input of a block of neurons, before the currents advance. All arrays have the layout of {@link FloatNeuronArrays}.
   *
   * @param currents currents before the step, the charge that arrives in it, and its noise; not modified
   * @param share part of the target that each neuron sees; not modified
   * @param target target currents; not modified
   * @param external external input X; not modified
   * @param guided written
   */
  void add(FloatSynapticCurrents currents, NeuronBlock block, int step, float[] share, float[] target, float[] external, float[] guided);

  /** Returns the fastest implementation that is available. */
  static FloatGuidanceKernel create() {
    return VectorSupport.available() ? new FloatVectorGuidanceKernel() : new FloatScalarGuidanceKernel();
  }
}
