// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import io.entrain.engine.linalg.VectorSupport;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.NeuronBlock;

/**
 * One step of the synaptic currents and of generalised leaky integrate-and-fire neurons. All state of a neuron is frozen while it is
 * refractory. Each neuron is computed independently of the vector width and of other neurons, and all implementations give the same bits.
 *
 * <pre>
 * A_j = A_j - dt / tau_Ij A_j                         for each after-spike current
 * v   = v + dt / C (I + sum A_j - (v - E_l) / R)
 * s   = s - dt b_s s                                  threshold by spikes
 * t   = t + a_v v - dt b_v t                          threshold by the potential
 * fires if v &gt; threshold + s + t
 * </pre>
 *
 * Source: TrainSpikingNet.jl, src/cpu/cellModels at 3bd69d7, after Teeter et al., Nature Communications 9:709 (2018). The published model
 * has {@code dt a_v (v - E_l)} in the fourth line.
 */
sealed interface FloatGlifKernel permits FloatScalarGlifKernel, FloatVectorGlifKernel {
  /**
   * Simulates one step of a block of neurons.
   *
   * @param cells potentials, thresholds and after-spike currents are modified
   * @param currents currents and the arriving charge of the block are modified
   * @param external external input X; not modified
   * @param step number of the step, from 1
   * @param fired indices in the range of the neurons above threshold, ascending; written from index {@code count}
   * @param count number of neurons above threshold in earlier blocks
   * @return {@code count} plus the number in this block; they are not yet reset
   */
  int advance(
      FloatGlifCells cells, FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, int[] fired, int count);

  /** Returns the fastest implementation that is available. */
  static FloatGlifKernel create() {
    return VectorSupport.available() ? new FloatVectorGlifKernel() : new FloatScalarGlifKernel();
  }
}
