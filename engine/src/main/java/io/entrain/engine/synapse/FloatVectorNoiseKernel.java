// Template: the double-precision twin is generated from this file.
package io.entrain.engine.synapse;

import io.entrain.engine.linalg.FloatLanes;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/**
 * {@link FloatNoiseKernel} with the Vector API. The compiler does not vectorise the loops of {@link FloatScalarNoiseKernel}, since it does
 * not know that the arrays are different ones.
 */
final class FloatVectorNoiseKernel implements FloatNoiseKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;

  @Override
  public void add(float amplitude, float[] normals, float[] target, int at, int size) {
    FloatVector factor = FloatVector.broadcast(SPECIES, amplitude);
    for (int i = 0; i < size; i += SPECIES.length()) {
      factor.fma(load(normals, i), load(target, at + i)).intoArray(target, at + i);
    }
  }

  @Override
  public void add(float[] amplitude, float[] normals, int first, float[] target, int at, int size) {
    for (int i = 0; i < size; i += SPECIES.length()) {
      load(amplitude, at + i).fma(load(normals, first + i), load(target, at + i)).intoArray(target, at + i);
    }
  }

  @Override
  public void set(float[] amplitude, float[] normals, int first, float[] target, int at, int size) {
    for (int i = 0; i < size; i += SPECIES.length()) {
      load(amplitude, at + i).mul(load(normals, first + i)).intoArray(target, at + i);
    }
  }

  private static FloatVector load(float[] array, int i) {
    return FloatVector.fromArray(SPECIES, array, i);
  }
}
