// Template: the double-precision twin is generated from this file.
package io.entrain.cell;

import io.entrain.engine.linalg.VectorSupport;
import io.entrain.engine.synapse.FloatCurrentKernel;
import io.entrain.engine.synapse.FloatSynapticCurrents;
import io.entrain.engine.synapse.FloatVoltageNoise;
import io.entrain.engine.synapse.NeuronBlock;

/**
 * One step of leaky integrate-and-fire neurons. Each neuron is computed independently of the vector width and of other neurons, and all
 * implementations give the same bits.
 *
 * <pre>
 * v = v + dt / tau_mem (I - v)        if step &gt; refractoryUntil, with the input I of {@link FloatCurrentKernel}
 * </pre>
 */
sealed interface FloatLifKernel permits FloatScalarLifKernel, FloatVectorLifKernel {
  /** See {@link FloatCells#advance}. The potentials of {@code cells} are modified. */
  int advance(
      FloatLifCells cells, FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step, int[] fired, int count);

  /** Adds noise to the potentials before the step. */
  default int advance(
      FloatLifCells cells, FloatVoltageNoise noise, FloatSynapticCurrents currents, NeuronBlock block, float[] external, int step,
      int[] fired, int count) {
    noise.addTo(cells.v, block);
    return advance(cells, currents, block, external, step, fired, count);
  }

  /** Returns the fastest implementation that is available. */
  static FloatLifKernel create() {
    return VectorSupport.available() ? new FloatVectorLifKernel() : new FloatScalarLifKernel();
  }
}
