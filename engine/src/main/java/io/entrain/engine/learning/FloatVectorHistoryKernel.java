// Template: the double-precision twin is generated from this file.
package io.entrain.engine.learning;

import static jdk.incubator.vector.FloatVector.fromArray;

import io.entrain.engine.linalg.FloatLanes;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/** {@link FloatHistoryKernel} with the Vector API. */
final class FloatVectorHistoryKernel implements FloatHistoryKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int LANES = LaneLayout.LANES;
  private static final int BEGIN = FloatPackedKernel.BEGIN;

  @Override
  public void multiply(float[] u, int at, int n, float[] x, float[] y, float[] z, float[] sums) {
    for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
      FloatVector first = FloatVector.zero(SPECIES);
      FloatVector second = first;
      FloatVector third = first;
      for (int b = lane; b < n * LANES; b += LANES) {
        FloatVector ub = fromArray(SPECIES, u, at + b);
        first = ub.fma(fromArray(SPECIES, x, BEGIN + b), first);
        second = ub.fma(fromArray(SPECIES, y, BEGIN + b), second);
        third = ub.fma(fromArray(SPECIES, z, BEGIN + b), third);
      }
      first.intoArray(sums, lane);
      second.intoArray(sums, LANES + lane);
      third.intoArray(sums, 2 * LANES + lane);
    }
  }

  @Override
  public void subtract(float[] u, int at, int n, float[] factor, int lanes, float[] x) {
    for (int lane = 0; lane < LANES; lane += SPECIES.length()) {
      FloatVector minus = fromArray(SPECIES, factor, lanes + lane).neg();
      for (int b = lane; b < n * LANES; b += LANES) {
        fromArray(SPECIES, u, at + b).fma(minus, fromArray(SPECIES, x, BEGIN + b)).intoArray(x, BEGIN + b);
      }
    }
  }
}
