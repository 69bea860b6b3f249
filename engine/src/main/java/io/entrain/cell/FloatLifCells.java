// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import io.entrain.engine.synapse.FloatDecay;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.FloatVoltageNoise;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Leaky integrate-and-fire neurons. {@link FloatLifKernel} has the equation and modifies the fields. */
final class FloatLifCells implements FloatCells {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  /** Number of neurons including padding. */
  final int size;

  /** Time step divided by the membrane time constant. */
  final float[] gain;

  final float[] threshold;

  /** Whether all neurons have the same gain and threshold. */
  final boolean uniform;

  /** Membrane potential; modified in every step. */
  final float[] v;

  /** Last refractory step of each neuron; -1 before its first spike, infinite for padding neurons. Modified after each spike. */
  final float[] refractoryUntil;

  private final NeuronRange range;
  private final float reset;
  private final int refractorySteps;
  private final FloatLifKernel kernel;

  FloatLifCells(LifModel model, NeuronConstants constants, NeuronRange range, FloatLifKernel kernel) {
    this.range = range;
    this.kernel = kernel;
    size = range.paddedSize();
    reset = (float) model.vre();
    refractorySteps = constants.refractorySteps();
    FloatNeuronArrays arrays = new FloatNeuronArrays(range);
    gain = arrays.of(neuron -> constants.synapses().dtMs() * model.membraneRate()[neuron]);
    threshold = arrays.of(neuron -> model.threshold()[neuron]);
    uniform = arrays.isUniform(gain) && arrays.isUniform(threshold);
    v = arrays.zeros();
    refractoryUntil = arrays.zeros();
  }

  @Override
  public void begin(double[] v0) {
    for (int i = 0; i < range.size(); i++) {
      v[BEGIN + i] = (float) v0[i];
    }
    Arrays.fill(refractoryUntil, -1);
    Arrays.fill(refractoryUntil, BEGIN + range.size(), BEGIN + size, Float.POSITIVE_INFINITY);
  }

  @Override
  public int advance(FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, int[] fired, int count) {
    return kernel.advance(this, currents, block, external, step, fired, count);
  }

  @Override
  public int advance(
      FloatVoltageNoise noise, FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, int[] fired, int count) {
    return kernel.advance(this, noise, currents, block, external, step, fired, count);
  }

  @Override
  public void reset(int step, int[] fired, int count) {
    for (int q = 0; q < count; q++) {
      int i = BEGIN + fired[q];
      v[i] = reset;
      refractoryUntil[i] = step + refractorySteps;
    }
  }

  @Override
  public void endDecay() {
    FloatDecay.end(v);
  }

  @Override
  public Optional<List<float[]>> state() {
    return Optional.of(List.of(v, refractoryUntil));
  }

  @Override
  public float[] potentials() {
    return v;
  }
}
