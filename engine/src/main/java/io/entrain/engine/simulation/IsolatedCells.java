package io.entrain.engine.simulation;

import io.entrain.cell.FloatCells;
import io.entrain.cell.NeuronConstants;
import io.entrain.cell.SelectedNeurons;
import io.entrain.config.NoiseModel;
import io.entrain.engine.linalg.Vectors;
import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.network.NeuronRange;
import io.entrain.random.NormalTable;
import io.entrain.random.RandomStream;
import java.util.Arrays;

/** One trial of some neurons of a network without their synapses, with the kernels of the network in single precision. Not thread-safe. */
final class IsolatedCells {
  private static final int BEGIN = FloatNeuronArrays.BEGIN;

  private final int size;
  private final double dtMs;
  private final FloatCells cells;
  private final FloatSynapticCurrents noSynapses;
  private final NeuronBlock[] blocks;
  private final float[] external;
  private final int[] fired;
  private int step;

  /** {@code neurons} may repeat. {@code z}: a standard normal number for the initial potential of each. */
  IsolatedCells(NeuronConstants network, int[] neurons, double[] z) {
    NeuronConstants constants = SelectedNeurons.of(network, neurons);
    size = neurons.length;
    dtMs = constants.synapses().dtMs();
    NeuronRange range = new NeuronRange(0, size);
    cells = FloatCells.of(constants, range);
    noSynapses = new FloatSynapticCurrents(constants.synapses(), range, false);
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

  /** Gives each neuron a mean input and its own noise, and returns the number of its spikes after {@code settlingSteps}. */
  int[] spikeCounts(double[] inputs, InputNoise noise, RandomStream stream, int trial, int settlingSteps, int countedSteps) {
    NormalTable table = new NormalTable(stream, trial, 0, 2 * size);
    float[] normals = new float[2 * size];
    float[] means = new float[size];
    for (int i = 0; i < size; i++) {
      means[i] = (float) inputs[i];
    }
    float[] synaptic = new float[size];
    int[] counts = new int[size];
    while (step < settlingSteps + countedSteps) {
      table.draw(step, normals);
      addNoise(noise, normals, means, synaptic);
      int count = advance();
      for (int spike = 0; step > settlingSteps && spike < count; spike++) {
        counts[fired[spike]]++;
      }
    }
    return counts;
  }

  /** Sets the inputs of a step. The {@code synaptic} currents are modified: they are Ornstein-Uhlenbeck processes with Euler steps. */
  private void addNoise(InputNoise noise, float[] normals, float[] means, float[] synaptic) {
    float decay = (float) Math.max(0, 1 - dtMs / noise.synapticMs());
    float innovation = (float) (noise.synaptic() * Math.sqrt(1 - decay * decay));
    float ofVoltage = noise.model() == NoiseModel.VOLTAGE ? (float) noise.white() : 0;
    float ofCurrent = noise.model() == NoiseModel.CURRENT ? (float) noise.white() : 0;
    float[] potentials = cells.potentials();
    for (int i = 0; i < size; i++) {
      synaptic[i] = decay * synaptic[i] + innovation * normals[size + i];
      potentials[BEGIN + i] += ofVoltage * normals[i];
      external[BEGIN + i] = means[i] + synaptic[i] + ofCurrent * normals[i];
    }
  }

  /** Simulates a step, and returns the number of neurons in {@link #fired}. */
  private int advance() {
    step++;
    int count = 0;
    for (NeuronBlock block : blocks) {
      count = cells.advance(noSynapses, block, external, step, fired, count);
    }
    cells.reset(step, fired, count);
    return count;
  }
}
