// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatScalarCurrentKernel;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;

/** {@link FloatLifKernel} in plain Java. */
final class FloatScalarLifKernel implements FloatLifKernel {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  private final FloatScalarCurrentKernel currentKernel = new FloatScalarCurrentKernel();
  private float[] input = new float[0];

  @Override
  public int advance(
      FloatLifCells cells, FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, int[] fired, int count) {
    if (input.length != cells.v.length) {
      input = new float[cells.v.length];
    }
    currentKernel.advance(currents, block, external, step, input);
    float[] v = cells.v;
    int next = count;
    for (int i = BEGIN + block.from(); i < BEGIN + block.to(); i++) {
      if (step > cells.refractoryUntil[i]) {
        v[i] = Math.fma(cells.gain[i], input[i] - v[i], v[i]);
        if (v[i] > cells.threshold[i]) {
          fired[next++] = i - BEGIN;
        }
      }
    }
    return next;
  }
}
