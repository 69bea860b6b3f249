// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import io.entrain.engine.linalg.FloatLanes;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.FloatVectorCurrentKernel;
import io.entrain.engine.synapse.FloatVoltageNoise;
import io.entrain.engine.synapse.NeuronBlock;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorMask;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/**
 * {@link FloatLifKernel} with the Vector API. If all neurons have the same constants, one pass computes currents and potentials. Arrays are
 * held in local variables, which lets the compiler move bounds checks out of the loops.
 */
final class FloatVectorLifKernel implements FloatLifKernel {
  private static final VectorSpecies<Float> SPECIES = FloatLanes.SPECIES;
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  private final FloatVectorCurrentKernel currentKernel = new FloatVectorCurrentKernel();
  private final FloatFiredLanes above = new FloatFiredLanes();
  private float[] input = new float[0];

  @Override
  public int advance(
      FloatLifCells cells, FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, int[] fired, int count) {
    above.begin(block);
    if (cells.uniform && currents.uniform && !currents.noisy) {
      if (currents.balanced) {
        advanceUniform(cells, currents, block, external, step, above);
      } else {
        advanceUniformPlastic(cells, currents, block, external, step, above);
      }
    } else {
      if (input.length != cells.v.length) {
        input = new float[cells.v.length];
      }
      currentKernel.advance(currents, block, external, step, input);
      updatePotentials(cells, block, input, step, above);
    }
    return above.list(block, fired, count);
  }

  @Override
  public int advance(
      FloatLifCells cells, FloatVoltageNoise noise, FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step,
      int[] fired, int count) {
    if (!cells.uniform || !currents.uniform || currents.noisy || currents.balanced) {
      return FloatLifKernel.super.advance(cells, noise, currents, block, external, step, fired, count);
    }
    above.begin(block);
    advanceUniformWithNoise(cells, noise, currents, block, external, step, above);
    return above.list(block, fired, count);
  }

  /** Currents and potentials of neurons with the same constants. */
  private static void advanceUniform(
      FloatLifCells cells, FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, FloatFiredLanes above) {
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
    FloatVector threshold = FloatVector.broadcast(SPECIES, cells.threshold[BEGIN]);
    FloatVector now = FloatVector.broadcast(SPECIES, (float) step);
    for (int group = 0; group < groups; group++) {
      int i = begin + group * SPECIES.length();
      FloatVector input = load(external, i)
          .add(FloatVectorCurrentKernel.advance(ue, inE, i, leakE, gainE).add(FloatVectorCurrentKernel.advance(up, inP, i, leakP, gainP)));
      above.add(group, move(load(potential, i), potential, i, input, gain, load(refractoryUntil, i), now, threshold));
    }
  }

  /** The same without balanced currents, which are zero. */
  private static void advanceUniformPlastic(
      FloatLifCells cells, FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, FloatFiredLanes above) {
    int begin = BEGIN + block.from();
    int groups = block.size() / SPECIES.length();
    float[] up = currents.up;
    float[] inP = currents.inP[currents.slot(step)];
    float[] potential = cells.v;
    float[] refractoryUntil = cells.refractoryUntil;
    FloatVector leak = FloatVector.broadcast(SPECIES, currents.leakP[BEGIN]);
    FloatVector chargeGain = FloatVector.broadcast(SPECIES, currents.gainP[BEGIN]);
    FloatVector gain = FloatVector.broadcast(SPECIES, cells.gain[BEGIN]);
    FloatVector threshold = FloatVector.broadcast(SPECIES, cells.threshold[BEGIN]);
    FloatVector now = FloatVector.broadcast(SPECIES, (float) step);
    for (int group = 0; group < groups; group++) {
      int i = begin + group * SPECIES.length();
      FloatVector input = load(external, i).add(FloatVectorCurrentKernel.advance(up, inP, i, leak, chargeGain));
      above.add(group, move(load(potential, i), potential, i, input, gain, load(refractoryUntil, i), now, threshold));
    }
  }

  /** Noise, plastic currents and potentials in one pass, which is the whole step of a fitted network. */
  private static void advanceUniformWithNoise(
      FloatLifCells cells, FloatVoltageNoise noise, FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step,
      FloatFiredLanes above) {
    int begin = BEGIN + block.from();
    int groups = block.size() / SPECIES.length();
    float[] up = currents.up;
    float[] inP = currents.inP[currents.slot(step)];
    float[] potential = cells.v;
    float[] refractoryUntil = cells.refractoryUntil;
    float[] amplitude = noise.amplitude;
    float[] numbers = noise.numbers;
    int first = noise.first;
    FloatVector leak = FloatVector.broadcast(SPECIES, currents.leakP[BEGIN]);
    FloatVector chargeGain = FloatVector.broadcast(SPECIES, currents.gainP[BEGIN]);
    FloatVector gain = FloatVector.broadcast(SPECIES, cells.gain[BEGIN]);
    FloatVector threshold = FloatVector.broadcast(SPECIES, cells.threshold[BEGIN]);
    FloatVector now = FloatVector.broadcast(SPECIES, (float) step);
    for (int group = 0; group < groups; group++) {
      int i = begin + group * SPECIES.length();
      FloatVector v = load(amplitude, i).fma(load(numbers, first + group * SPECIES.length()), load(potential, i));
      FloatVector input = load(external, i).add(FloatVectorCurrentKernel.advance(up, inP, i, leak, chargeGain));
      above.add(group, move(v, potential, i, input, gain, load(refractoryUntil, i), now, threshold));
    }
  }

  private static void updatePotentials(FloatLifCells cells, NeuronBlock block, float[] input, int step, FloatFiredLanes above) {
    int begin = BEGIN + block.from();
    int groups = block.size() / SPECIES.length();
    float[] potential = cells.v;
    float[] gain = cells.gain;
    float[] refractoryUntil = cells.refractoryUntil;
    float[] threshold = cells.threshold;
    FloatVector now = FloatVector.broadcast(SPECIES, (float) step);
    for (int group = 0; group < groups; group++) {
      int i = begin + group * SPECIES.length();
      FloatVector v = load(potential, i);
      above.add(group, move(v, potential, i, load(input, i), load(gain, i), load(refractoryUntil, i), now, load(threshold, i)));
    }
  }

  /** Stores the potentials v, moved towards the input unless a neuron is refractory. Returns a bit for each neuron above threshold. */
  private static long move(
      FloatVector v, float[] potential, int i, FloatVector input, FloatVector gain, FloatVector refractoryUntil, FloatVector now,
      FloatVector threshold) {
    FloatVector moved = gain.fma(input.sub(v), v);
    VectorMask<Float> active = refractoryUntil.compare(VectorOperators.LT, now);
    v.blend(moved, active).intoArray(potential, i);
    return moved.compare(VectorOperators.GT, threshold, active).toLong();
  }

  private static FloatVector load(float[] array, int i) {
    return FloatVector.fromArray(SPECIES, array, i);
  }
}
