// Template: the double-precision twin is generated from this file.
package io.entrain.engine.synapse;

import io.entrain.engine.linalg.VectorSupport;

/**
 * Scales the normal numbers of a block of neurons. All implementations give the same bits. Arrays of neurons are read and written from
 * index {@code at}, a multiple of the vector length after the first neuron; {@code normals} from index {@code first}, or else 0.
 * {@code size} is a multiple of 16.
 */
public sealed interface FloatNoiseKernel permits FloatScalarNoiseKernel, FloatVectorNoiseKernel {
  /** {@code target += amplitude * normals}, rounded once. */
  void add(float amplitude, float[] normals, float[] target, int at, int size);

  /** The same, with an amplitude for each neuron. */
  void add(float[] amplitude, float[] normals, int first, float[] target, int at, int size);

  /** {@code target = amplitude * normals}. */
  void set(float[] amplitude, float[] normals, int first, float[] target, int at, int size);

  /** Returns the fastest implementation that is available. */
  static FloatNoiseKernel create() {
    return VectorSupport.available() ? new FloatVectorNoiseKernel() : new FloatScalarNoiseKernel();
  }
}
