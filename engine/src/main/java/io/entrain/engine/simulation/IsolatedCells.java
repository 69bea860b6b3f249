package io.entrain.engine.simulation;

import io.entrain.cell.FloatCells;
import io.entrain.cell.NeuronConstants;
import io.entrain.cell.SelectedNeurons;
import io.entrain.config.NoiseModel;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatNoiseKernel;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.network.NeuronRange;
import io.entrain.random.DrawSequence;
import io.entrain.random.NormalTable;
import io.entrain.random.RandomStream;
import java.util.Arrays;

/** One trial of some neurons of a network without their synapses, with the kernels of the network in single precision. Not thread-safe. */
final class IsolatedCells {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  private final int size;
  private final InputNoise noise;
  private final FloatCells cells;
  private final FloatSynapticCurrents currents;
  private final NeuronBlock[] blocks;
  private final float[] external;
  private final int[] fired;
  private int step;

  /** {@code neurons} may repeat. {@code z}: a standard normal number for the initial potential of each. */
  IsolatedCells(NeuronConstants network, int[] neurons, InputNoise noise, double[] z) {
    NeuronConstants constants = SelectedNeurons.of(network, neurons);
    size = neurons.length;
    this.noise = noise;
    NeuronRange range = new NeuronRange(0, size);
    cells = FloatCells.of(constants, range, i -> neurons[i]);
    SynapseConstants own = constants.synapses();
    currents = new FloatSynapticCurrents(
        new SynapseConstants(own.dtMs(), 1, noise.synapticMs(), noise.synapticMs(), own.tauPlasMs(), own.externalInput()), range,
        noise.model() == NoiseModel.CURRENT);
    currents.balanced = noise.synaptic() > 0;
    blocks = NeuronBlock.of(range);
    external = new FloatNeuronArrays(range).zeros();
    fired = new int[range.paddedSize()];
    cells.begin(Vectors.of(size, i -> constants.cell().initialPotential(i, z[i])));
  }

  /**
   * Gives all neurons each of these inputs in turn, without noise. Returns a digest of the potentials and spikes of each neuron, which is
   * equal for neurons that respond alike.
   */
  long[] responseDigests(double[] inputs, int stepsPerInput) {
    long[] digests = new long[size];
    for (double input : inputs) {
      Arrays.fill(external, BEGIN, BEGIN + size, (float) input);
      for (int done = 0; done < stepsPerInput; done++) {
        int count = advance();
        for (int spike = 0; spike < count; spike++) {
          digests[fired[spike]] = RandomStream.mix(digests[fired[spike]] + step);
        }
      }
      Arrays.setAll(digests, i -> RandomStream.mix(digests[i] + Float.floatToIntBits(cells.potentials()[BEGIN + i])));
    }
    return digests;
  }

  /**
   * Gives each neuron a mean input and its own noise, and returns the number of its spikes after {@code settlingSteps}. Synaptic noise is a
   * random charge in each step. The number of neurons must be a multiple of 16, and at most {@link NormalTable#GROUP}.
   *
   * @param places chooses the normal numbers of each step from their table
   */
  int[] spikeCounts(double[] inputs, DrawSequence places, int settlingSteps, int countedSteps) {
    FloatNeuronArrays arrays = new FloatNeuronArrays(currents.range);
    System.arraycopy(arrays.of(i -> inputs[i]), 0, external, 0, external.length);
    double decay = 1 + currents.leakE;
    float[] charge = arrays.of(_ -> noise.synaptic() * noise.synapticMs() * Math.sqrt(1 - decay * decay));
    float[] white = arrays.of(_ -> noise.white());
    float[] normals = NormalTable.floatNumbers();
    FloatNoiseKernel kernel = FloatNoiseKernel.create();
    int[] counts = new int[size];
    while (step < settlingSteps + countedSteps) {
      int place = places.nextInt() & (NormalTable.SIZE - 1);
      switch (noise.model()) {
        case VOLTAGE -> kernel.add(white, normals, place, cells.potentials(), BEGIN, size);
        case CURRENT -> kernel.set(white, normals, place, currents.noise, BEGIN, size);
      }
      if (currents.balanced) {
        kernel.set(charge, normals, places.nextInt() & (NormalTable.SIZE - 1), currents.inE[0], BEGIN, size);
      }
      int count = advance();
      for (int spike = 0; step > settlingSteps && spike < count; spike++) {
        counts[fired[spike]]++;
      }
    }
    return counts;
  }

  /** Simulates a step, and returns the number of neurons in {@link #fired}. */
  private int advance() {
    step++;
    int count = 0;
    for (NeuronBlock block : blocks) {
      count = cells.advance(currents, block, external, step, fired, count);
    }
    cells.reset(step, fired, count);
    return count;
  }
}
