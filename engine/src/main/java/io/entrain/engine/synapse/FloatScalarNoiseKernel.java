// Template: the double-precision twin is generated from this file.
package io.entrain.engine.synapse;

/** {@link FloatNoiseKernel} in plain Java. */
final class FloatScalarNoiseKernel implements FloatNoiseKernel {
  @Override
  public void add(float amplitude, float[] normals, float[] target, int at, int size) {
    for (int i = 0; i < size; i++) {
      target[at + i] = Math.fma(amplitude, normals[i], target[at + i]);
    }
  }

  @Override
  public void add(float[] amplitude, float[] normals, int first, float[] target, int at, int size) {
    for (int i = 0; i < size; i++) {
      target[at + i] = Math.fma(amplitude[at + i], normals[first + i], target[at + i]);
    }
  }

  @Override
  public void set(float[] amplitude, float[] normals, int first, float[] target, int at, int size) {
    for (int i = 0; i < size; i++) {
      target[at + i] = amplitude[at + i] * normals[first + i];
    }
  }
}
