// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import io.entrain.engine.linalg.FloatLanes;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.FloatVectorCurrentKernel;
import io.entrain.engine.synapse.NeuronBlock;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorMask;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/**
 * {@link FloatGlifKernel} with the Vector API. If all neurons have the same constants, and two after-spike currents or none, one pass
 * computes currents and potentials. Otherwise, there are passes for the synaptic currents, for each after-spike current, for the potentials
 * and for thresholds that adapt. Arrays are held in local variables, which lets the compiler move bounds checks out of the loops.
 */
final class FloatVectorGlifKernel implements FloatGlifKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  private final FloatVectorCurrentKernel currentKernel = new FloatVectorCurrentKernel();
  private final FloatFiredLanes above = new FloatFiredLanes();
  private float[] input = new float[0];

  @Override
  public int advance(
      FloatGlifCells cells, FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, int[] fired, int count) {
    above.begin(block);
    boolean uniform = cells.uniform && currents.uniform && !currents.noisy;
    if (uniform && cells.afterSpike.length == 2) {
      advanceUniformWithTwoCurrents(cells, currents, block, external, step, above);
      return above.list(block, fired, count);
    }
    if (uniform && cells.afterSpike.length == 0) {
      advanceUniform(cells, currents, block, external, step, above);
    } else {
      advanceVaried(cells, currents, block, external, step, above);
    }
    if (cells.adapting) {
      above.begin(block); // the thresholds were not final
      adaptThresholds(cells, block, step, above);
    }
    return above.list(block, fired, count);
  }

  /** Synaptic currents and potentials of neurons that have the same constants and no after-spike currents. */
  private static void advanceUniform(
      FloatGlifCells cells, FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, FloatFiredLanes above) {
    int begin = BEGIN + block.from();
    int groups = block.size() / SPECIES.length();
    float[] ue = currents.ue;
    float[] up = currents.up;
    float[] inE = currents.inE[currents.slot(step)];
    float[] inP = currents.inP[currents.slot(step)];
    float[] potential = cells.v;
    float[] refractoryUntil = cells.refractoryUntil;
    FloatVector leakE = FloatVector.broadcast(SPECIES, currents.leakE);
    FloatVector gainE = FloatVector.broadcast(SPECIES, currents.gainE);
    FloatVector leakP = FloatVector.broadcast(SPECIES, currents.leakP[BEGIN]);
    FloatVector gainP = FloatVector.broadcast(SPECIES, currents.gainP[BEGIN]);
    FloatVector gain = FloatVector.broadcast(SPECIES, cells.gain[BEGIN]);
    FloatVector leak = FloatVector.broadcast(SPECIES, -cells.conductance[BEGIN]);
    FloatVector resting = FloatVector.broadcast(SPECIES, cells.resting[BEGIN]);
    FloatVector threshold = FloatVector.broadcast(SPECIES, cells.threshold[BEGIN]);
    FloatVector now = FloatVector.broadcast(SPECIES, (float) step);
    for (int group = 0; group < groups; group++) {
      int i = begin + group * SPECIES.length();
      FloatVector input = load(external, i)
          .add(FloatVectorCurrentKernel.advance(ue, inE, i, leakE, gainE).add(FloatVectorCurrentKernel.advance(up, inP, i, leakP, gainP)));
      VectorMask<Float> active = load(refractoryUntil, i).compare(VectorOperators.LT, now);
      FloatVector v = load(potential, i);
      FloatVector moved = gain.fma(leak.fma(v.sub(resting), input), v);
      v.blend(moved, active).intoArray(potential, i);
      above.add(group, moved.compare(VectorOperators.GT, threshold, active).toLong());
    }
  }

  /** All of the step for neurons that have the same constants and two after-spike currents, like the published GLIF3, 4 and 5. */
  private static void advanceUniformWithTwoCurrents(
      FloatGlifCells cells, FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, FloatFiredLanes above) {
    int begin = BEGIN + block.from();
    int groups = block.size() / SPECIES.length();
    float[] ue = currents.ue;
    float[] up = currents.up;
    float[] inE = currents.inE[currents.slot(step)];
    float[] inP = currents.inP[currents.slot(step)];
    float[] potential = cells.v;
    float[] refractoryUntil = cells.refractoryUntil;
    FloatVector leakE = FloatVector.broadcast(SPECIES, currents.leakE);
    FloatVector gainE = FloatVector.broadcast(SPECIES, currents.gainE);
    FloatVector leakP = FloatVector.broadcast(SPECIES, currents.leakP[BEGIN]);
    FloatVector gainP = FloatVector.broadcast(SPECIES, currents.gainP[BEGIN]);
    FloatVector gain = FloatVector.broadcast(SPECIES, cells.gain[BEGIN]);
    FloatVector leak = FloatVector.broadcast(SPECIES, -cells.conductance[BEGIN]);
    FloatVector resting = FloatVector.broadcast(SPECIES, cells.resting[BEGIN]);
    FloatVector threshold = FloatVector.broadcast(SPECIES, cells.threshold[BEGIN]);
    float[] a0 = cells.afterSpike[0];
    float[] a1 = cells.afterSpike[1];
    FloatVector leak0 = FloatVector.broadcast(SPECIES, cells.currentLeak[0][BEGIN]);
    FloatVector leak1 = FloatVector.broadcast(SPECIES, cells.currentLeak[1][BEGIN]);
    float[] spikeThreshold = cells.spikeThreshold;
    float[] voltageThreshold = cells.voltageThreshold;
    FloatVector spikeLeak = FloatVector.broadcast(SPECIES, cells.spikeLeak[BEGIN]);
    FloatVector voltageLeak = FloatVector.broadcast(SPECIES, cells.voltageLeak[BEGIN]);
    FloatVector coupling = FloatVector.broadcast(SPECIES, cells.coupling[BEGIN]);
    FloatVector now = FloatVector.broadcast(SPECIES, (float) step);
    for (int group = 0; group < groups; group++) {
      int i = begin + group * SPECIES.length();
      FloatVector input = load(external, i)
          .add(FloatVectorCurrentKernel.advance(ue, inE, i, leakE, gainE).add(FloatVectorCurrentKernel.advance(up, inP, i, leakP, gainP)));
      VectorMask<Float> active = load(refractoryUntil, i).compare(VectorOperators.LT, now);
      input = input.add(decay(a0, i, leak0, active)).add(decay(a1, i, leak1, active));
      FloatVector v = load(potential, i);
      FloatVector moved = gain.fma(leak.fma(v.sub(resting), input), v);
      v.blend(moved, active).intoArray(potential, i);
      FloatVector s = load(spikeThreshold, i);
      FloatVector t = load(voltageThreshold, i);
      s = s.blend(spikeLeak.fma(s, s), active);
      t = t.blend(coupling.fma(moved, voltageLeak.fma(t, t)), active);
      s.intoArray(spikeThreshold, i);
      t.intoArray(voltageThreshold, i);
      above.add(group, moved.compare(VectorOperators.GT, threshold.add(s).add(t), active).toLong());
    }
  }

  /** Lets an after-spike current of the neurons that are not refractory decay. Returns it. */
  private static FloatVector decay(float[] current, int i, FloatVector leak, VectorMask<Float> active) {
    FloatVector last = load(current, i);
    FloatVector next = last.blend(leak.fma(last, last), active);
    next.intoArray(current, i);
    return next;
  }

  private void advanceVaried(
      FloatGlifCells cells, FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, FloatFiredLanes above) {
    if (input.length != cells.v.length) {
      input = new float[cells.v.length];
    }
    currentKernel.advance(currents, block, external, step, input);
    for (int j = 0; j < cells.afterSpike.length; j++) {
      addAfterSpikeCurrent(cells, j, block, step, input);
    }
    updatePotentials(cells, block, input, step, above);
  }

  private static void addAfterSpikeCurrent(FloatGlifCells cells, int j, NeuronBlock block, int step, float[] input) {
    int begin = BEGIN + block.from();
    int groups = block.size() / SPECIES.length();
    float[] current = cells.afterSpike[j];
    float[] leak = cells.currentLeak[j];
    float[] refractoryUntil = cells.refractoryUntil;
    FloatVector now = FloatVector.broadcast(SPECIES, (float) step);
    for (int group = 0; group < groups; group++) {
      int i = begin + group * SPECIES.length();
      VectorMask<Float> active = load(refractoryUntil, i).compare(VectorOperators.LT, now);
      load(input, i).add(decay(current, i, load(leak, i), active)).intoArray(input, i);
    }
  }

  private static void updatePotentials(FloatGlifCells cells, NeuronBlock block, float[] input, int step, FloatFiredLanes above) {
    int begin = BEGIN + block.from();
    int groups = block.size() / SPECIES.length();
    float[] potential = cells.v;
    float[] gain = cells.gain;
    float[] conductance = cells.conductance;
    float[] resting = cells.resting;
    float[] threshold = cells.threshold;
    float[] refractoryUntil = cells.refractoryUntil;
    FloatVector now = FloatVector.broadcast(SPECIES, (float) step);
    for (int group = 0; group < groups; group++) {
      int i = begin + group * SPECIES.length();
      FloatVector v = load(potential, i);
      FloatVector drive = load(conductance, i).neg().fma(v.sub(load(resting, i)), load(input, i));
      FloatVector moved = load(gain, i).fma(drive, v);
      VectorMask<Float> active = load(refractoryUntil, i).compare(VectorOperators.LT, now);
      v.blend(moved, active).intoArray(potential, i);
      above.add(group, moved.compare(VectorOperators.GT, load(threshold, i), active).toLong());
    }
  }

  private static void adaptThresholds(FloatGlifCells cells, NeuronBlock block, int step, FloatFiredLanes above) {
    int begin = BEGIN + block.from();
    int groups = block.size() / SPECIES.length();
    float[] potential = cells.v;
    float[] threshold = cells.threshold;
    float[] spikeThreshold = cells.spikeThreshold;
    float[] spikeLeak = cells.spikeLeak;
    float[] voltageThreshold = cells.voltageThreshold;
    float[] voltageLeak = cells.voltageLeak;
    float[] coupling = cells.coupling;
    float[] refractoryUntil = cells.refractoryUntil;
    FloatVector now = FloatVector.broadcast(SPECIES, (float) step);
    for (int group = 0; group < groups; group++) {
      int i = begin + group * SPECIES.length();
      VectorMask<Float> active = load(refractoryUntil, i).compare(VectorOperators.LT, now);
      FloatVector v = load(potential, i);
      FloatVector s = load(spikeThreshold, i);
      FloatVector t = load(voltageThreshold, i);
      s = s.blend(load(spikeLeak, i).fma(s, s), active);
      t = t.blend(load(coupling, i).fma(v, load(voltageLeak, i).fma(t, t)), active);
      s.intoArray(spikeThreshold, i);
      t.intoArray(voltageThreshold, i);
      above.add(group, v.compare(VectorOperators.GT, load(threshold, i).add(s).add(t), active).toLong());
    }
  }

  private static FloatVector load(float[] array, int i) {
    return FloatVector.fromArray(SPECIES, array, i);
  }
}
