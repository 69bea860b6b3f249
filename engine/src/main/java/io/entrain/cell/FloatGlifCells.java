// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import io.entrain.engine.synapse.FloatDecay;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Generalised leaky integrate-and-fire neurons. {@link FloatGlifKernel} has the equations and modifies the fields. Constants of features
 * that the model does not have are zero.
 */
final class FloatGlifCells implements FloatCells {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  /** Number of neurons including padding. */
  final int size;

  /** dt / C, 1 / R and the resting potential. */
  final float[] gain;

  final float[] conductance;
  final float[] resting;

  /** Constant part of the threshold. */
  final float[] threshold;

  /** Whether the threshold adapts. If not, the following constants and states are all zero. */
  final boolean adapting;

  /** Leak of the adaptation by spikes, -dt b_s; coupling a_v and leak -dt b_v of the adaptation by the potential. */
  final float[] spikeLeak;

  final float[] coupling;
  final float[] voltageLeak;

  /** Leak of each after-spike current, {@code -dt / tau_Ij}. */
  final float[][] currentLeak;

  /** Whether all neurons have the same constants. */
  final boolean uniform;

  /** Membrane potential, the two adapting parts of the threshold, and after-spike currents; modified in every step. */
  final float[] v;

  final float[] spikeThreshold;
  final float[] voltageThreshold;
  final float[][] afterSpike;

  /** Last refractory step of each neuron; -1 before its first spike, infinite for padding neurons. Modified after each spike. */
  final float[] refractoryUntil;

  private final NeuronRange range;
  private final int refractorySteps;
  private final float[] resetOffset;
  private final float[] resetFactor;
  private final float[] spikeJump;
  private final float[][] currentFactor;
  private final float[][] currentJump;
  private final FloatGlifKernel kernel;
  private final CellFaults faults;

  FloatGlifCells(GlifModel model, NeuronConstants constants, NeuronRange range, FloatGlifKernel kernel, CellFaults faults) {
    this.faults = faults;
    this.range = range;
    this.kernel = kernel;
    size = range.paddedSize();
    refractorySteps = constants.refractorySteps();
    double dt = constants.synapses().dtMs();
    FloatNeuronArrays arrays = new FloatNeuronArrays(range);
    gain = arrays.of(neuron -> dt * model.membrane().inverseCapacitance()[neuron]);
    conductance = arrays.of(neuron -> model.membrane().inverseResistance()[neuron]);
    resting = arrays.of(neuron -> model.membrane().restingPotential()[neuron]);
    threshold = arrays.of(neuron -> model.threshold()[neuron]);
    resetOffset = arrays.of(neuron -> model.reset().offset()[neuron]);
    resetFactor = arrays.of(neuron -> model.reset().factor()[neuron]);
    adapting = model.spikeAdaptation().isPresent() || model.voltageAdaptation().isPresent();
    spikeLeak = model.spikeAdaptation().map(spikes -> arrays.of(neuron -> -dt * spikes.rate()[neuron])).orElseGet(arrays::zeros);
    spikeJump = model.spikeAdaptation().map(spikes -> arrays.of(neuron -> spikes.jump()[neuron])).orElseGet(arrays::zeros);
    coupling = model.voltageAdaptation().map(voltage -> arrays.of(neuron -> voltage.coupling()[neuron])).orElseGet(arrays::zeros);
    voltageLeak = model.voltageAdaptation().map(voltage -> arrays.of(neuron -> -dt * voltage.rate()[neuron])).orElseGet(arrays::zeros);
    int currents = model.afterSpikeCurrents().size();
    currentLeak = new float[currents][];
    currentFactor = new float[currents][];
    currentJump = new float[currents][];
    afterSpike = new float[currents][];
    for (int j = 0; j < currents; j++) {
      GlifModel.AfterSpikeCurrent current = model.afterSpikeCurrents().get(j);
      currentLeak[j] = arrays.of(neuron -> -dt * current.rate()[neuron]);
      currentFactor[j] = arrays.of(neuron -> current.factor()[neuron]);
      currentJump[j] = arrays.of(neuron -> current.jump()[neuron]);
      afterSpike[j] = arrays.zeros();
    }
    uniform =
        Stream.concat(Stream.of(gain, conductance, resting, threshold, spikeLeak, coupling, voltageLeak), Arrays.stream(currentLeak))
            .allMatch(arrays::isUniform);
    v = arrays.zeros();
    spikeThreshold = arrays.zeros();
    voltageThreshold = arrays.zeros();
    refractoryUntil = arrays.zeros();
  }

  @Override
  public void begin(double[] v0) {
    for (int i = 0; i < range.size(); i++) {
      v[BEGIN + i] = (float) v0[i];
    }
    Arrays.fill(spikeThreshold, 0);
    Arrays.fill(voltageThreshold, 0);
    for (float[] current : afterSpike) {
      Arrays.fill(current, 0);
    }
    Arrays.fill(refractoryUntil, -1);
    Arrays.fill(refractoryUntil, BEGIN + range.size(), BEGIN + size, Float.POSITIVE_INFINITY);
  }

  @Override
  public int advance(FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, int[] fired, int count) {
    return kernel.advance(this, currents, block, external, step, fired, count);
  }

  /** Steps only let the state decay, so it can diverge only here, by factors above 1. */
  @Override
  public void reset(int step, int[] fired, int count) {
    for (int q = 0; q < count; q++) {
      int i = BEGIN + fired[q];
      v[i] = Math.fma(resetFactor[i], v[i], resetOffset[i]);
      faults.checkReset(fired[q], step, true, v[i]);
      spikeThreshold[i] += spikeJump[i];
      for (int j = 0; j < afterSpike.length; j++) {
        afterSpike[j][i] = Math.fma(currentFactor[j][i], afterSpike[j][i], currentJump[j][i]);
        faults.checkReset(fired[q], step, false, afterSpike[j][i]);
      }
      refractoryUntil[i] = step + refractorySteps;
    }
  }

  @Override
  public void endDecay() {
    FloatDecay.end(v);
    FloatDecay.end(spikeThreshold);
    FloatDecay.end(voltageThreshold);
    for (float[] current : afterSpike) {
      FloatDecay.end(current);
    }
  }

  @Override
  public Optional<List<float[]>> state() {
    return Optional.of(Stream.concat(Stream.of(v, spikeThreshold, voltageThreshold, refractoryUntil), Arrays.stream(afterSpike)).toList());
  }

  @Override
  public float[] potentials() {
    return v;
  }
}
