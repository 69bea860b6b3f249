// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatScalarCurrentKernel;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;

/** {@link FloatGlifKernel} in plain Java. */
final class FloatScalarGlifKernel implements FloatGlifKernel {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  private final FloatScalarCurrentKernel currentKernel = new FloatScalarCurrentKernel();
  private float[] input = new float[0];

  @Override
  public int advance(
      FloatGlifCells cells, FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, int[] fired, int count) {
    if (input.length != cells.v.length) {
      input = new float[cells.v.length];
    }
    currentKernel.advance(currents, block, external, step, input);
    int next = count;
    for (int i = BEGIN + block.from(); i < BEGIN + block.to(); i++) {
      if (step > cells.refractoryUntil[i] && fires(cells, i, input[i])) {
        fired[next++] = i - BEGIN;
      }
    }
    return next;
  }

  private static boolean fires(FloatGlifCells cells, int i, float synaptic) {
    float total = synaptic;
    for (int j = 0; j < cells.afterSpike.length; j++) {
      float[] current = cells.afterSpike[j];
      current[i] = Math.fma(cells.currentLeak[j][i], current[i], current[i]);
      total += current[i];
    }
    float[] v = cells.v;
    v[i] = Math.fma(cells.gain[i], Math.fma(-cells.conductance[i], v[i] - cells.resting[i], total), v[i]);
    float threshold = cells.threshold[i];
    if (cells.adapting) {
      float[] s = cells.spikeThreshold;
      float[] t = cells.voltageThreshold;
      s[i] = Math.fma(cells.spikeLeak[i], s[i], s[i]);
      t[i] = Math.fma(cells.coupling[i], v[i], Math.fma(cells.voltageLeak[i], t[i], t[i]));
      threshold = (threshold + s[i]) + t[i];
    }
    return v[i] > threshold;
  }
}
