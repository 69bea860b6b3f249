package io.entrain.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.engine.synapse.FloatNeuronArrays;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;
import io.entrain.engine.synapse.SynapseConstants;
import io.entrain.network.NeuronRange;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;

/** Drives cells with random charge and noise, and compares two implementations. */
final class CellDriver {
  private static final int DELAY = 3;
  private static final int REFRACTORY = 2;

  private CellDriver() {}

  static double[] filled(int size, double value) {
    double[] values = new double[size];
    Arrays.fill(values, value);
    return values;
  }

  /** Constants of neurons that fire often because of their external input. */
  static NeuronConstants constants(CellModel model, double tauBaliMs, double[] tauPlasMs) {
    SynapseConstants synapses = new SynapseConstants(0.1, DELAY, 3, tauBaliMs, tauPlasMs, filled(tauPlasMs.length, 0.95));
    return new NeuronConstants(synapses, model, REFRACTORY, Optional.empty());
  }

  /**
   * Runs both for 60 steps, {@code expected} in one block and {@code actual} in several. Requires equal bits of potentials, currents and
   * spikes in every step. Returns the number of spikes.
   */
  static int requireSameBits(FloatCells expected, FloatCells actual, NeuronConstants constants, boolean noisy) {
    int neurons = constants.neurons();
    FloatCells[] cells = {expected, actual};
    FloatSynapticCurrents[] currents = new FloatSynapticCurrents[2];
    double[] v0 = new Random(neurons).doubles(neurons, 0, 1).toArray();
    for (int i = 0; i < 2; i++) {
      cells[i].begin(v0);
      currents[i] = new FloatSynapticCurrents(constants.synapses(), new NeuronRange(0, neurons), noisy);
    }
    int spikes = 0;
    for (int step = 1; step <= 60; step++) {
      int[][] fired = new int[2][currents[0].size];
      int[] counts = new int[2];
      for (int i = 0; i < 2; i++) {
        addInputs(currents[i], step);
        int size = i == 0 ? currents[i].size : 3 * NeuronRange.LANES;
        for (int from = 0; from < currents[i].size; from += size) {
          NeuronBlock block = new NeuronBlock(from, Math.min(from + size, currents[i].size));
          counts[i] = cells[i].advance(currents[i], block, currents[i].external, step, fired[i], counts[i]);
        }
        cells[i].reset(step, fired[i], counts[i]);
      }
      spikes += counts[0];
      assertThat(counts[1]).isEqualTo(counts[0]);
      assertThat(fired[1]).isEqualTo(fired[0]);
      assertThat(cells[1].potentials()).isEqualTo(cells[0].potentials());
      assertThat(currents[1].up).isEqualTo(currents[0].up);
      assertThat(currents[1].ue).isEqualTo(currents[0].ue);
      assertThat(currents[1].ui).isEqualTo(currents[0].ui);
      assertThat(currents[1].inE[step % DELAY]).containsOnly(0);
    }
    return spikes;
  }

  /** Charge through static synapses arrives from step 21 on. */
  private static void addInputs(FloatSynapticCurrents currents, int step) {
    currents.balanced = step > 20;
    Random random = new Random(step);
    for (int i = FloatNeuronArrays.BEGIN; i < FloatNeuronArrays.BEGIN + currents.range.size(); i++) {
      if (currents.balanced) {
        currents.inE[step % DELAY][i] = random.nextFloat();
        float inhibition = -random.nextFloat();
        (currents.sharedBalancedDecay ? currents.inE : currents.inI)[step % DELAY][i] += inhibition;
      }
      currents.inP[step % DELAY][i] = (float) random.nextGaussian();
      currents.noise[i] = currents.noisy ? (float) random.nextGaussian() : 0;
    }
  }
}
